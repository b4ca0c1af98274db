/** Formats the change of a long list or text as the items, keys or lines that differ. */
import { shorten } from '../../base/text/shorten.js';
import { contrast, maxShortChange, maxValueLength } from '../model/change-line.js';
import type { ItemChange, ItemChanges, PartDifference } from '../model/review.js';
import { detail, remark, row, value, type Cells, type Entry } from './page.js';

/** The maximum number of items or lines shown for one change. */
const maxParts = 20;

export function partRows(parts: ItemChanges | PartDifference): Entry {
  if (parts.unit !== 'keys') return removedAndAddedRows(parts);
  const shown = parts.changes.slice(0, 2 * maxParts);
  return [
    ...shown.flatMap(itemRows),
    ...countRest(parts.changes.length - shown.length),
    ...(parts.isReordered ? [remark('in a different order')] : []),
  ];
}

function itemRows({ path, old, new: current }: ItemChange): Entry {
  if (old === undefined || current === undefined)
    return [
      detail(old === undefined ? '+' : '-', [
        path,
        value(shorten(old ?? current ?? '', maxValueLength)),
      ]),
    ];
  if (old === current) return [detail('~', [path, 'different value (not shown)'])];
  return pairRows(path, contrast(old, current), [], { isDetail: true });
}

/**
 * The rows for an old and a new value: `old → new` if both are short, and else a row for each. With `isDetail`, they
 * continue an entry.
 */
export function pairRows(
  title: string,
  [before, after]: readonly [string, string],
  cells: Cells,
  { isDetail = false } = {},
): Entry {
  const [lead, indent] = isDetail ? [detail, '  '] : [row, ''];
  return before.length + after.length <= maxShortChange
    ? [lead('~', [title, value(`${before} → ${after}`), ...cells])]
    : [
        lead('~', [title, ...cells]),
        detail('-', [value(indent + before)]),
        detail('+', [value(indent + after)]),
      ];
}

function removedAndAddedRows({ unit, oldCount, removed, added }: PartDifference): Entry {
  if (removed.length + added.length === 0)
    return [remark(`same ${oldCount} ${unit} in a different order`)];
  const rest = Math.max(0, removed.length - maxParts) + Math.max(0, added.length - maxParts);
  const [before, after] = [removed.slice(0, maxParts), added.slice(0, maxParts)];
  return [
    ...before.map((text) => detail('-', [value(cutAgainst(text, after))])),
    ...after.map((text) => detail('+', [value(cutAgainst(text, before))])),
    ...countRest(rest),
  ];
}

/** Shortens a text. If it would then look like one of the `others`, it is cut around the place where they differ. */
function cutAgainst(text: string, others: readonly string[]): string {
  const start = shorten(text, maxValueLength);
  const lookalike = others.find((other) => shorten(other, maxValueLength) === start);
  return lookalike === undefined ? start : contrast(text, lookalike)[0];
}

function countRest(omitted: number): Entry {
  return omitted === 0 ? [] : [remark(`… and ${omitted} more`)];
}
