/** Pairs the calls that one host makes in a playbook, and finds those that have moved. */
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

/**
 * Pairs the old calls with the new ones, by the keys below in turn, from the strictest to the loosest. Calls of tasks
 * that the change has not edited are paired only if they are equal, or come from the same task.
 */
export function pairCalls(
  comparer: CallComparer,
  calls: Both<readonly PlacedCall[]>,
): readonly CallPair[] {
  return pairItems(comparer, calls, pairByKeys(comparer, calls));
}

function pairByKeys(
  { digests, digestOf, isEdited }: CallComparer,
  calls: Both<readonly PlacedCall[]>,
): readonly CallPair[] {
  const keyOfSubject = (call: Call): string | undefined => {
    const subject = subjectOf(call);
    return subject && digestArgument(digests, subject);
  };
  const nameOf = ({ step, name }: Call): string =>
    step.task ? writtenName(step) : (textOfArgument(name) ?? '');
  const names = mapBoth(calls, (list) => new Set(list.map(({ call }) => nameOf(call))));
  const by =
    (list: (call: Call) => readonly (string | undefined)[]) =>
    ({ call }: PlacedCall, key: SideKey): string => {
      const { step } = call;
      const parts = [
        ...list(call),
        step.isHandler,
        // An item that moves between two loops leaves one task, and joins another.
        isInLoop(step) && names[otherOf(key)].has(nameOf(call)) ? nameOf(call) : '',
        step.task === undefined || isEdited(step, key) ? '' : keyOfValue(step.node),
      ];
      return parts.includes(undefined) ? key : parts.join('\n');
    };
  const byTask = ({ call }: PlacedCall, key: SideKey): string =>
    call.step.task
      ? `${keyOfValue(call.step.node)} ${moduleOf(call)} ${keyOfSubject(call) ?? ''}`
      : key;
  return pairBy(calls, [
    ({ call, row }) => `${row} ${digestOf(call)}`,
    // Most plays have the same keywords.
    ({ call }, key) =>
      call.module === 'play' && nameOf(call)
        ? `play ${nameOf(call)} ${patternOf(call.step.play)}`
        : key,
    // Two assertions may differ in nothing but their variables.
    ({ call }, key) =>
      call.module === 'assert' && nameOf(call)
        ? `${call.role ?? ''} ${nameOf(call)} ${keyOfSubject(call) ?? ''}`
        : key,
    ({ call }) => digestOf(call),
    ({ call, row }) => `${row} ${moduleOf(call)} ${nameOf(call)} ${keyOfSubject(call) ?? ''}`,
    // A play can enter one role both with and without the tag `never`.
    (placed, key) => `${byTask(placed, key)} ${hasNeverTag(placed.call)}`,
    byTask,
    by((call) => [moduleOf(call), nameOf(call), keyOfSubject(call)]),
    by((call) => [moduleOf(call), keyOfSubject(call)]),
    by((call) => [
      call.role ?? '',
      nameOf(call),
      call.step.task && !call.gap && nameOf(call) ? '' : moduleOf(call),
    ]),
    by((call) => [
      moduleOf(call),
      call.step.task || call.module === 'play' ? formatLocation(call.span) : undefined,
    ]),
  ]);
}

/** A call has certainly moved if it passes one without conditions. `listUnchanged` gives the calls of a row that is the same on both sides. */
export function findMoves(
  comparer: CallComparer,
  old: readonly PlacedCall[],
  pairs: readonly CallPair[],
  listUnchanged: (row: number) => readonly Call[],
): (pair: CallPair) => Verdict {
  // Passing `flush_handlers` matters only if a handler is notified.
  const runs = (call: Call | undefined): boolean =>
    call?.conditions.length === 0 && call.module !== 'meta';
  const certain = findMoved(
    comparer,
    old,
    pairs.filter((pair) => runs(pair.old?.call) && runs(pair.new?.call)),
    (row) => listUnchanged(row).filter(runs),
  );
  const possible = findMoved(
    comparer,
    old,
    pairs.filter((pair) => !certain.has(pair)),
    listUnchanged,
  );
  return (pair) => (possible.has(pair) ? 'may' : verdictOf(certain.has(pair)));
}

function findMoved(
  { digestOf }: CallComparer,
  old: readonly PlacedCall[],
  pairs: readonly CallPair[],
  listUnchanged: (row: number) => readonly Call[],
): ReadonlySet<CallPair> {
  const indexes = new Map(old.map((one, index) => [one, index]));
  const passesOther = (from: PlacedCall, to: PlacedCall): boolean => {
    const isOther = (call: Call): boolean =>
      call.step.isHandler === to.call.step.isHandler && digestOf(call) !== digestOf(to.call);
    for (let row = Math.min(from.row, to.row) + 1; row < Math.max(from.row, to.row); row++)
      if (listUnchanged(row).some(isOther)) return true;
    return false;
  };
  const moved = new Set(
    pairs.filter((pair) => pair.old && pair.new && passesOther(pair.old, pair.new)),
  );
  const rest = pairs.flatMap((pair) =>
    pair.old && pair.new && !moved.has(pair) ? { pair, index: indexes.get(pair.old) ?? 0 } : [],
  );
  const inOrder = longestIncreasingSubsequence(rest.map(({ index }) => index));
  for (const [at, { pair }] of rest.entries()) if (!inOrder.has(at)) moved.add(pair);
  return moved;
}
