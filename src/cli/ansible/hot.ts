/**
 * Computes the output of `--list` and `--host` for Ansible. A successful run prints only the
 * warnings of host sources to standard error, a failed run prints nothing to standard output (see
 * `docs/commands.md`). Does not load a command-line library.
 */
import { emitHost, emitListChunks } from '../../ansible/output/list.js';
import { emitForPlugin } from '../../ansible/output/plugin-output.js';
import type { RecordContext } from '../../inventory/host-sources/load-records.js';
import { planCache, recordList, type CacheSetting } from '../../tools/cache/cache.js';
import { nodeDisk, type Disk } from '../../tools/cache/disk.js';
import { observe, type Observer } from '../../tools/cache/observe.js';
import { minOf } from '../../base/data/arrays.js';
import { hasErrors, type Diagnostic, type Outcome } from '../../base/diagnostics/diagnostic.js';
import { findUnknown } from '../../ansible/output/unknown.js';
import {
  inReadingOrder,
  loadApplied,
  resolveHosts,
  type LoadedInventory,
} from '../../inventory/pipeline.js';
import type { LoadedSource } from '../../inventory/model/host-source.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolve.js';
import { everything, suggestHost } from '../../inventory/resolve/select.js';
import { includesDisabled } from '../../base/platform/include-disabled.js';
import {
  describeDisabled,
  listLeftOut,
  locateDisabling,
} from '../../inventory/model/disabled-hosts.js';
import { formatLocation } from '../../base/source/position.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { findNewerStates } from '../../tools/refresh/newer-states.js';
import { answerLive } from './answer-live.js';
import type { HostRequest, HotRequest, ListRequest } from './hot-arguments.js';
import { locateForAnsible } from '../inventory/locate.js';
import type { CommandResult } from '../terminal/output.js';
import { listSourceWarnings } from '../../inventory/host-sources/add-source-hosts.js';
import { diagnosticsText, failure } from '../terminal/report-failure.js';
import { escapeControls } from '../../base/text/terminal.js';
import { isFromOtherEnvironment } from '../../inventory/host-sources/fetch-environment.js';
import { failureVariable } from './stored.js';
import { helpForPattern } from '../../inventory/resolve/pattern-help.js';

/** Another run may have begun a fetch while this one was reading, in milliseconds after its start. */
const clockTolerance = 60_000;

/** Every play shows the warnings, so most of them are only counted. */
const maxWarnings = 5;

/**
 * Computes the output for Ansible, synchronously unless states or live sources must be read.
 * `scriptPath` is the path by which the program was started, and `disk` stores the cached output.
 */
export function answerAnsible(
  system: System,
  request: HotRequest,
  scriptPath: string,
  disk: Disk = nodeDisk,
): CommandResult | Promise<CommandResult> {
  const { file, commandNames } = request;
  const located = locateForAnsible(system, { file, scriptPath, commandNames });
  if (!located.ok) return failure(system, [located.error]);
  if (hasPluginFailed(system, located.value)) return afterPluginFailure;
  const includeDisabled = request.includeDisabled ?? includesDisabled(system);
  const call: Call = { system, request, path: located.value, disk, includeDisabled };
  const startedAt = system.now();
  const isForced = request.cache !== undefined;
  return load(call, undefined, (loaded, observer) => {
    const live = listLive(loaded.value);
    const stale = live.filter((source) => isForced || !isFresh(system, source, startedAt));
    if (stale.length === 0) return answer(call, loaded, observer);
    const renewal = { inventory: call.path, live, stale, startedAt, isForced };
    return answerLive(system, renewal, (liveFolder) =>
      load(call, liveFolder, (renewed, newObserver) =>
        listLive(renewed.value).some((source) => isForeign(system, source))
          ? afterReplacement
          : answer(call, renewed, newObserver),
      ),
    );
  });
}

function hasPluginFailed(system: System, path: string): boolean {
  const failed = system.env[failureVariable];
  return failed !== undefined && system.realPath(failed) === system.realPath(path);
}

const afterPluginFailure: CommandResult = {
  exitCode: 1,
  stdout: '',
  stderr:
    'inventory-script: the inventory plugin has just failed to read this inventory; its error shows the cause\n',
};

const afterReplacement: CommandResult = {
  exitCode: 1,
  stdout: '',
  stderr:
    'inventory-script: a `refresh` in another environment has just replaced the snapshot of a live source; try again\n',
};

interface Call {
  readonly system: System;
  readonly request: HotRequest;
  readonly path: string;
  readonly disk: Disk;
  readonly includeDisabled: boolean;
}

type Answer = CommandResult | Promise<CommandResult>;

