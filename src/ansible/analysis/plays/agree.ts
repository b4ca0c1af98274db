/**
 * One result for the tasks of several plays. A play does not count if it lacks a variable that the
 * template needs, while another has it: that play cannot use the value.
 */
import type { Task } from './with-tasks.js';
import type { Node } from '../../../formats/yaml/node.js';
import { identical } from '../../../inventory/resolve/unify.js';
import type { Obstacle } from '../../templates/template-inventory.js';
import type { ResultNote } from '../../templates/notes.js';
import { safeName } from '../../../inventory/model/safe-name.js';

interface Result {
  readonly value: Node | undefined;
  readonly obstacles: readonly Obstacle[];
  readonly notes?: readonly ResultNote[];
}

/** One of each result that counts: the first with the most doubts. If there are several, the plays disagree. */
export function listDistinct<T extends Result>(results: readonly T[]): readonly T[] {
  const usable = results.filter(
    ({ obstacles }) => !obstacles.some(({ kind }) => kind === 'undefined'),
  );
  const distinct: T[] = [];
  for (const result of usable.length > 0 ? usable : results.slice(0, 1)) {
    const index = distinct.findIndex((other) => isSame(other, result));
    if (index < 0) distinct.push(result);
    else if (countDoubts(result) > countDoubts(distinct[index])) distinct[index] = result;
  }
  return distinct;
}

function countDoubts(result: Result | undefined): number {
  return result?.notes?.filter(({ kind }) => kind !== 'assumption').length ?? 0;
}

function isSame({ value: left }: Result, { value: right }: Result): boolean {
  return left === undefined || right === undefined ? left === right : identical(left, right);
}

/** The tasks that have the variable of a path. */
export function listReaders(
  tasks: readonly Task[],
  [name = '']: readonly string[],
): readonly Task[] {
  const readers = tasks.filter(
    ({ scope }) => (scope.variables.get(name) ?? scope.variables.get(safeName(name))) !== undefined,
  );
  return readers.length > 0 ? readers : tasks.slice(0, 1);
}
