/**
 * Compares what plays see: whom a changed variables folder reaches, the roles of services, and with
 * `--playbook` or `--all-playbooks` all layers of the plays.
 */
import type { TaskScope, Play } from '../../analysis/playbooks/model.js';
import { warnOfGaps } from '../../analysis/playbooks/gap-messages.js';
import { memo, once } from '../../base/data/memo.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { matchHosts } from '../inventory/match-hosts.js';
import { findTagRenames } from '../inventory/match-tags.js';
import type { Change, Diff, SideKey } from '../model.js';
import type { OwnerFiles } from './changed-folders.js';
import { compareFiles, readMaps, type ReachedFiles } from './compare-files.js';
import {
  compareFolders,
  compareViews,
  describeScopes,
  listInFolders,
  type Comparison,
  type SeenChange,
  type ViewChanges,
} from './compare-views.js';
import { compareJoinedHosts } from './joined-hosts.js';
import { pairRuns, type RunPair } from './pair-runs.js';
import { mapBoth, type Both } from '../both.js';
import type { PlaySide } from './play-side.js';
import type { Gap } from '../../analysis/playbooks/project-files.js';
import { mayReadThroughHostvars } from '../../analysis/playbooks/reads.js';
import { contentsOf } from '../../analysis/playbooks/scopes.js';
import { listDecidedFiles } from '../../analysis/questions/plays/sources.js';
import { openingOf } from '../../analysis/questions/plays/steps.js';
import { listOwnGaps, type ScopeLayers } from '../../analysis/questions/plays/values.js';
import { relativePath } from '../../base/source/relative-path.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { findReach, findLoaded, listUncompared, listInVarsFolders } from './find-reach.js';
import type { PlayLayers } from '../../ansible/layers/play-view.js';
import type { ChangedFile, Coverage } from './changed-files.js';
import { createEntry, type Entry } from './play-cases.js';
import { listPossiblyChanged } from './possible-changes.js';
import { listStepEntries } from './step-entries.js';
import { findNames, listFolderEntries, listSourcePairs, mayHaveNames } from './find-names.js';
import { keyOfCompared } from '../inventory/compared-values.js';
import { amendDiff } from './amend-diff.js';
import { createAllowance } from '../derived/allowance.js';
import { joinDerived } from '../derived/collect.js';

export interface PlayChanges {
  /** Takes the changes that the inventory shows, and returns them with those of the plays. */
  readonly amend: (diff: Diff) => Diff;
  readonly warnings: readonly Diagnostic[];
  readonly coverage: () => Coverage;
}

interface ChangedFiles {
  readonly owners: readonly OwnerFiles[];
  /** Those outside the variables folders. */
  readonly files: readonly ChangedFile[];
}

/** `isWhole` is true to compare all layers of the plays. */
export function comparePlays(
  sides: Both<PlaySide>,
  { owners, files }: ChangedFiles,
  isWhole: boolean,
): PlayChanges {
  const { old, new: current } = mapBoth(sides, ({ side }) => side.resolved);
  const { pairs, added } = matchHosts(old, current);
  const comparison = {
    sides,
    pairs,
    renames: findTagRenames(old, current),
    allowance: createAllowance(),
  };
  const changedFolders = new Set(owners.map(({ side, parent }) => relativePath(side.root, parent)));
  const isBesideChange = ({ folder }: Play): boolean =>
    [sides.old, sides.new].some(({ root }) => changedFolders.has(relativePath(root, folder.path)));
  const runs = pairRuns(sides, pairs, (play) => isWhole || play.service !== undefined);
  const whole = compareLayers(comparison, runs, isWhole ? files : []);
  const beside = isWhole
    ? []
    : pairRuns(sides, pairs, (play) => !play.service && isBesideChange(play));
  const inFolders = compareFolders(
    comparison,
    beside.flatMap((pair) => listOpenings(sides, pair)),
  );
  const addedHosts = new Set(added.map(({ host }) => host.name));
  const reached = [
    ...owners.flatMap((own) => findReach(own, sides.new, addedHosts, isWhole) ?? []),
    ...(isWhole ? findLoaded(sides, listUncompared, addedHosts) : []),
    ...(!isWhole && owners.length > 0 ? findLoaded(sides, listInVarsFolders) : []),
  ];
  const undecided = reached.filter(({ isDecided }) => isDecided !== true);
  const inFiles = undecided.map((reach) => compareFiles(sides, reach));
  inFiles.push(compareJoinedHosts(comparison, isWhole));
  const listPaths = (key: SideKey): readonly string[] =>
    [...owners, ...reached].flatMap(({ paths }) => paths[key]);
  const withVars = mapBoth(sides, ({ side }, key) => ({
    ...side,
    otherVars: [...whole.layers[key], ...readMaps(sides[key], listPaths(key))],
  }));
  const differences = [whole, inFolders, ...inFiles].flatMap((result) => result.differences);
  const changes = {
    seen: mergeSeen([...whole.changes, ...inFolders.changes], current),
    inFiles: inFiles.flatMap((result) => result.changes),
    hostsInPlays: isWhole ? whole.hosts : new Set<string>(),
    isReadPastPlays: (name: string): boolean =>
      mayReadThroughHostvars(sides.new.plays().project, name),
  };
  const gaps = listWarnedGaps(sides.new, isWhole, runs);
  return {
    amend: (diff) => amendDiff(diff, changes, withVars, differences),
    warnings: [
      ...warnOfGaps([...gaps, ...listEncrypted(whole, changes.inFiles)]),
      ...warnOfFormerGaps(sides, isWhole),
    ],
    coverage: once(() => describeCoverage(sides, whole, reached)),
  };
}

