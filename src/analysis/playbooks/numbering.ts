import { memo } from '../../base/data/memo.js';

/** Gives each distinct item a number, so that objects can be part of a key. */
export function createNumbering(): (item: unknown) => number {
  const numbers = new Map<unknown, number>();
  return (item) => memo(numbers, item, () => numbers.size);
}
