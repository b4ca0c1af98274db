/** Finds the second names of tags that add nothing to their main names, so that a command can show each tag once. */
import type { Inventory } from '../../inventory/model/inventory.js';
import { indexSecondNames } from '../../inventory/model/tag-groups.js';
import type { ReadInventory } from './read-back.js';

/** Maps each second name to the main one, unless another source has given the two groups different hosts. */
export function findRepeatedGroups(
  read: ReadInventory,
  inventory: Inventory,
): ReadonlyMap<string, string> {
  return new Map(
    [...indexSecondNames(inventory)].filter(
      ([second, main]) => read.membersOf(second).join() === read.membersOf(main).join(),
    ),
  );
}

/** Leaves a repeated group out of the children of each group that has its main name too. */
export function withoutRepeatedChildren(read: ReadInventory, inventory: Inventory): ReadInventory {
  const repeated = findRepeatedGroups(read, inventory);
  const groups = [...read.groups].map(([name, group]) => {
    const siblings = new Set(group.children);
    const children = group.children.filter((child) => !siblings.has(repeated.get(child) ?? ''));
    return [name, { ...group, children }] as const;
  });
  return { ...read, groups: new Map(groups) };
}
