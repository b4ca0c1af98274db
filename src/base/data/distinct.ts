/** Drops the items of a list that repeat a key. */
import { groupedBy } from './grouped-by.js';

/** Keeps the first item for each key. */
export function firstOfEach<T>(items: Iterable<T>, keyOf: (item: T) => unknown): T[] {
  return Array.from(groupedBy(items, keyOf).values(), ([first]) => first);
}

/** Keeps the last item for each key, in the order in which the keys first appear. */
export function lastOfEach<T>(items: readonly T[], keyOf: (item: T) => unknown): T[] {
  return [...new Map(items.map((item) => [keyOf(item), item])).values()];
}