function listOpenings(sides: Both<PlaySide>, pair: RunPair): readonly Entry[] {
  const steps = mapBoth(pair.runs, (planned) => planned && openingOf(planned));
  return pair.hosts.map((hosts) => createEntry(sides, { ...pair, steps, hosts }));
}

interface LayerChanges extends ViewChanges {
  /** The hosts that a play applies to. */
  readonly hosts: ReadonlySet<string>;
  readonly runs: readonly RunPair[];
  readonly names: readonly string[];
  readonly entries: readonly Entry[];
}

/** What the changed `files` set in their tasks is compared too. */
function compareLayers(
  comparison: Comparison,
  runs: readonly RunPair[],
  files: readonly ChangedFile[],
): LayerChanges {
  const { sides } = comparison;
  const inFolders = listInFolders(comparison, listFolderEntries(sides, runs));
  const names = [
    ...new Set([
      ...inFolders.flatMap(({ keys }) => keys[0] ?? []),
      ...findNames(sides, runs, files),
    ]),
  ];
  // If the inventory and its folders are the same, a play differs only if it has one of the names.
  const open = inFolders.length > 0 ? runs : runs.filter((pair) => mayHaveNames(pair, names));
  const entries =
    names.length === 0
      ? open.flatMap((pair) => listOpenings(sides, pair))
      : listStepEntries(sides, open, names);
  return {
    ...compareViews(comparison, entries, new Set(names)),
    hosts: new Set(runs.flatMap(({ hosts }) => hosts.map((pair) => pair.new.host.name))),
    runs,
    names,
    entries,
  };
}

function describeCoverage(
  sides: Both<PlaySide>,
  { runs, names, entries, changes }: LayerChanges,
  reached: readonly ReachedFiles[],
): Coverage {
  const [plays, files] = [new Map<Play, Set<string>>(), new Set<string>()];
  for (const key of ['old', 'new'] as const) {
    const { system } = sides[key].inventory.files;
    for (const { paths } of reached)
      for (const path of paths[key]) files.add(system.realPath(path));
    for (const pair of runs) {
      const planned = pair.runs[key];
      const all = listSourcePairs(pair).flatMap((sources) => sources[key] ?? []);
      if (planned === undefined) continue;
      const paths = memo(plays, planned.play, () => new Set());
      for (const path of listDecidedFiles(planned, all)) paths.add(system.realPath(path));
    }
  }
  const possible = listPossiblyChanged(
    sides.new,
    entries,
    names,
    changes.map(({ change }) => change),
  );
  const doubtful = mapBoth(possible, (maps, key) =>
    maps.map(({ source }) => sides[key].inventory.files.system.realPath(source.path)),
  );
  return { plays, files, doubtful: new Set([...doubtful.old, ...doubtful.new]) };
}

