/**
 * Computes the output of `--list` and `--host` for Ansible. A successful run prints nothing to
 * standard error, a failed run prints nothing to standard output (see `docs/commands.md`). Does not
 * load a command-line library.
 */
import { emitHost, emitListChunks } from '../../ansible/list.js';
import { emitForPlugin } from '../../ansible/plugin-output.js';
import { planCache, recordList, type CacheSetting } from '../../cache/cache.js';
import { nodeDisk, type Disk } from '../../cache/disk.js';
import { observe } from '../../cache/observe.js';
import { hasErrors, type Diagnostic, type Outcome } from '../../diagnostics/diagnostic.js';
import { findUnknown } from '../../ansible/unknown.js';
import {
  inReadingOrder,
  loadApplied,
  resolveApplied,
  resolveHosts,
  type LoadedInventory,
  type Resolution,
} from '../../pipeline.js';
import type { ResolvedInventory } from '../../resolve/resolve.js';
import { everything } from '../../resolve/select.js';
import type { System } from '../../platform/system.js';
import { suggestion } from '../../text/suggest.js';
import type { HostRequest, HotRequest, ListRequest } from './hot-arguments.js';
import { locateInventory } from '../inventory/locate.js';
import type { CommandResult } from '../terminal/output.js';
import { failure } from '../terminal/report-failure.js';
import { escapeControls } from '../../text/terminal.js';

/**
 * Computes the output for Ansible, synchronously unless states of upstreams must be read.
 * `scriptPath` is the path by which the program was started, and `disk` stores the cached output.
 */
export function answerAnsible(
  system: System,
  request: HotRequest,
  scriptPath: string,
  disk: Disk = nodeDisk,
): CommandResult | Promise<CommandResult> {
  const { file, commandNames } = request;
  const located = locateInventory(system, { file, scriptPath, commandNames });
  if (!located.ok) return failure(system, [located.error]);
  if (request.kind === 'list') return list(system, request, located.value, disk);
  const loaded = loadApplied(system, located.value);
  return loaded instanceof Promise
    ? loaded.then((outcome) => host(system, request, outcome))
    : host(system, request, loaded);
}

function list(
  system: System,
  request: ListRequest,
  path: string,
  disk: Disk,
): CommandResult | Promise<CommandResult> {
  const { tags, services, cache, plugin } = request;
  const plan = planCache(system, cache);
  const observer = plan && observe(system);
  const answer = (resolution: Resolution): CommandResult => {
    const { resolved, valid } = resolution;
    const diagnostics = valid ? unknownValueErrors(resolved) : resolution.diagnostics;
    if (!valid || diagnostics.length > 0)
      return failure(system, inReadingOrder(resolution.loaded, diagnostics));
    const { compact } = request;
    const chunks = plugin ? emitForPlugin(resolved) : emitListChunks(resolved, compact);
    const run = {
      setting: cacheSettingOf(resolution, request),
      observations: observer?.observations(),
      chunks,
    };
    const recording =
      plan && recordList(system, { disk, plan }, { path, compact, tags, services, plugin }, run);
    if (recording === undefined) return { exitCode: 0, stdout: textsOf(chunks), stderr: '' };
    return { exitCode: 0, stdout: recording.output, stderr: '', onDelivered: recording.finish };
  };
  const resolution = resolveApplied(
    observer?.system ?? system,
    path,
    { hosts: [], tags, services },
    system,
  );
  return resolution instanceof Promise ? resolution.then(answer) : answer(resolution);
}

/** Errors for unknown values, if the inventory requires all values to be known. */
function unknownValueErrors(resolved: ResolvedInventory): readonly Diagnostic[] {
  const { upstreams, ansible } = resolved.inventory;
  return upstreams.length > 0 && ansible.unknown === 'error' ? findUnknown(resolved) : [];
}

/**
 * Returns the inventory's cache setting. The result is `never` if the output contains a sensitive
 * export, or if it depends on the network and no timeout is set. `never` overrides flags and the
 * environment.
 */
function cacheSettingOf({ resolved, loaded }: Resolution, { plugin }: ListRequest): CacheSetting {
  const { upstreams } = loaded.workspace;
  const setting = resolved.inventory.ansible.cache ?? 'none';
  if (upstreams === undefined) return setting;
  const isTimed =
    (setting !== 'none' && setting.timeout !== undefined) || (plugin?.cacheTimeout ?? 0) > 0;
  return upstreams.holdsSecrets() || (upstreams.isRemote && !isTimed) ? 'never' : setting;
}

function* textsOf(chunks: Iterable<{ readonly text: string }>): Generator<string> {
  for (const { text } of chunks) yield text;
}

function host(
  system: System,
  { host: name, compact }: HostRequest,
  loaded: Outcome<LoadedInventory>,
): CommandResult {
  const hostNames = loaded.value.inventory.hosts.map((host) => host.name);
  const isKnown = hostNames.includes(name);
  const resolved = resolveHosts(loaded.value, { ...everything, hosts: isKnown ? [name] : [] });
  const diagnostics = isKnown
    ? [...loaded.diagnostics, ...resolved.diagnostics]
    : loaded.diagnostics;
  const unknown = isKnown ? unknownValueErrors(resolved.value) : [];
  if (hasErrors(diagnostics) || unknown.length > 0)
    return failure(system, inReadingOrder(loaded.value, [...diagnostics, ...unknown]));
  const [resolvedHost] = resolved.value.hosts;
  if (!isKnown || resolvedHost === undefined) {
    const help = suggestion(name, hostNames);
    return {
      exitCode: 0,
      stdout: '{}\n',
      stderr: `${escapeControls(`inventory-script: unknown host ${JSON.stringify(name)}${help === undefined ? '' : `; ${help.replaceAll('`', '')}`}`)}\n`,
    };
  }
  return { exitCode: 0, stdout: emitHost(resolved.value, resolvedHost, compact), stderr: '' };
}
