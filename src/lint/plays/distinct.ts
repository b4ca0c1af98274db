/**
 * Drops the items of a list that repeat a key. Rules need this because aliases, imports and shared roles lead to one
 * place several times. The keys keep the order in which they first appear.
 */
import { groupedBy } from '../../base/data/grouped-by.js';

export function firstOfEach<T>(items: Iterable<T>, keyOf: (item: T) => string): readonly T[] {
  return [...groupedBy(items, keyOf).values()].map(([first]) => first);
}

export function lastOfEach<T>(items: readonly T[], keyOf: (item: T) => string): readonly T[] {
  return [...new Map(items.map((item) => [keyOf(item), item])).values()];
}
