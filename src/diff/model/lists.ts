/** Ways to regroup a list, which all parts of `diff` need. */
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo } from '../../base/data/memo.js';
import { byCodePoint } from '../../base/data/order.js';

/** A list with at least one item. */
export type Group<Item> = readonly [Item, ...Item[]];

/** Splits items into the groups that have the same key. An item whose key is undefined is left out. */
export function splitBy<Item>(
  items: Iterable<Item>,
  keyOf: (item: Item) => unknown,
): Group<Item>[] {
  return [...groupedBy(items, keyOf).values()];
}

/** Collects what `partsOf` gives for the items, such as their names or their hosts, without repetitions. */
export function unite<Item, Part>(
  items: readonly Item[],
  partsOf: (item: Item) => Part | readonly Part[],
): Part[] {
  return [...new Set(items.flatMap(partsOf))];
}

/** Like `groupedBy`, for items with several keys. An item is listed once under each of its keys. */
export function indexBy<Item, Key>(
  items: readonly Item[],
  keysOf: (item: Item) => Iterable<Key>,
): ReadonlyMap<Key, readonly Item[]> {
  const index = new Map<Key, Item[]>();
  for (const item of items)
    for (const key of new Set(keysOf(item))) memo(index, key, () => []).push(item);
  return index;
}

/** The name of each item, in their order. */
export function namesOf<Item extends { readonly name?: string | undefined }>(
  items: readonly Item[],
): Item['name'][] {
  return items.map(({ name }) => name);
}

/** Returns a comparator that sorts items by a text, such as their name. */
export function byText<Item>(textOf: (item: Item) => string): (left: Item, right: Item) => number {
  return (left, right) => byCodePoint(textOf(left), textOf(right));
}
