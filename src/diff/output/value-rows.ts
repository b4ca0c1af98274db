/** The rows of one changed value: one if both sides are short, and otherwise one more for each side or differing part. */
import { shorten } from '../../base/text/shorten.js';
import { contrast, maxValueLength } from '../model/change-line.js';
import type { Action, ShownAspect, ShownChange } from '../model/review.js';
import { row, value, type Cells, type Entry, type Sign } from './page.js';
import { pairRows, partRows } from './part-rows.js';

export const signs: Readonly<Record<Action, Sign>> = {
  added: '+',
  joined: '+',
  removed: '-',
  left: '-',
  changed: '~',
  renamed: '~',
  moved: '~',
};

/** `cells` follow the value in the first row. */
export function valueRows(change: ShownChange, title: string, cells: Cells): Entry {
  const { action, old, new: current, isHidden, parts, reorders } = change;
  const whole = shorten(valueText(current ?? old), maxValueLength);
  if ((action !== 'changed' && !reorders) || old === undefined || current === undefined)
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