function listWarnedGaps(
  side: PlaySide,
  isWhole: boolean,
  pairs: readonly RunPair[],
): readonly Gap[] {
  const { gaps } = side.plays().project;
  if (!isWhole) return gaps.filter(({ kind }) => kind === 'invalid' || kind === 'limit');
  const inPlays = pairs.flatMap(({ runs, hosts }) => {
    const run = runs.new?.run();
    if (run === undefined) return [];
    // The files that fit a name are compared, so a name is a gap only if none does.
    const unfound = new Set(
      contentsOf(side.plays().project, run.play).gaps.map(({ span }) => span),
    );
    const all = new Set(hosts.flatMap((pair) => listOwnGaps(run, pair.new.host.name)));
    return [...all].filter(({ kind, span }) => kind !== 'templated' || unfound.has(span));
  });
  return [...gaps, ...inPlays];
}

/** What only the old side lacks makes the values in it look added. */
function warnOfFormerGaps(sides: Both<PlaySide>, isWhole: boolean): readonly Diagnostic[] {
  const { old, new: current } = mapBoth(sides, (side) => {
    const { project } = side.plays();
    const inPlays = isWhole ? project.plays.flatMap((play) => contentsOf(project, play).gaps) : [];
    return [...project.gaps, ...inPlays].filter(
      ({ kind }) => kind === 'invalid' || kind === 'limit' || (isWhole && kind === 'missing-role'),
    );
  });
  const identify = ({ kind, name, span }: Gap, side: PlaySide): string =>
    kind === 'missing-role' ? name : side.identify(span.source.path);
  const remaining = new Set(current.map((gap) => identify(gap, sides.new)));
  return warnOfGaps(old.filter((gap) => !remaining.has(identify(gap, sides.old)))).map(
    (warning) => ({ ...warning, message: `on the old side, ${warning.message}` }),
  );
}

/** The encrypted files of the plays that see a changed value, which they may override, unless they are `listed`. */
function listEncrypted(
  { entries, changes }: LayerChanges,
  listed: readonly Change[],
): readonly Gap[] {
  const named = new Set(listed.flatMap(({ subject, name }) => (subject === 'file' ? name : [])));
  const plays = new Set(
    changes.flatMap(({ change, seenBy }) =>
      change.subject === 'variable' ? seenBy.map(({ play }) => play) : [],
    ),
  );
  const lists = new Set<PlayLayers & Partial<ScopeLayers>>(
    entries.flatMap(({ scope, contexts }) =>
      plays.has(scope.play) ? (contexts.new.layers ?? []) : [],
    ),
  );
  const layers = [...lists].flatMap(({ possible }) =>
    possible ? [...possible.below, ...possible.above] : [],
  );
  return [
    ...new Set(
      layers.flatMap(({ gap }) => (gap?.kind === 'encrypted' && !named.has(gap.name) ? gap : [])),
    ),
  ];
}

function keyOf({ name, old, new: current, cause }: Change): string {
  const aspects = [old, current].flatMap((aspect) => [
    keyOfCompared(aspect?.value),
    aspect?.span?.source.path,
    aspect?.span?.start,
  ]);
  return [name, ...aspects, cause?.kind, cause?.reason].join('\n');
}

interface Merged {
  change: Change;
  /** For each host, whether it certainly gets to a task that sees the change. */
  readonly hosts: Map<string, boolean>;
  readonly scopes: Set<TaskScope>;
}

/** Joins what several plays see alike. */
function mergeSeen(seen: readonly SeenChange[], { hosts }: ResolvedInventory): readonly Change[] {
  const merged = new Map<string, Merged>();
  for (const { change, seenBy, possibleHosts } of seen) {
    const entry = memo(merged, keyOf(change), (): Merged => ({
      change,
      hosts: new Map(),
      scopes: new Set(),
    }));
    const possible = new Set(possibleHosts);
    for (const host of change.hosts ?? [])
      entry.hosts.set(host, entry.hosts.get(host) === true || !possible.has(host));
    if (change.derived !== undefined && change !== entry.change)
      entry.change = {
        ...entry.change,
        derived: joinDerived([...(entry.change.derived ?? []), ...change.derived]),
      };
    for (const scope of seenBy) entry.scopes.add(scope);
  }
  const order = new Map(hosts.map(({ host }, index) => [host.name, index]));
  return [...merged.values()].map(({ change, hosts: certain, scopes }) => {
    const names = [...certain.keys()].sort((a, b) => (order.get(a) ?? 0) - (order.get(b) ?? 0));
    const possibleHosts = names.filter((host) => certain.get(host) !== true);
    return {
      ...change,
      hosts: names,
      ...(possibleHosts.length > 0 && { possibleHosts }),
      cause: change.cause && { ...change.cause, plays: describeScopes(scopes) },
    };
  });
}