/** Loads the inventory. If its output can be cached, an observer records what is read. */
function load(
  { system, request, path, includeDisabled }: Call,
  liveFolder: string | undefined,
  use: (loaded: Outcome<LoadedInventory>, observer: Observer | undefined) => Answer,
): Answer {
  const mayCache = request.kind === 'list' && planCache(system, request.cache) !== undefined;
  const observer = mayCache ? observe(system) : undefined;
  const snapshots = { liveFolder, outside: system };
  const loaded = loadApplied(observer?.system ?? system, path, system, {
    snapshots,
    includeDisabled,
  });
  return loaded instanceof Promise
    ? loaded.then((outcome) => use(outcome, observer))
    : use(loaded, observer);
}

function listLive({ hostSources }: LoadedInventory): readonly LoadedSource[] {
  return (hostSources?.sources ?? []).filter(
    ({ hostSource }) => hostSource.maxAgeMilliseconds !== undefined,
  );
}

/** Whether a snapshot spares a fetch. One from the future has no known age. */
function isFresh(system: System, source: LoadedSource, now: number): boolean {
  const age = now - Date.parse(source.time ?? '');
  const { maxAgeMilliseconds = 0 } = source.hostSource;
  return (
    age > -clockTolerance && Math.max(age, 0) < maxAgeMilliseconds && !isForeign(system, source)
  );
}

/** Whether the snapshot is that of another environment. */
function isForeign(system: System, source: LoadedSource): boolean {
  return source.time !== undefined && isFromOtherEnvironment(system, source.hostSource, source);
}

/** When the first snapshot of a live source becomes too old. */
function findExpiry(loaded: LoadedInventory): number {
  return minOf(
    listLive(loaded).map(
      ({ hostSource: { maxAgeMilliseconds = 0 }, time = '' }) =>
        Date.parse(time) + maxAgeMilliseconds,
    ),
  );
}

function answer(
  { system, request, path, disk, includeDisabled }: Call,
  loaded: Outcome<LoadedInventory>,
  observer: Observer | undefined,
): CommandResult {
  if (request.kind === 'host') return host(system, request, loaded);
  const { tags, services, cache, plugin, compact } = request;
  const { value: resolved, diagnostics } = resolveHosts(loaded.value, {
    hosts: [],
    tags,
    services,
  });
  const combined = [...loaded.diagnostics, ...diagnostics];
  const faults = hasErrors(combined) ? combined : unknownValueErrors(resolved);
  if (faults.length > 0) return failure(system, inReadingOrder(loaded.value, faults));
  const chunks = plugin ? emitForPlugin(resolved) : emitListChunks(resolved, compact);
  const context = { system: observer?.system ?? system, outside: system, inventory: path };
  const warnings = listWarnings(context, loaded.value, combined);
  const run = {
    setting: cacheSettingOf(resolved, loaded.value, request),
    observations: observer?.observations(),
    chunks,
    expiresAt: findExpiry(loaded.value),
    environments: listLive(loaded.value).map(({ hostSource: { type, source }, environment }) => ({
      type,
      source: { path: source.path },
      digest: environment,
    })),
  };
  // A cached output would lose the warnings.
  const plan = warnings.length === 0 ? planCache(system, cache) : undefined;
  const options = { path, compact, tags, services, includeDisabled, plugin };
  const recording = plan && recordList(system, { disk, plan }, options, run);
  if (recording === undefined)
    return {
      exitCode: 0,
      stdout: textsOf(chunks),
      stderr: diagnosticsText(system, warnings, undefined, maxWarnings),
    };
  return { exitCode: 0, stdout: recording.output, stderr: '', onDelivered: recording.finish };
}

/** This reads the states of sources through `context`, so that a change of one ends the cached output. */
function listWarnings(
  context: RecordContext,
  { hostSources, workspace }: LoadedInventory,
  diagnostics: readonly Diagnostic[],
): readonly Diagnostic[] {
  if (hostSources === undefined) return [];
  const { sources } = hostSources;
  const newer = sources.some(({ state }) => state) ? findNewerStates(context, sources) : [];
  return listSourceWarnings(hostSources, workspace.documents, [...newer, ...diagnostics]);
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
function cacheSettingOf(
  resolved: ResolvedInventory,
  loaded: LoadedInventory,
  { plugin }: ListRequest,
): CacheSetting {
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
    const reason = escapeControls(explainAbsence(system, name, loaded.value));
    return { exitCode: 0, stdout: '{}\n', stderr: `inventory-script: ${reason}\n` };
  }
  return { exitCode: 0, stdout: emitHost(resolved.value, resolvedHost, compact), stderr: '' };
}

function explainAbsence(system: System, name: string, loaded: LoadedInventory): string {
  const disabled = listLeftOut(loaded.inventory).find((host) => host.name === name);
  if (disabled !== undefined)
    return `${describeDisabled(disabled)} (${formatLocation(locateDisabling(disabled).span)}); add --include-disabled to get its variables`;
  const help = helpForPattern(name) ?? suggestHost(name, loaded.inventory);
  const file = displayName(system, loaded.workspace.path);
  return `unknown host ${JSON.stringify(name)} in ${file}${help === undefined ? '' : `; ${help.replaceAll('`', '')}`}`;
}
