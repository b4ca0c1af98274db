/** The positions of a longest increasing subsequence. */
import { countBefore } from './arrays.js';
export function longestIncreasingSubsequence(order: readonly number[]): ReadonlySet<number> {
  const ends: number[] = [];
  const before: number[] = [];
  for (const [index, value] of order.entries()) {
    const low = countBefore(ends, (end) => (order[end] ?? 0) < value);
    before[index] = low === 0 ? -1 : (ends[low - 1] ?? -1);
    ends[low] = index;
  }
  const unmoved = new Set<number>();
  for (let index = ends.at(-1) ?? -1; index >= 0; index = before[index] ?? -1) unmoved.add(index);
  return unmoved;
}
