/** An inventory that only one side has is compared without its plays. */
import { startOf } from '../../base/source/source.js';
import type { Both } from '../both.js';
import type { Comparison } from '../comparison.js';
import { onBothSides } from '../plays/changed-files.js';
import type { LoadedSide } from '../sides/side.js';
import { toUnreadChange, type CallChange } from '../task-changes.js';
import type { Claims } from './unclaimed-files.js';

/** `changed` has the paths that Git shows as changed. */
export function compareLoneInventory(
  ofInventories: Comparison,
  sides: Both<LoadedSide>,
  changed: readonly string[],
  comparesTasks: boolean,
): { readonly comparison: Comparison; readonly claims: Claims; readonly evidence: undefined } {
  const claimed = new Set(
    [sides.old, sides.new].flatMap(({ side, inventory }) => [
      ...side.documents.map(({ source }) => source.path),
      ...(inventory?.sourceFiles.map(({ path }) => path) ?? []),
      ...(inventory?.varsFiles.keys() ?? []),
    ]),
  );
  const all = changed.map(onBothSides);
  return {
    comparison: comparesTasks
      ? { ...ofInventories, comparesTasks, tasks: listUncomparedTasks(sides) }
      : ofInventories,
    claims: { all, claimed, unclaimed: all },
    evidence: undefined,
  };
}

/** One entry stands for all its tasks. */
function listUncomparedTasks({ old: before, new: after }: Both<LoadedSide>): readonly CallChange[] {
  const {
    inventory,
    name: { path: name },
  } = after.inventory ? after : before;
  const hosts = inventory?.listHosts() ?? [];
  if (inventory === undefined || hosts.length === 0) return [];
  const span = startOf({ path: inventory.path, name, text: '' });
  const reason = `\`${name}\` is only on the ${after.inventory ? 'new' : 'old'} side, so the tasks of its hosts are not compared; \`tasks HOST\` lists them`;
  return [toUnreadChange({ span, name, reason, hosts })];
}
