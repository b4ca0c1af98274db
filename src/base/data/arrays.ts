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
