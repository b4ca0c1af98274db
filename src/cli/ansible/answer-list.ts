/** The answer to `--list` for a loaded inventory. */
import { emitListChunks } from '../../ansible/output/list.js';
import { emitForPlugin } from '../../ansible/output/plugin-output.js';
import { listSourceWarnings } from '../../inventory/host-sources/add-source-hosts.js';
import type { CommandResult } from '../terminal/output.js';
import { diagnosticsText, failure } from '../terminal/report-failure.js';
import { cacheList } from './cache-list.js';
import type { ListRequest } from './hot-arguments.js';
import type { AnsibleCall, ObservedInventory } from './load-for-ansible.js';
import { resolveForAnsible } from './resolve-for-ansible.js';

/** The number of warnings that are printed. Every play shows them, so any more are only counted. */
const maxWarnings = 5;

export function answerList(
  call: AnsibleCall<ListRequest>,
  inventory: ObservedInventory,
): CommandResult {
  const { system, request } = call;
  const { tags, services, plugin, compact } = request;
  const { loaded } = inventory;

  // 1. Give each selected host its tags, variables and groups.
  const resolution = resolveForAnsible(loaded, { hosts: [], tags, services });

  // 2. Print nothing for Ansible if there is an error.
  if (!resolution.ok) return failure(system, resolution.error);
  const { value: resolved, diagnostics } = resolution.value;

  // 3. Make the JSON. Its chunks are computed one by one while they are printed.
  const chunks = plugin ? emitForPlugin(resolved) : emitListChunks(resolved, compact);

  // 4. Let the cache copy them on the way, unless there are warnings, which a cached answer would lose.
  const { hostSources, workspace } = loaded.value;
  const warnings = hostSources
    ? listSourceWarnings(hostSources, workspace.documents, diagnostics)
    : [];
  const cached = warnings.length === 0 ? cacheList(call, inventory, resolved, chunks) : undefined;
  if (cached !== undefined)
    return { exitCode: 0, stdout: cached.output, stderr: '', onDelivered: cached.finish };
  const stderr = diagnosticsText(system, warnings, undefined, maxWarnings);
  return { exitCode: 0, stdout: textsOf(chunks), stderr };
}

function* textsOf(chunks: Iterable<{ readonly text: string }>): Generator<string> {
  for (const { text } of chunks) yield text;
}
