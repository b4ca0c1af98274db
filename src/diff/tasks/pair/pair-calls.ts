/**
 * Pairs the calls that one host makes in a playbook on the old and the new side, and finds those that have moved. A
 * *call* is one use of a module, with the arguments evaluated.
 *
 * The two sides of the playbook are already lined up as in a side-by-side diff, and each call has the `row` of its
 * task. An edited task has another row on each side, so its calls are paired by what they keep. If `copy: {dest: /a,
 * mode: "600"}` gets another mode, the two calls are paired by their module and their `dest`.
 */
import type { Call } from '../../../analysis/catalog/model.js';
import { textOfArgument } from '../../../analysis/host-files/arguments.js';
import { keyOfValue } from '../../../analysis/playbooks/nodes.js';
import { longestIncreasingSubsequence } from '../../../base/data/increasing.js';
import { formatLocation } from '../../../base/source/position.js';
import { mapBoth, otherOf, type Both } from '../../model/both.js';
import type { SideKey } from '../../model/model.js';
import { pairBy } from '../../plays/pair-plays.js';
import { writtenName } from '../../../analysis/catalog/picked-handlers.js';
import { moduleOf, subjectOf, digestArgument, hasNeverTag } from '../../files/call-parts.js';
import { patternOf } from '../../../analysis/playbooks/model.js';

import { verdictOf, type Verdict } from '../../../analysis/playbooks/value.js';
import type { CallComparer, CallPair, PlacedCall } from './call-comparer.js';
import { isInLoop, pairItems } from './pair-items.js';
import { isOnBothSides } from '../../inventory/pair-lists.js';

/**
 * Pairs the old calls with the new ones, by the keys below in turn, from the strictest to the loosest. Calls of tasks
 * that the change has not edited are paired only if they are equal, or come from the same task.
 */
export function pairCalls(
  comparer: CallComparer,
  calls: Both<readonly PlacedCall[]>,
): readonly CallPair[] {
  const { digests, digestOf, isEdited } = comparer;
  /** The subject is what a call is about, such as its `dest` or its command. */
  const keyOfSubject = (call: Call): string | undefined => {
    const subject = subjectOf(call);
    return subject && digestArgument(digests, subject);
  };
  const nameOf = ({ step, name }: Call): string =>
    step.task ? writtenName(step) : (textOfArgument(name) ?? '');
  const namesBySide = mapBoth(calls, (list) => new Set(list.map(({ call }) => nameOf(call))));
  // `pairBy` tries one key after the other, and pairs the calls for which it gives equal texts. A key keeps a call out
  // of its round by returning the name of the call's side, `old` or `new`, which no call of the other side has.

  /**
   * Makes a key for the calls of edited tasks from the parts that must stay the same. A part that is undefined keeps
   * the call out of the round.
   */
  const byKeptParts =
    (listParts: (call: Call) => readonly (string | undefined)[]) =>
    ({ call }: PlacedCall, side: SideKey): string => {
      const { step } = call;
      const parts = [
        ...listParts(call),
        step.isHandler,
        // If the other side has a loop task's name too, the name must match. An item that moves between two loops is
        // then removed from one task and added to another.
        isInLoop(step) && namesBySide[otherOf(side)].has(nameOf(call)) ? nameOf(call) : '',
        // An unedited task adds its whole text, so that it is paired only with a task of the same text.
        step.task === undefined || isEdited(step, side) ? '' : keyOfValue(step.node),
      ];
      return parts.includes(undefined) ? side : parts.join('\n');
    };
  // The same text of the task, wherever it stands.
  const byTextOfTask = ({ call }: PlacedCall, side: SideKey): string =>
    call.step.task
      ? [keyOfValue(call.step.node), moduleOf(call), keyOfSubject(call)].join(' ')
      : side;
  const pairs = pairBy(calls, [
    // A digest is equal for equal calls. So this pairs the equal calls in one row.
    ({ call, row }) => `${row} ${digestOf(call)}`,
    // The start of a play is a call too. Most have equal digests, so they are paired by their names first.
    ({ call }, side) =>
      call.module === 'play' && nameOf(call)
        ? `play ${nameOf(call)} ${patternOf(call.step.play)}`
        : side,
    // Assertions are paired by name too: two that differ only in the variables that they check have equal digests.
    ({ call }, side) =>
      call.module === 'assert' && nameOf(call)
        ? [call.role, nameOf(call), keyOfSubject(call)].join(' ')
        : side,
    // Equal calls in any row.
    ({ call }) => digestOf(call),
    // Unequal calls in one row, as of a task that reads a changed variable.
    ({ call, row }) => [row, moduleOf(call), nameOf(call), keyOfSubject(call)].join(' '),
    // A play can enter one role both with and without the tag `never`, so calls that agree in that are paired first.
    (placed, side) => `${byTextOfTask(placed, side)} ${hasNeverTag(placed.call)}`,
    byTextOfTask,
    // Edited tasks that keep their module and subject, first with their name and then without.
    byKeptParts((call) => [moduleOf(call), nameOf(call), keyOfSubject(call)]),
    byKeptParts((call) => [moduleOf(call), keyOfSubject(call)]),
    // A task with a name is paired by its role and that name, even if its module has changed. Any other call must keep
    // its module. So must a call with a `gap`, which stands for an unread role or file that `moduleOf` names.
    byKeptParts((call) => [
      call.role ?? '',
      nameOf(call),
      call.step.task && !call.gap && nameOf(call) ? '' : moduleOf(call),
    ]),
    // The last resort is the same module at the same place of the same file.
    byKeptParts((call) => [
      moduleOf(call),
      call.step.task || call.module === 'play' ? formatLocation(call.span) : undefined,
    ]),
  ]);
  // The keys have found which tasks are the same. `pairItems` corrects which items of their loops belong together.
  return pairItems(comparer, calls, pairs);
}

