/**
 * Compares two lists, or the lines of two strings, and returns the parts that only one of them has.
 * If there are none, only the order differs.
 */
import type { DisplayValue } from '../model.js';

/** Up to this length of both values together, a change is printed whole and not in parts. */
export const maxShortChange = 60;

export interface PartDifference {
  readonly unit: 'items' | 'lines';
  readonly counts: readonly [number, number];
  readonly removed: readonly string[];
  readonly added: readonly string[];
}

/** Undefined for values of different kinds, and for those that have too little in common. */
export function partDifference(
  old: DisplayValue | undefined,
  current: DisplayValue | undefined,
): PartDifference | undefined {
  const [oldParts, newParts] = [old?.parts, current?.parts];
  if (oldParts === undefined || newParts === undefined) return undefined;
  if (oldParts.unit !== newParts.unit) return undefined;
  const [before, after] = [oldParts.texts(), newParts.texts()];
  if (before.length === after.length && before.every((text, index) => text === after[index]))
    return undefined;
  const [removed, added] = [without(before, after), without(after, before)];
  const isAlike = removed.length + added.length <= (before.length + after.length) / 2;
  return isAlike
    ? { unit: oldParts.unit, counts: [before.length, after.length], removed, added }
    : undefined;
}

/** Multiset difference: removes one occurrence from `texts` for each item of `excluded`. */
function without(texts: readonly string[], excluded: readonly string[]): readonly string[] {
  const counts = new Map<string, number>();
  for (const text of excluded) counts.set(text, (counts.get(text) ?? 0) + 1);
  return texts.filter((text) => {
    const count = counts.get(text) ?? 0;
    if (count > 0) counts.set(text, count - 1);
    return count === 0;
  });
}
