/**
 * Refreshes the snapshots of an inventory: fetches the sources at once, resolves the inventory with
 * the new records, checks the guards, and only then writes. After any error, nothing is written.
 */
import { fail, ok, type Result } from '../../base/data/result.js';
import {
  diagnostic,
  hasErrors,
  type Diagnostic,
  type Outcome,
} from '../../base/diagnostics/diagnostic.js';
import {
  openSnapshot,
  refreshCommand,
  type RecordContext,
} from '../../inventory/host-sources/load-records.js';
import { stopsPlays } from '../../base/diagnostics/likely-mistakes.js';
import type { Snapshot } from '../../inventory/host-sources/snapshot.js';
import { createFileStore } from '../../inventory/load/file-store.js';
import { snapshotPath, type HostSource } from '../../inventory/model/host-source.js';
import { resolvePath, type Resolution } from '../../inventory/pipeline.js';
import type { System } from '../../base/platform/system.js';
import { everything } from '../../inventory/resolve/select.js';
import { nowhere } from '../../base/source/source.js';
import { suggestion } from '../../base/text/suggest.js';
import { fetchSnapshot, withoutPlacesIn, type SnapshotDraft } from './fetch-snapshot.js';
import {
  checkDisabledHosts,
  checkLoss,
  checkRecordLoss,
  checkStateVersion,
  listSourceHosts,
} from './guards.js';
import { listRenames, rememberRenames } from './renames.js';
import { writeSnapshots, type NewSnapshot } from './write-snapshots.js';
import { isFromOtherEnvironment } from '../../inventory/host-sources/fetch-environment.js';

export interface RefreshOptions {
  /** The sources to refresh; all if it is empty. */
  readonly names: readonly string[];
  readonly isDryRun: boolean;
  readonly acceptsLoss: boolean;
  /** Where the snapshots of live sources are, if not in the user's cache. */
  readonly liveFolder?: string;
  /** Wraps each fetch, so that the caller can show progress. */
  readonly track?: <T>(sourceName: string, fetching: Promise<T>) => Promise<T>;
}

export interface RefreshedSource {
  readonly hostSource: HostSource;
  /** `direct` is a file that every command reads, so that it has no snapshot. */
  readonly status: 'created' | 'changed' | 'unchanged' | 'failed' | 'direct';
  /** The absolute path of its snapshot. */
  readonly path: string | undefined;
  /** The number of usable records, if the inventory was resolved with them. */
  readonly records: number | undefined;
}

export interface SnapshotUpdate {
  readonly sources: readonly RefreshedSource[];
  /** The inventory with the old and with the new records. Absent after an error other than a guard. */
  readonly resolutions?: { readonly before: Resolution; readonly after: Resolution };
  readonly isWritten: boolean;
}

interface Attempt {
  readonly hostSource: HostSource;
  readonly earlier: Snapshot | undefined;
  /** Why the earlier snapshot cannot be compared, if there is one. */
  readonly damage?: string | undefined;
  readonly draft: SnapshotDraft | undefined;
}

/** Errors that no new record can cause or fix, so that a fetch would be wasted. */
const declarationCodes =
  /^(?:syntax|schema)\/|^source\/(?:declaration|reference|entry|unknown|free-tag)$/;

