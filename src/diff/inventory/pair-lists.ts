/** Compares a list or map of the old side of `diff` with that of the new side, whatever their items are. */
import { byCodePoint } from '../../base/data/order.js';
import { mapBoth, type Both } from '../model/both.js';

export function indexByName<Item extends { readonly name: string }>(
  items: readonly Item[],
): ReadonlyMap<string, Item> {
  return new Map(items.map((item) => [item.name, item]));
}

/** Lists the names in either map in sorted order, each with its item on both sides. A missing map counts as empty. */
export function pairByName<Item>(
  maps: Both<ReadonlyMap<string, Item> | undefined>,
): readonly (readonly [name: string, items: Both<Item | undefined>])[] {
  const names = new Set([...(maps.old?.keys() ?? []), ...(maps.new?.keys() ?? [])]);
  return [...names].sort(byCodePoint).map((name) => [name, mapBoth(maps, (map) => map?.get(name))]);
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
