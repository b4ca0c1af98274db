/**
 * Replacements for spreading an array into the arguments of a call, which overflows the stack at
 * about 120,000 items.
 */

/** Appends the items to `target`. */
export function pushAll<T>(target: T[], items: Iterable<NoInfer<T>>): void {
  for (const item of items) target.push(item);
}

/** Returns the largest number, but at least `lowerBound`. */
export function maxOf(numbers: readonly number[], lowerBound = -Infinity): number {
  return numbers.reduce((max, number) => Math.max(max, number), lowerBound);
}

/** Returns the smallest number, or `Infinity` for an empty array. */
export function minOf(numbers: readonly number[]): number {
  return numbers.reduce((min, number) => Math.min(min, number), Infinity);
}

/** Counts the items at the start of a sorted array for which `isBefore` is true, by binary search. */
export function countBefore<T>(sorted: readonly T[], isBefore: (item: T) => boolean): number {
  let [low, high] = [0, sorted.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (isBefore(sorted[middle] as T)) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** For an index that the list is known to have. A negative one counts from the end. */
export function itemAt<T>(items: readonly T[], index: number): T {
  const item = items.at(index);
  if (item === undefined) throw new Error('a list lacks an item that it must have');
  return item;
}

/** A copy without spare capacity. An array that has grown by `push` has room for at least 17 items, which counts if millions are kept. */
export function trimmed<T>(items: readonly T[]): T[] {
  return items.slice();
}

/** Adds an item to a set, and says whether it was new there. */
export function addIfNew<T>(set: Set<T>, item: T): boolean {
  if (set.has(item)) return false;
  set.add(item);
  return true;
}
