/**
 * The rows for one changed value of the inventory. Short values take one row, as in `~ variable port  80 → 8080`.
 * Long ones take a further row for each side, or for each item or line that differs.
 */
import { shorten } from '../../base/text/shorten.js';
import { contrast, maxValueLength } from '../model/change-line.js';
import type { ShownAspect, ShownChange } from '../model/review.js';
import { row, value, type Cells, type Entry, signs } from './page.js';
import { pairRows, partRows } from './part-rows.js';

/** `cells` follow the value in the first row. */
export function valueRows(change: ShownChange, title: string, cells: Cells): Entry {
  const { action, old, new: current, isHidden, parts, reorders } = change;
  const whole = shorten(valueText(current ?? old), maxValueLength);
  const comparesValues = action === 'changed' || reorders !== undefined;
  if (!comparesValues || !old || !current)
    return [row(signs[action], [title, value(whole), ...cells])];
  if (isHidden) return [row('~', [title, 'different value (not shown)', ...cells])];
  if (old.value !== undefined && old.value === current.value)
    return [row('~', [title, `different value, still shown as ${whole}`, ...cells])];
  if (parts !== undefined) return [row('~', [title, ...cells]), ...partRows(parts)];
  return pairRows(title, contrast(valueText(old), valueText(current)), cells);
}

export function valueText(aspect: ShownAspect | undefined): string {
  return [aspect?.type, aspect?.value].filter((words) => words !== undefined).join(' = ');
}
