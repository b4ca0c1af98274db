/** The tasks of a play for a pipe. The first line of each has its name, its arguments and its whole place, so that `grep` works. */
import { maxOf } from '../../base/data/arrays.js';
import { shorten } from '../../base/text/shorten.js';
import { escapeControls } from '../../base/text/terminal.js';
import type { ListedTask } from './describe-entry.js';
import {
  describeUnknown,
  fitArgument,
  mayFail,
  shortModule,
  signs,
  type Row,
} from './task-rows.js';

/** A longer name does not move the other lines. */
const maxColumn = 48;
/** Arguments are cut to keep a line at this length, except those of a loop or of a task that fails. */
const lineLength = 240;
const minArgumentsLength = 24;

export function pipeLines(rows: readonly Row[]): readonly string[] {
  const lengths = rows.map(({ task }) => (task.status === 'unknown' ? 0 : labelOf(task).length));
  const column = Math.min(maxColumn, maxOf(lengths, 0));
  return rows
    .flatMap((row) => [
      firstLine(row, column),
      ...[row.condition, ...row.reasons, ...row.details].flatMap((text) =>
        text === '' ? [] : `      ${text}`,
      ),
    ])
    .map(escapeControls);
}

function labelOf({ role, name, module }: ListedTask): string {
  return [role ?? [], name ?? module ?? []].flat().join(' : ');
}

function firstLine(row: Row, column: number): string {
  const { task } = row;
  const place = task.task.replace(/:\d+$/, '');
  if (task.status === 'unknown') return `! ${describeUnknown(row)}  ${place}`;
  const module = task.name === null ? '' : `  ${shortModule(task)}`;
  const head = `${signs[task.status]} ${labelOf(task).padEnd(column)}${module}`;
  const room = Math.max(minArgumentsLength, lineLength - head.length - place.length - 4);
  return [head, describeArguments(row, room), place].filter(Boolean).join('  ');
}

/** Of a loop, first what tells its items apart, and then what they share. */
function describeArguments(row: Row, room: number): string {
  const { task, itemCount, shared, varying, more } = row;
  if (shared[0] === '⟦no_log⟧') return shared[0];
  const isCounted = itemCount > 3 || (itemCount > 1 && varying.length < itemCount);
  const count = isCounted ? `${itemCount} items: ` : '';
  if (task.status === 'skipped') return count.slice(0, -2);
  if (varying.length === 0)
    return shorten(count + shared.join(' '), mayFail(row) ? Infinity : room);
  const join = (list: readonly string[]): string =>
    list.map((text) => fitArgument(row, text)).join(' ');
  const items = [...varying.map(join), more].filter(Boolean).join(', ');
  return count + [items, join(shared)].filter(Boolean).join('; ');
}
