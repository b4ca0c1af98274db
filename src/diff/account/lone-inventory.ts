/**
 * Completes the comparison of an inventory that only one side has, such as a new `staging/`. Its hosts are listed, but
 * their tasks are not compared, and the review says so. Its own files count as *claimed*, which means that they do not
 * also stand under "Also changed".
 */
import type { Both } from '../model/both.js';
import type { Comparison, UncomparedTasks } from '../model/comparison.js';
import type { LoadedSide } from '../sides/side.js';
import { type Claims, claimOnly } from './unclaimed-files.js';

/**
 * `ofInventories` is the comparison of the hosts and variables, without tasks. `changed` has the paths that Git shows
 * as changed, and `comparesTasks` says whether the review is about tasks at all.
 */
export function compareLoneInventory(
  ofInventories: Comparison,
  sides: Both<LoadedSide>,
  changed: readonly string[],
  comparesTasks: boolean,
): { readonly comparison: Comparison; readonly claims: Claims } {
  // The files of the inventory: those of a typed inventory, its sources, and its `group_vars` and `host_vars`.
  const claimed = [sides.old, sides.new].flatMap(({ side, inventory }) => [
    ...side.documents.map(({ source }) => source.path),
    ...(inventory?.sourceFiles.map(({ path }) => path) ?? []),
    ...(inventory?.varsFiles.keys() ?? []),
  ]);
  return {
    comparison: comparesTasks
      ? { ...ofInventories, comparesTasks, uncomparedTasks: findUncomparedTasks(sides) }
      : ofInventories,
    claims: claimOnly(claimed, changed),
  };
}

/** The note that the tasks of these hosts were not compared. Undefined if the inventory has no host. */
function findUncomparedTasks({
  old: before,
  new: after,
}: Both<LoadedSide>): UncomparedTasks | undefined {
  const {
    inventory,
    name: { path: name },
  } = after.inventory ? after : before;
  const hosts = inventory?.listHosts() ?? [];
  if (inventory === undefined || hosts.length === 0) return undefined;
  const cause = after.inventory ? 'only new' : 'only old';
  return { cause, file: { path: inventory.path, name }, hosts };
}
