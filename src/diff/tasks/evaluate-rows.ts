/**
 * Evaluates the rows of one host, until the limit on the work is reached. A row pairs a step of the old side with the
 * same step of the new side, and may lack either.
 */
import type { Call } from '../../analysis/catalog/model.js';
import type { Step } from '../../analysis/traces/steps.js';
import { itemAt } from '../../base/data/arrays.js';
import type { Both } from '../model/both.js';
import type { Row } from './reach/align-stops.js';

/** Maps the index of each row that can be compared to its calls, in the order of the rows. */
export type CallsByRow = ReadonlyMap<number, Both<readonly Call[]>>;

interface RowRequest {
  readonly rows: readonly Row[];
  readonly mayEvaluate: (step: Step) => boolean;
  readonly listCalls: (row: number) => Both<readonly Call[]>;
}

/**
 * Evaluates the rows with the `wanted` indexes, starting with those that only one side has. If the limit cuts these
 * short, the result is empty, since a call may have moved from one such row to another.
 */
export function evaluateRows(
  wanted: readonly number[],
  { rows, mayEvaluate, listCalls }: RowRequest,
): CallsByRow {
  const isLone = (row: number): boolean => !rows[row]?.old || !rows[row].new;
  const lone = wanted.filter(isLone);
  const evaluated = new Map<number, Both<readonly Call[]>>();
  for (const row of [...lone, ...wanted.filter((index) => !isLone(index))]) {
    const { old, new: current } = itemAt(rows, row);
    const step = (current ?? old)?.step;
    if (step && !mayEvaluate(step)) break;
    evaluated.set(row, listCalls(row));
  }
  if (evaluated.size < lone.length) return new Map();
  return lone.length === 0
    ? evaluated
    : new Map([...evaluated].sort(([left], [right]) => left - right));
}