export async function updateSnapshots(
  system: System,
  inventory: string,
  options: RefreshOptions,
): Promise<Outcome<SnapshotUpdate>> {
  const { names, isDryRun, acceptsLoss, liveFolder, track = (_, fetching) => fetching } = options;
  const store = createFileStore(system);
  const before = resolvePath(system, inventory, everything, {
    store,
    snapshots: { areOptional: true, acceptsOutdated: true, liveFolder },
  });
  const chosen = chooseSources(before, names);
  const isDeclared = !before.diagnostics.some(
    ({ code, severity }) => severity === 'error' && declarationCodes.test(code),
  );
  if (!chosen.ok || !isDeclared)
    return {
      value: { sources: [], isWritten: false },
      diagnostics: chosen.ok ? listErrors(before) : chosen.error,
    };
  const context: RecordContext = { system, inventory, liveFolder };
  const outcomes = await Promise.all(
    chosen.value.map((hostSource) => track(hostSource.name, attempt(context, hostSource))),
  );
  const attempts = outcomes.map(({ value }) => value);
  const diagnostics = outcomes.flatMap((outcome) => outcome.diagnostics);
  const summarize = (after?: Resolution): RefreshedSource[] =>
    attempts.map((each) => describeAttempt(inventory, each, after));
  if (hasErrors(diagnostics))
    return { value: { sources: summarize(), isWritten: false }, diagnostics };
  const { changed, after } = resolveWithRenames(attempts, before, (snapshots) => {
    const drafts = new Map(snapshots.map(({ hostSource, file }) => [hostSource.name, file]));
    return resolvePath(system, inventory, everything, {
      store,
      snapshots: { areOptional: true, drafts, liveFolder },
    });
  });
  const findings = listFindings(after, changed);
  const refusals =
    after.valid && !acceptsLoss
      ? attempts.flatMap((each) => checkGuards(context, each, before, after))
      : [];
  const shouldWrite = after.valid && !hasErrors(refusals) && !isDryRun && changed.length > 0;
  const unwritten = shouldWrite ? await writeSnapshots(system, changed) : undefined;
  return {
    value: {
      sources: summarize(after),
      ...(after.valid && { resolutions: { before, after } }),
      isWritten: shouldWrite && unwritten === undefined,
    },
    diagnostics: [...diagnostics, ...findings, ...refusals, ...(unwritten ? [unwritten] : [])],
  };
}

/** Only the resolved hosts show a rename, so the inventory is resolved again if a snapshot has to remember another one. */
function resolveWithRenames(
  attempts: readonly Attempt[],
  before: Resolution,
  resolveWith: (snapshots: readonly NewSnapshot[]) => Resolution,
): { readonly changed: readonly NewSnapshot[]; readonly after: Resolution } {
  // The snapshot of a live source is replaced even without a change, because its age counts.
  const drafted = attempts.flatMap(({ hostSource, earlier, draft }) =>
    draft && (draft.isChanged || hostSource.maxAgeMilliseconds !== undefined)
      ? { ...draft, hostSource, earlier }
      : [],
  );
  const after = resolveWith(drafted);
  const sides = { before: before.resolved, after: after.resolved };
  const changed = drafted.map((snapshot) => {
    const { hostSource, earlier, withRenames } = snapshot;
    const renames = rememberRenames(
      earlier?.renames,
      listRenames(hostSource.name, sides.before, sides.after),
      sides,
    );
    return [...renames].join() === [...(earlier?.renames ?? [])].join()
      ? snapshot
      : { hostSource, file: withRenames(renames) };
  });
  const isSame = changed.every((snapshot, index) => snapshot === drafted[index]);
  return { changed, after: isSame ? after : resolveWith(changed) };
}

function listFindings(
  { diagnostics, loaded }: Resolution,
  unwritten: readonly NewSnapshot[],
): Diagnostic[] {
  // The fetch has reported the null fields of the other sources.
  const ofFiles = (loaded.hostSources?.sources ?? []).flatMap(({ hostSource, nullFields = [] }) =>
    hostSource.directFile ? nullFields : [],
  );
  return [...diagnostics, ...ofFiles]
    .filter((finding) => stopsPlays(finding) || finding.code.startsWith('source/'))
    .map((fault) =>
      unwritten.reduce(
        (moved, { hostSource, file }) =>
          withoutPlacesIn(moved, ({ path }) => path === file.path, hostSource),
        fault,
      ),
    );
}

function listErrors({ diagnostics }: Resolution): Diagnostic[] {
  return diagnostics.filter(({ severity }) => severity === 'error');
}

