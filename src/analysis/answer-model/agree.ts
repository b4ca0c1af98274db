/**
 * Compares the values that several plays or tasks see for a variable, and says whether they agree on one. `80` in one
 * play agrees with `"{{ http_port }}"` in another if that gives 80. All commands use this comparison.
 */
import { isRedacted } from '../../base/secrecy/secrecy.js';
import type { Node } from '../../formats/yaml/node.js';
import { identical } from '../../inventory/resolve/unify.js';
import { withoutUnsafeMarks, type EvaluatedValue } from '../templates/evaluate-value.js';

/**
 * What one play or task sees: the value as it is `written`, and the `result` of its templates if they were evaluated.
 * With neither, the variable is not set.
 */
export interface Comparable {
  readonly written?: Node | undefined;
  readonly result?: EvaluatedValue | undefined;
}

export interface Disagreement<T> {
  /** One for each value. */
  readonly disputed: readonly [T, T, ...T[]];
}

/**
 * Returns the one answer that stands for all, or else the different answers. Undefined if there are no answers.
 *
 * A play that lacks the variable, or a variable that its template needs, cannot use the value. It does not count as
 * long as another play can. Of equal answers, the first with the most notes that a run may differ stands for the
 * others.
 */
export function agree<T extends Comparable>(
  answers: readonly T[],
): T | Disagreement<T> | undefined {
  const [first, second, ...others] = listDistinct(answers);
  return first && second ? { disputed: [first, second, ...others] } : first;
}

export function isDisagreement<T extends Comparable>(
  outcome: T | Disagreement<T> | undefined,
): outcome is Disagreement<T> {
  return outcome !== undefined && 'disputed' in outcome;
}

/** Like `agree`, as a list: it has several items if the plays disagree. */
export function listDistinct<T extends Comparable>(answers: readonly T[]): readonly T[] {
  const withVariable = answers.filter(({ written, result }) => written ?? result);
  const usable = withVariable.filter(
    ({ result }) => !result?.obstacles.some(({ kind }) => kind === 'undefined'),
  );
  // If no play can use the value, one answer stands for all, preferably one that has the variable.
  const counted =
    usable.length > 0 ? usable : (withVariable.length > 0 ? withVariable : answers).slice(0, 1);
  return groupByValue(counted).map((alike) =>
    alike.reduce((best, answer) => (countCaveats(answer) > countCaveats(best) ? answer : best)),
  );
}

/** Sorts all answers by their value, also those that would not count. */
export function groupByValue<T extends Comparable>(
  answers: readonly T[],
): readonly (readonly [T, ...T[]])[] {
  const groups: [T, ...T[]][] = [];
  for (const answer of answers) {
    const group = groups.find(([first]) => haveSameValue(first, answer));
    if (group === undefined) groups.push([answer]);
    else group.push(answer);
  }
  return groups;
}

/**
 * A template and a literal are the same if one gives the other. Two results that are hidden as secrets are the same only
 * if they are written alike.
 */
export function haveSameValue(left: Comparable, right: Comparable): boolean {
  const isWrittenAlike = isSame(left.written, right.written);
  const resultCount = [left, right].filter(({ result }) => result).length;
  // Without any result, the written values decide. The same text also agrees if only one side has evaluated it.
  if (resultCount === 0 || (resultCount === 1 && isWrittenAlike)) return isWrittenAlike;
  // Otherwise the values must be equal. Two values that are missing or hidden (`isRedacted`) look equal whatever they
  // are, so these must be written alike too.
  const value = valueOf(left);
  return (
    isSame(value, valueOf(right)) && (isWrittenAlike || (value !== undefined && !isRedacted(value)))
  );
}

function valueOf({ written, result }: Comparable): Node | undefined {
  const value = result ? result.value : written;
  return value && withoutUnsafeMarks(value);
}

function isSame(left: Node | undefined, right: Node | undefined): boolean {
  return left === undefined || right === undefined ? left === right : identical(left, right);
}

/** How many notes say that the result may be different in a run. */
function countCaveats({ result }: Comparable): number {
  return result?.notes.filter(({ kind }) => kind !== 'assumption').length ?? 0;
}
