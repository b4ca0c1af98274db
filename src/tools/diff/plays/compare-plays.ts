/**
 * Compares what plays see: whom a changed variables folder reaches, the roles of services, and with
 * `--playbook` or `--all-playbooks` all layers of the plays.
 */
import type { TaskScope } from '../../../ansible/playbooks/model.js';
import { warnOfGaps } from '../../../ansible/playbooks/gap-messages.js';
import { memo, once } from '../../../base/data/memo.js';
import type { Diagnostic } from '../../../base/diagnostics/diagnostic.js';
import { matchHosts } from '../match-hosts.js';
import { findTagRenames } from '../match-tags.js';
import type { Change, Diff, SideKey } from '../model.js';
import type { OwnerFiles } from './changed-folders.js';
import { compareFiles, readMaps, type ReachedFiles } from './compare-files.js';
import {
  compareFolders,
  compareViews,
  describeScopes,
  listChangedNames,
  listInFolders,
  type Comparison,
  type SeenChange,
  type ViewChanges,
} from './compare-views.js';
import { pairScopes } from './pair-scopes.js';
import { mapBoth, type Both } from '../both.js';
import type { PlaySide } from './play-side.js';
import type { Play } from '../../../ansible/playbooks/model.js';
import type { Gap } from '../../../ansible/playbooks/project-files.js';
import { mayReadThroughHostvars } from '../../../ansible/playbooks/reads.js';
import { contentsOf } from '../../../ansible/playbooks/scopes.js';
import type { ScopeLayers } from '../../../ansible/plays/play-layers.js';
import { listOwnGaps } from '../../../ansible/plays/possible-values.js';
import { relativePath } from '../../../base/source/relative-path.js';
import type { ResolvedInventory } from '../../../inventory/resolve/resolved-host.js';
import { findReach, findLoaded, listUncompared, listInVarsFolders } from './find-reach.js';
import type { PlayLayers } from '../../../ansible/layers/play-view.js';
import type { Coverage } from '../account/not-compared.js';
import type { ChangedFile } from '../account/changed-files.js';
import { listEntries, type Entry } from './play-cases.js';
import { listPossiblyChanged } from './possible-changes.js';
import { listStepEntries } from './step-entries.js';
import { findTaskNames } from './task-names.js';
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
  const scopes = pairScopes(sides, (play) => isWhole || play.service !== undefined);
  const whole = compareLayers(
    comparison,
    listEntries(sides, scopes, pairs, true),
    isWhole ? files : undefined,
  );
  const beside = isWhole ? [] : pairScopes(sides, (play) => !play.service && isBesideChange(play));
  const inFolders = compareFolders(
    comparison,
    listEntries(sides, beside.filter(isOutsideRoles), pairs, false),
  );
  const addedHosts = new Set(added.map(({ host }) => host.name));
  const reached = [
    ...owners.flatMap((own) => findReach(own, sides.new, addedHosts, isWhole) ?? []),
    ...(isWhole ? findLoaded(sides, listUncompared, addedHosts) : []),
    ...(!isWhole && owners.length > 0 ? findLoaded(sides, listInVarsFolders) : []),
  ];
  const inFiles = reached
    .filter(({ isDecided }) => isDecided !== true)
    .map((own) => compareFiles(sides, own));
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
  const gaps = listWarnedGaps(sides.new, isWhole, whole.hosts);
  return {
    amend: (diff) => amendDiff(diff, changes, withVars, differences),
    warnings: [
      ...warnOfGaps([...gaps, ...listEncrypted(whole, changes.inFiles)]),
      ...warnOfFormerGaps(sides, isWhole),
    ],
    coverage: once(() => describeCoverage(sides, whole, reached)),
  };
}

function isOutsideRoles(pair: Both<TaskScope | undefined>): boolean {
  return (pair.old?.use ?? pair.new?.use) === undefined;
}

interface LayerChanges extends ViewChanges {
  /** The hosts that a play applies to. */
  readonly hosts: ReadonlySet<string>;
  readonly entries: readonly Entry[];
}

