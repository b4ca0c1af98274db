/**
 * Compares two long lists, or the lines of two long strings, so that a review shows only the items or lines that one
 * of them lacks. If there are none, only the order differs.
 */
import { isRedacted } from '../../base/secrecy/secrecy.js';
import type { PartDifference } from '../model/review.js';
import { wordsOf, type DisplayValue } from './display.js';
import { keepSurplus } from '../model/both.js';
import { areSameLists } from '../inventory/pair-lists.js';

/** Undefined for values of different kinds, and for those that have too little in common. */
export function partDifference(
  old: DisplayValue,
  current: DisplayValue,
): PartDifference | undefined {
  const oldParts = splitValue(old);
  const newParts = splitValue(current);
  if (oldParts === undefined || oldParts.unit !== newParts?.unit) return undefined;
  const [before, after] = [oldParts.texts, newParts.texts];
  if (areSameLists(before, after, Object.is)) return undefined;
  const { old: removed, new: added } = keepSurplus({ old: before, new: after });
  const isAlike = removed.length + added.length <= (before.length + after.length) / 2;
  return isAlike ? { unit: oldParts.unit, oldCount: before.length, removed, added } : undefined;
}

/** The items of a list, or the lines of a text with several. Undefined if it holds an encrypted or sensitive value. */
function splitValue({
  nodes,
  text,
  isSecret,
}: DisplayValue):
  | { readonly unit: PartDifference['unit']; readonly texts: readonly string[] }
  | undefined {
  const shown = nodes?.shown;
  if (isSecret || (shown && isRedacted(shown))) return undefined;
  if (shown?.kind === 'list') return { unit: 'items', texts: shown.items.map(wordsOf) };
  const whole = shown?.kind === 'string' || shown?.kind === 'unsafe' ? shown.value : text;
  return whole?.trimEnd().includes('\n')
    ? { unit: 'lines', texts: whole.replace(/\n$/, '').split('\n') }
    : undefined;
}