/** Finds the sources with these names, or all. Fails if there is none, or a declaration has errors. */
export function chooseSources(
  resolution: Resolution,
  names: readonly string[],
): Result<readonly HostSource[], readonly Diagnostic[]> {
  const { hostSources, workspace } = resolution.loaded;
  const valid = new Map(
    hostSources?.sources.map(({ hostSource }) => [hostSource.name, hostSource]),
  );
  const declared = workspace.files.flatMap((file) => file.hostSources).map(({ key }) => key);
  const wanted = [...new Set(names.length === 0 ? declared : names)];
  const chosen = wanted.flatMap((name) => valid.get(name) ?? []);
  if (chosen.length > 0 && chosen.length === wanted.length) return ok(chosen);
  const unknown = wanted.filter((name) => !declared.includes(name));
  if (!resolution.valid && (unknown.length === 0 || !workspace.complete))
    return fail(listErrors(resolution));
  if (declared.length === 0)
    return fail([
      diagnostic('source/unknown', nowhere, 'the inventory has no host sources', {
        help: 'declare one below `host_sources`, such as `racks: {type: csv, file: hosts.csv}`',
      }),
    ]);
  return fail(
    unknown.map((name) =>
      diagnostic('source/unknown', nowhere, `unknown host source \`${name}\``, {
        help: suggestion(name, declared),
      }),
    ),
  );
}

/** A damaged snapshot can be replaced, but one of a later format is not. */
async function attempt(context: RecordContext, hostSource: HostSource): Promise<Outcome<Attempt>> {
  const nothing = { hostSource, earlier: undefined, draft: undefined };
  if (hostSource.directFile !== undefined) return { value: nothing, diagnostics: [] };
  const opened = openSnapshot({ ...context, acceptsOutdated: true }, hostSource);
  if (!opened.ok && opened.error.code !== 'source/damaged-snapshot')
    return { value: nothing, diagnostics: [opened.error] };
  const earlier = opened.ok ? opened.value : undefined;
  const { value: draft, diagnostics } = await fetchSnapshot(context, hostSource, earlier);
  const notes =
    opened.ok || draft === undefined || hostSource.maxLossPercent < 100
      ? []
      : [
          diagnostic(
            'source/not-compared',
            hostSource,
            `${opened.error.message}; lost hosts are therefore not noticed`,
          ),
        ];
  const damage = opened.ok ? undefined : opened.error.message;
  return { value: { hostSource, earlier, damage, draft }, diagnostics: [...notes, ...diagnostics] };
}

function checkGuards(
  context: RecordContext,
  { hostSource, earlier, damage, draft }: Attempt,
  before: Resolution,
  after: Resolution,
): Diagnostic[] {
  if (draft === undefined) return [];
  const { name } = hostSource;
  const help = `if this is intended, run \`${refreshCommand(context, name)} --accept-loss\``;
  if (damage !== undefined && hostSource.maxLossPercent < 100)
    return [
      diagnostic('source/loss', hostSource, `${damage}, so lost hosts cannot be noticed`, {
        help: `restore it, or review the new hosts with \`--dry-run\` and run \`${refreshCommand(context, name)} --accept-loss\``,
      }),
    ];
  const hosts = listSourceHosts(before.resolved, name);
  // Another workspace has another state, which a live source follows.
  const isForeign = earlier && isFromOtherEnvironment(context.system, hostSource, earlier);
  const isSwitched = isForeign && earlier.state?.lineage !== draft.state?.lineage;
  const refusals = [
    ...(isSwitched ? [] : checkStateVersion(hostSource, earlier?.state, draft.state, help)),
    ...(hosts.size === 0
      ? checkRecordLoss(hostSource, earlier?.records.length ?? 0, draft.count, help)
      : checkLoss(hostSource, hosts, listSourceHosts(after.resolved, name), help)),
    ...checkDisabledHosts(hostSource, listRenames(name, before.resolved, after.resolved)),
  ];
  if (!isForeign) return refusals;
  return refusals.map((refusal) => ({
    ...refusal,
    message: `${refusal.message}; its snapshot was fetched in another environment, perhaps for another account`,
  }));
}

function describeAttempt(
  inventory: string,
  { hostSource, earlier, draft }: Attempt,
  after: Resolution | undefined,
): RefreshedSource {
  const { name, directFile } = hostSource;
  const records = after?.loaded.hostSources?.sources.find(
    (source) => source.hostSource.name === name,
  )?.count;
  if (directFile !== undefined) return { hostSource, status: 'direct', path: undefined, records };
  const path =
    hostSource.maxAgeMilliseconds === undefined ? snapshotPath(inventory, name) : draft?.file.path;
  if (draft === undefined) return { hostSource, status: 'failed', path, records };
  if (!draft.isChanged) return { hostSource, status: 'unchanged', path, records };
  return { hostSource, status: earlier === undefined ? 'created' : 'changed', path, records };
}
