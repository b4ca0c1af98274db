/**
 * Computes the output of `--list` and `--host`, when the cache does not have it. A successful run prints only the warnings
 * of host sources to standard error, and a failed run prints nothing to standard output (see `docs/commands.md`).
 * Nothing here loads a command-line library, because Ansible waits for this code before every play.
 */
import { includesDisabled } from '../../base/platform/include-disabled.js';
import type { System } from '../../base/platform/system.js';
import { planCache } from '../../ansible/cache/cache.js';
import { removeDefaultEntries } from '../../ansible/cache/default-entries.js';
import { nodeDisk, type Disk } from '../../ansible/cache/disk.js';
import { locateForAnsible } from '../inventory/locate.js';
import type { CommandResult } from '../terminal/output.js';
import { failure } from '../terminal/report-failure.js';
import { answerHost } from './answer-host.js';
import { answerList } from './answer-list.js';
import type { HotRequest } from './hot-arguments.js';
import { loadWithLiveSources, type AnsibleCall } from './load-for-ansible.js';

/** Answers one call by Ansible. `scriptPath` is the path by which the program was started, and `disk` holds the cache. */
export async function answerAnsible(
  system: System,
  request: HotRequest,
  scriptPath: string,
  disk: Disk = nodeDisk,
): Promise<CommandResult> {
  // 1. Find the inventory.
  const { file, commandNames } = request;
  const located = locateForAnsible(system, { file, scriptPath, commandNames });
  if (!located.ok) return failure(system, [located.error]);
  const path = located.value;

  // 2. Compute the answer. The output of `--list` also goes to the cache.
  const includeDisabled = request.includeDisabled ?? includesDisabled(system);
  const answer = await computeAnswer({ system, request, path, disk, includeDisabled });

  // 3. If the cache does not take it, its older outputs must not stay.
  const plan = planCache(system, request.cache);
  if (request.kind === 'list' && plan !== undefined && answer.onDelivered === undefined)
    removeDefaultEntries({ disk, plan }, path);
  return answer;
}

/** Loads and checks the inventory, resolves its hosts, and prints them. Live sources whose snapshots are too old are fetched on the way. */
async function computeAnswer(call: AnsibleCall): Promise<CommandResult> {
  const { system, request } = call;
  const loading = await loadWithLiveSources(call);
  if (!loading.ok) return loading.error;
  const { inventory, fetchWarnings } = loading.value;
  const answer =
    request.kind === 'host'
      ? answerHost(system, request, inventory.loaded)
      : answerList({ ...call, request }, inventory);
  return { ...answer, stderr: fetchWarnings + answer.stderr };
}