/** With the changed `files`, the variables that tasks set are compared task by task. */
function compareLayers(
  comparison: Comparison,
  ofScopes: readonly Entry[],
  files: readonly ChangedFile[] | undefined,
): LayerChanges {
  const changed = new Set([...listInFolders(comparison, ofScopes), ...listChangedNames(ofScopes)]);
  const ofTasks = files ? findTaskNames(comparison, ofScopes, changed, files) : new Set<string>();
  const ofSteps = ofTasks.size === 0 ? [] : listStepEntries(comparison.sides, ofScopes, ofTasks);
  const inScopes = compareViews(
    comparison,
    ofScopes,
    new Set([...changed].filter((name) => !ofTasks.has(name))),
  );
  const inSteps = compareViews(comparison, ofSteps, ofTasks);
  return {
    changes: [...inScopes.changes, ...inSteps.changes],
    differences: [...inScopes.differences, ...inSteps.differences],
    layers: mapBoth(inScopes.layers, (own, key) => [...own, ...inSteps.layers[key]]),
    hosts: new Set(ofScopes.map(({ hosts }) => hosts.new.host.name)),
    entries: [...ofScopes, ...ofSteps],
  };
}

function describeCoverage(
  sides: Both<PlaySide>,
  { entries, changes }: LayerChanges,
  reached: readonly ReachedFiles[],
): Coverage {
  const layersByPlay = new Map<Play, Set<PlayLayers>>();
  const [plays, files] = [new Map<Play, ReadonlySet<string>>(), new Set<string>()];
  for (const key of ['old', 'new'] as const) {
    const { system } = sides[key].inventory.files;
    for (const { paths } of reached)
      for (const path of paths[key]) files.add(system.realPath(path));
    for (const { contexts } of entries) {
      const { play, layers } = contexts[key];
      if (play && layers) memo(layersByPlay, play, () => new Set()).add(layers);
    }
    for (const [play, lists] of layersByPlay) {
      const layers = new Set([...lists].flatMap(({ below, above }) => [...below, ...above]));
      plays.set(play, new Set([...layers].map(({ vars }) => system.realPath(vars.source.path))));
    }
    layersByPlay.clear();
  }
  const possible = listPossiblyChanged(
    sides.new,
    entries,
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
  hosts: ReadonlySet<string>,
): readonly Gap[] {
  const plays = side.plays();
  const { project } = plays;
  if (!isWhole) return project.gaps.filter(({ kind }) => kind === 'invalid' || kind === 'limit');
  const listInPlay = (play: Play): readonly Gap[] => {
    const isOwn = (host: string): boolean => plays.appliesTo(play, host) !== 'no';
    const gaps = [...hosts].some(isOwn) ? contentsOf(project, play).gaps : [];
    if (!gaps.some(({ kind }) => kind === 'templated')) return gaps;
    const own = [...hosts].filter(isOwn);
    const open = new Set(
      own.flatMap((host) => listOwnGaps(plays, play, host)).map(({ span }) => span),
    );
    return gaps.filter(({ kind, span }) => kind !== 'templated' || open.has(span));
  };
  return [...project.gaps, ...project.plays.flatMap(listInPlay)];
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
    aspect?.value?.json,
    aspect?.span?.source.path,
    aspect?.span?.start,
  ]);
  return [name, ...aspects, cause?.kind, cause?.reason].join('\n');
}

/** Joins what several plays see alike. */
function mergeSeen(seen: readonly SeenChange[], { hosts }: ResolvedInventory): readonly Change[] {
  const merged = new Map<string, { change: Change; hosts: Set<string>; scopes: Set<TaskScope> }>();
  for (const { change, seenBy } of seen) {
    const entry = memo(merged, keyOf(change), () => ({
      change,
      hosts: new Set<string>(),
      scopes: new Set<TaskScope>(),
    }));
    for (const host of change.hosts ?? []) entry.hosts.add(host);
    if (change.derived !== undefined && change !== entry.change)
      entry.change = {
        ...entry.change,
        derived: joinDerived([...(entry.change.derived ?? []), ...change.derived]),
      };
    for (const scope of seenBy) entry.scopes.add(scope);
  }
  const order = new Map(hosts.map(({ host }, index) => [host.name, index]));
  return [...merged.values()].map(({ change, hosts: names, scopes }) => ({
    ...change,
    hosts: [...names].sort((a, b) => (order.get(a) ?? 0) - (order.get(b) ?? 0)),
    cause: change.cause && { ...change.cause, plays: describeScopes(scopes) },
  }));
}
