/** Compares the values that hosts get from the `group_vars` and `host_vars` beside the playbooks, which the inventory alone does not show. */
import { describePlay, type Play } from '../../analysis/playbooks/model.js';
import { warnOfGaps } from '../../analysis/playbooks/gap-messages.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo } from '../../base/data/memo.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { MapNode } from '../../formats/yaml/node.js';
import { matchHosts } from '../inventory/match-hosts.js';
import { findTagRenames } from '../inventory/match-tags.js';
import type { Change, Diff } from '../model/model.js';
import type { OwnerFiles } from './changed-folders.js';
import { compareFolders, type SeenChange } from './compare-views.js';
import { pairRuns } from './pair-runs.js';
import { mapBoth, type Both } from '../model/both.js';
import type { PlaySide } from './play-side.js';
import type { Gap } from '../../analysis/playbooks/project-files.js';
import { relativePath } from '../../base/source/relative-path.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { keyOfCompared } from '../inventory/compared-values.js';
import { amendDiff } from './amend-diff.js';
import { createAllowance } from '../derived/allowance.js';
import { joinDerived } from '../derived/collect.js';
import { readVariables } from './read-variables.js';

export interface PlayChanges {
  /** Takes the changes that the inventory shows, and returns them with those of the plays. */
  readonly amend: (diff: Diff) => Diff;
  readonly warnings: readonly Diagnostic[];
}

export function comparePlays(sides: Both<PlaySide>, owners: readonly OwnerFiles[]): PlayChanges {
  const { old, new: current } = mapBoth(sides, ({ side }) => side.resolved);
  const { pairs } = matchHosts(old, current);
  const comparison = {
    sides,
    pairs,
    renames: findTagRenames(old, current),
    allowance: createAllowance(),
  };
  const changedFolders = new Set(owners.map(({ side, parent }) => relativePath(side.root, parent)));
  const isBesideChange = ({ folder }: Play): boolean =>
    [sides.old, sides.new].some(({ root }) => changedFolders.has(relativePath(root, folder.path)));
  const inFolders = compareFolders(comparison, pairRuns(sides, pairs, isBesideChange));
  const withVars = mapBoth(sides, ({ side }, key) => ({
    ...side,
    otherVars: readMaps(
      sides[key],
      owners.flatMap(({ paths }) => paths[key]),
    ),
  }));
  const seen = mergeSeen(inFolders.changes, current);
  return {
    amend: (diff) => amendDiff(diff, seen, withVars, inFolders.differences),
    warnings: warnOfUnreadPlays(sides),
  };
}

/** What only the old side lacks makes the values in it look added. */
function warnOfUnreadPlays(sides: Both<PlaySide>): readonly Diagnostic[] {
  const { old, new: current } = mapBoth(sides, (side) =>
    side.plays().project.gaps.filter(({ kind }) => kind === 'invalid' || kind === 'limit'),
  );
  const identify = ({ span }: Gap, side: PlaySide): string => side.identify(span.source.path);
  const remaining = new Set(current.map((gap) => identify(gap, sides.new)));
  const former = warnOfGaps(old.filter((gap) => !remaining.has(identify(gap, sides.old))));
  return [
    ...warnOfGaps(current),
    ...former.map((warning) => ({ ...warning, message: `on the old side, ${warning.message}` })),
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
  readonly hosts: Set<string>;
  readonly plays: Set<Play>;
}

/** Joins what several plays see alike. */
function mergeSeen(seen: readonly SeenChange[], { hosts }: ResolvedInventory): readonly Change[] {
  const merged = new Map<string, Merged>();
  for (const { change, seenBy } of seen) {
    const entry = memo(merged, keyOf(change), (): Merged => ({
      change,
      hosts: new Set(),
      plays: new Set(),
    }));
    for (const host of change.hosts ?? []) entry.hosts.add(host);
    if (change.derived !== undefined && change !== entry.change)
      entry.change = {
        ...entry.change,
        derived: joinDerived([...(entry.change.derived ?? []), ...change.derived]),
      };
    for (const play of seenBy) entry.plays.add(play);
  }
  const order = new Map(hosts.map(({ host }, index) => [host.name, index]));
  return Array.from(merged.values(), ({ change, hosts: names, plays }) => ({
    ...change,
    hosts: [...names].sort((a, b) => (order.get(a) ?? 0) - (order.get(b) ?? 0)),
    cause: change.cause && { ...change.cause, plays: [...new Set([...plays].map(describePlay))] },
  }));
}

/** Of the paths that links give a file, the one beside the inventory has been parsed already. */
function readMaps(side: PlaySide, paths: readonly string[]): readonly MapNode[] {
  const { varsFiles, files } = side.inventory;
  return [...groupedBy(paths, (path) => files.system.realPath(path)).values()].flatMap(
    (same) => readVariables(side, same.find((path) => varsFiles.has(path)) ?? same[0]) ?? [],
  );
}
