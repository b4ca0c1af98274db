/**
 * Compares the values that hosts get from the `group_vars` and `host_vars` beside the playbooks. An edit of
 * `playbooks/group_vars/web.yml` gives a change for the hosts of `web`, which names the plays in `playbooks/`. Ansible
 * reads such folders only for the plays next to them, so the comparison of the inventories does not show the edit.
 */
import { describePlay, type Play } from '../../analysis/playbooks/model.js';
import { warnOfGaps } from '../../analysis/playbooks/gap-messages.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { MapNode } from '../../formats/yaml/node.js';
import type { Change, Diff } from '../model/model.js';
import type { OwnerFiles } from './changed-folders.js';
import { compareFolders, type ChangeInPlays } from './compare-views.js';
import { mapBoth, type Both, sideKeys } from '../model/both.js';
import { type PlaySide, inHostOrder, realPathOn } from './play-side.js';
import type { Gap } from '../../analysis/playbooks/project-files.js';
import { relativePath } from '../../base/source/relative-path.js';
import { keyOfPosition, keyOfCompared } from '../inventory/compared-values.js';
import { amendDiff } from './amend-diff.js';
import { joinDerived } from '../derived/collect.js';
import { readVariables } from './read-variables.js';
import { splitBy, unite } from '../model/lists.js';

export interface PlayChanges {
  /** Takes the changes that the inventory shows, and returns them with those of the plays. */
  readonly amend: (diff: Diff) => Diff;
  readonly warnings: readonly Diagnostic[];
}

/** `owners` has the changed files of each group and host. */
export function comparePlays(sides: Both<PlaySide>, owners: readonly OwnerFiles[]): PlayChanges {
  const changedFolders = new Set(owners.map(({ side, parent }) => relativePath(side.root, parent)));
  const isBesideChange = ({ folder }: Play): boolean =>
    sideKeys.some((key) => changedFolders.has(relativePath(sides[key].root, folder.path)));
  const resultsByFolder = compareFolders(sides, isBesideChange);
  const changes = mergeChanges(
    sides.new,
    resultsByFolder.flatMap(({ changes }) => changes),
  );
  const differences = resultsByFolder.flatMap((folder) => folder.differences);
  // `amendDiff` searches both sides for secrets that one of them has in plain text. `otherVars` adds the changed files
  // of variables to what it knows of each side.
  const sidesWithChangedVars = mapBoth(sides, (side, key) => ({
    ...side.side,
    otherVars: readVarsFiles(
      side,
      owners.flatMap(({ paths }) => paths[key]),
    ),
  }));
  return {
    amend: (diff) => amendDiff(diff, changes, sidesWithChangedVars, differences),
    warnings: warnOfUnreadPlays(sides),
  };
}

/**
 * Warns of the playbooks that could not be read. One that only the old side cannot read counts too, because its values
 * look added.
 */
function warnOfUnreadPlays(sides: Both<PlaySide>): readonly Diagnostic[] {
  // `gaps` has what could not be read. These two kinds are for a file that is invalid, or that exceeds a limit.
  const { old, new: current } = mapBoth(sides, (side) =>
    side.project().gaps.filter(({ kind }) => kind === 'invalid' || kind === 'limit'),
  );
  const identify = ({ span }: Gap, side: PlaySide): string => side.identify(span.source.path);
  const unreadOnNewSide = new Set(current.map((gap) => identify(gap, sides.new)));
  const warningsOfOldSide = warnOfGaps(
    old.filter((gap) => !unreadOnNewSide.has(identify(gap, sides.old))),
  );
  return [
    ...warnOfGaps(current),
    ...warningsOfOldSide.map((warning) => ({
      ...warning,
      message: `on the old side, ${warning.message}`,
    })),
  ];
}

/** Equal for changes with the same values, places and cause, whichever hosts have them. */
function keyOfChange({ name, old, new: current, cause }: Change): string {
  const aspects = [old, current].flatMap((aspect) => [
    keyOfCompared(aspect?.value),
    keyOfPosition(aspect?.span),
  ]);
  return [name, ...aspects, cause?.kind, cause?.reason].join('\n');
}

/** Joins the changes that the plays of several folders see alike, with all their hosts and plays. */
function mergeChanges(side: PlaySide, changes: readonly ChangeInPlays[]): readonly Change[] {
  return splitBy(changes, ({ change }) => keyOfChange(change)).map((alike) => {
    const [{ change }, ...others] = alike;
    const plays = unite(alike, (member) => member.plays);
    return {
      ...change,
      // `derived` has the variables whose templates give another result because of the change. The list of the first
      // change stays as it is, unless one of the others has such a list too.
      ...(others.some((member) => member.change.derived) && {
        derived: joinDerived(alike.flatMap((member) => member.change.derived ?? [])),
      }),
      hosts: inHostOrder(
        side,
        alike.flatMap((member) => member.change.hosts ?? []),
      ),
      cause: change.cause && { ...change.cause, plays: unite(plays, describePlay) },
    };
  });
}

/** Reads each file once. If links give a file several paths, it takes the one that the inventory has parsed already. */
function readVarsFiles(side: PlaySide, paths: readonly string[]): readonly MapNode[] {
  const { varsFiles } = side.inventory;
  return splitBy(paths, (path) => realPathOn(side, path)).flatMap(
    (same) => readVariables(side, same.find((path) => varsFiles.has(path)) ?? same[0]) ?? [],
  );
}
