/** Drops the items of a list that repeat a key. */

/** Keeps the first item for each key. Skips items whose key is undefined. */
export function firstOfEach<T>(items: Iterable<T>, keyOf: (item: T) => unknown): T[] {
  const firsts = new Map<unknown, T>();
  for (const item of items) {
    const key = keyOf(item);
    if (key !== undefined && !firsts.has(key)) firsts.set(key, item);
  }
  return [...firsts.values()];
}

/** Keeps the last item for each key, in the order in which the keys first appear. */
export function lastOfEach<T>(items: readonly T[], keyOf: (item: T) => unknown): T[] {
  return [...new Map(items.map((item) => [keyOf(item), item])).values()];
}
