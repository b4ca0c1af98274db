/** Compares a list or map of the old side of `diff` with that of the new side, whatever their items are. */
import { mapBoth, type Both, listPresent } from '../model/both.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { itemAt } from '../../base/data/arrays.js';
import type { SideKey } from '../model/model.js';
import { byText } from '../model/lists.js';

export function indexByName<Item extends { readonly name: string }>(
  items: readonly Item[],
): ReadonlyMap<string, Item> {
  return new Map(items.map((item) => [item.name, item]));
}

/** Lists the keys in either map, the new side's first, each with its item on both sides. A missing map counts as empty. */
export function pairByKey<Item>(
  maps: Both<ReadonlyMap<string, Item> | undefined>,
): (readonly [key: string, items: Both<Item | undefined>])[] {
  const keys = new Set([...(maps.new?.keys() ?? []), ...(maps.old?.keys() ?? [])]);
  return [...keys].map((key) => [key, mapBoth(maps, (map) => map?.get(key))]);
}

/** Like `pairByKey`, but sorted by the names. */
export function pairByName<Item>(
  maps: Both<ReadonlyMap<string, Item> | undefined>,
): readonly (readonly [name: string, items: Both<Item | undefined>])[] {
  return pairByKey(maps).sort(byText(([name]) => name));
}

export function isOnBothSides<Item>(items: Both<Item | undefined>): items is Both<Item> {
  return items.old !== undefined && items.new !== undefined;
}

/** Whether two lists have the same items in the same order. */
export function areSameLists<Item>(
  before: readonly Item[],
  after: readonly Item[],
  isSame: (old: Item, current: Item) => boolean,
): boolean {
  return (
    before.length === after.length &&
    before.every((item, index) => isSame(item, after[index] as Item))
  );
}

/** The names that both lists have, in the order of each list; undefined if that order is the same. */
export function findNewOrder(
  before: readonly string[],
  after: readonly string[],
): Both<readonly string[]> | undefined {
  const [inBefore, inAfter] = [new Set(before), new Set(after)];
  const old = before.filter((name) => inAfter.has(name));
  const current = after.filter((name) => inBefore.has(name));
  return old.every((name, index) => name === current[index]) ? undefined : { old, new: current };
}

/**
 * Groups the items of each side by a key, and pairs those of a group in their order. A group that the sides do not have
 * equally often gives no pairs.
 */
export function pairEqualGroups<Item>(
  items: Both<readonly Item[]>,
  keyOf: (item: Item, side: SideKey) => string | undefined,
): readonly (readonly Both<Item>[])[] {
  const groups = mapBoth(items, (list, side) => groupedBy(list, (item) => keyOf(item, side)));
  return Array.from(groups.new, ([key, group]) => {
    const others = groups.old.get(key) ?? [];
    return others.length === group.length
      ? group.map((item, index) => ({ old: itemAt(others, index), new: item }))
      : [];
  });
}

/** The items of one side that have no counterpart. */
export function listUnpaired<Item>(
  pairs: readonly Both<Item | undefined>[],
  side: SideKey,
): readonly Item[] {
  return pairs.flatMap((pair) => (isOnBothSides(pair) ? [] : (pair[side] ?? [])));
}

/** The new item of a pair, or else the old one. The pair must have one. */
export function latestOf<Item>(pair: Both<Item | undefined>): Item {
  return pair.new ?? itemAt(listPresent(pair), 0);
}