/**
 * Returns a function that says whether the call of a pair has moved. A move is certain only if neither that call nor
 * the call that it passes has a condition that only a run decides. `old` has the old calls in their order, and
 * `listUnchanged` gives the calls of a row that is the same on both sides.
 */
export function findMoves(
  { digestOf }: CallComparer,
  old: readonly PlacedCall[],
  pairs: readonly CallPair[],
  listUnchanged: (row: number) => readonly Call[],
): (pair: CallPair) => Verdict {
  const oldIndexes = new Map(old.map((placed, index) => [placed, index]));
  /**
   * Finds the moved pairs among the candidates. A pair has moved if an unchanged call that `isRelevant` lies between
   * its old and its new row. Of the other pairs, the longest series that keeps its order stays, and the rest has moved.
   */
  const findMoved = (
    candidates: readonly Both<PlacedCall>[],
    isRelevant: (call: Call) => boolean,
  ): ReadonlySet<CallPair> => {
    const passesUnchanged = ({ old: from, new: to }: Both<PlacedCall>): boolean => {
      // Tasks and handlers have separate orders, and changing places with an equal call has no effect.
      const isPassed = (call: Call): boolean =>
        isRelevant(call) &&
        call.step.isHandler === to.call.step.isHandler &&
        digestOf(call) !== digestOf(to.call);
      for (let row = Math.min(from.row, to.row) + 1; row < Math.max(from.row, to.row); row++)
        if (listUnchanged(row).some(isPassed)) return true;
      return false;
    };
    const moved = new Set(candidates.filter(passesUnchanged));
    const rest = candidates.filter((pair) => !moved.has(pair));
    const inOrder = longestIncreasingSubsequence(rest.map((pair) => oldIndexes.get(pair.old) ?? 0));
    for (const [index, pair] of rest.entries()) if (!inOrder.has(index)) moved.add(pair);
    return moved;
  };
  // A `meta` task does not count, since passing `flush_handlers` matters only if a handler is notified.
  const alwaysRuns = (call: Call): boolean =>
    call.conditions.length === 0 && call.module !== 'meta';
  const paired = pairs.filter(isOnBothSides);
  // With `a` before `b` on the old side and after it on the new one, the first search finds the move if both always
  // run. If one has a `when` that only a run decides, only the second search does.
  const certain = findMoved(
    paired.filter((pair) => alwaysRuns(pair.old.call) && alwaysRuns(pair.new.call)),
    alwaysRuns,
  );
  const possible = findMoved(
    paired.filter((pair) => !certain.has(pair)),
    () => true,
  );
  return (pair) => (possible.has(pair) ? 'may' : verdictOf(certain.has(pair)));
}
