/**
 * Drops the items of a list that repeat a key. Rules need this because aliases, imports and shared roles lead to one
 * place several times.
 */

/** Keeps the last item for each key, in the order in which the keys first appear. */
export function lastOfEach<T>(items: readonly T[], keyOf: (item: T) => string): readonly T[] {
  return [...new Map(items.map((item) => [keyOf(item), item])).values()];
}
