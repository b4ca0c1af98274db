/** Formats the change of a long list or text as the items, keys or lines that differ. */
import { counted } from '../../../base/text/counted.js';
import { shorten } from '../../../base/text/shorten.js';
import { contrast, line, maxShortChange, maxValueLength, type Block } from '../change-line.js';
import type { ItemChange, ItemChanges, PartDifference } from '../review.js';

/** The maximum number of items or lines shown for one change. */
const maxParts = 20;

export function partLines(parts: ItemChanges | PartDifference): Block {
  if (parts.unit !== 'keys') return wholePartLines(parts);
  const shown = parts.changes.slice(0, 2 * maxParts);
  const summary = describeRest(parts.changes.length - shown.length, parts.counts, 'items');
  const order = parts.isReordered ? ', in a different order' : '';
  return [...shown.flatMap(itemLines), line(' ', [`  ${summary}${order}`])];
}

function itemLines({ path, old, new: current }: ItemChange): Block {
  const title = `  ${path}`;
  if (old === undefined || current === undefined)
    return [
      line(old === undefined ? '+' : '-', [title, shorten(old ?? current ?? '', maxValueLength)]),
    ];
  if (old === current) return [line('~', [title, 'different value (not shown)'])];
  const [before, after] = contrast(old, current);
  return before.length + after.length <= maxShortChange
    ? [line('~', [title, `${before} → ${after}`])]
    : [line('~', [title]), line('-', [`    ${before}`]), line('+', [`    ${after}`])];
}

function wholePartLines({ unit, counts, removed, added }: PartDifference): Block {
  if (removed.length + added.length === 0)
    return [line(' ', [`  same ${counts[0]} ${unit} in a different order`])];
  const rest = Math.max(0, removed.length - maxParts) + Math.max(0, added.length - maxParts);
  const [before, after] = [removed.slice(0, maxParts), added.slice(0, maxParts)];
  return [
    ...before.map((text) => line('-', [`  ${cutAgainst(text, after)}`])),
    ...after.map((text) => line('+', [`  ${cutAgainst(text, before)}`])),
    line(' ', [`  ${describeRest(rest, counts, unit)}`]),
  ];
}

/** A text that would look like one of the other side is cut to the place where they differ. */
function cutAgainst(text: string, others: readonly string[]): string {
  const start = shorten(text, maxValueLength);
  const twin = others.find((other) => shorten(other, maxValueLength) === start);
  return twin === undefined ? start : contrast(text, twin)[0];
}

function describeRest(
  omitted: number,
  [before, after]: readonly [number, number],
  unit: string,
): string {
  const size =
    before === after ? `of ${counted(before, unit.slice(0, -1))}` : `${before} → ${after} ${unit}`;
  return omitted === 0 ? size : `and ${omitted} more; ${size}`;
}
