/**
 * Compares the calls that one host makes in one playbook. The two sides of the playbook are lined up in *rows*, mostly
 * one for each task, and an edited task has one row on each side. A *call* is one use of a module, so a loop makes
 * several in its row. The calls of all rows that differ are paired with each other, and each pair that differs, has
 * moved or may differ is a `Difference`.
 */
import { type Both, mapBoth, sideKeys } from '../model/both.js';
import type { Call } from '../../analysis/catalog/model.js';
import type { CallPair, PlacedCall } from './pair/call-comparer.js';
import type { Difference } from './differences.js';
import { type PlaybookComparison, causesAt, toDifference } from './playbook-comparison.js';
import { findMoves, pairCalls } from './pair/pair-calls.js';
import { findOldStep, noteFaultyCall } from './pair/faulty-calls.js';
import { findSuspects } from './pair/doubts.js';
import { isIdleHandler, keepIfSwitched } from './pair/idle-handlers.js';
import { itemAt, pushAll } from '../../base/data/arrays.js';
import { listCallsAt } from '../../analysis/catalog/stops.js';
import { memo } from '../../base/data/memo.js';
import { noCauses } from './reach/causes.js';
import { openLoneCalls } from './pair/lone-calls.js';
import { withoutIdleRefusals } from './pair/refusals.js';
import { compareSwitchedCalls } from './pair/switched-calls.js';
import { isOnBothSides, areSameLists, latestOf } from '../inventory/pair-lists.js';

/** `wanted` has the indexes of the rows to compare, in ascending order. */
export function compareHost(
  playbook: PlaybookComparison,
  host: string,
  wanted: readonly number[],
): readonly Difference[] {
  const { comparer, rows, result } = playbook;
  const byRow = evaluateRows(playbook, host, wanted);
  const isSameCall = (old: Call, current: Call): boolean => comparer.isSame({ old, new: current });
  const equal: CallPair[] = [];
  const unequal: Both<PlacedCall[]> = { old: [], new: [] };
  const changedRows = new Set<number>();
  for (const [row, inRow] of byRow) {
    const calls = mapBoth(inRow, (ofSide) => ofSide.map((call) => ({ call, row })));
    if (areSameLists(inRow.old, inRow.new, isSameCall))
      for (const [index, old] of calls.old.entries()) equal.push({ old, new: calls.new[index] });
    else {
      changedRows.add(row);
      for (const key of sideKeys) pushAll(unequal[key], calls[key]);
    }
  }
  // `withoutIdleRefusals` drops the calls that exist only because the newest Ansible refuses a false condition on both
  // sides.
  const pairs = withoutIdleRefusals(pairCalls(comparer, unequal));
  // Calls that are paired across two rows belong to an edited or moved task. `displaced` collects them for all hosts.
  for (const pair of pairs.filter(isOnBothSides))
    if (pair.old.row !== pair.new.row) playbook.displaced.push({ ...pair, host });
  // A call has moved if it passes another call. The callback gives the calls of each row that is the same on both
  // sides.
  const judgeMove = findMoves(comparer, unequal.old, pairs, (row) =>
    changedRows.has(row) || !isOnBothSides(itemAt(rows, row))
      ? []
      : listCallsInRow(playbook, row, host).new,
  );
  const explainLoneCall = openLoneCalls(playbook, host, pairs);
  const differences = [...pairs, ...equal].flatMap((pair): Difference | [] => {
    const difference = { ...toDifference(playbook, host, pair), hasMoved: judgeMove(pair) };
    const { calls, causes } = difference;
    noteFaultyCall(playbook, pair, difference);
    // Equal calls are reported only if they have *suspects*: changed variables or files that an unevaluated part may
    // read.
    if (isOnBothSides(calls) && difference.hasMoved === 'no' && comparer.isSame(calls)) {
      if (pair.old?.row !== pair.new?.row) result.rewritten.set(calls.new.step.node, calls);
      const suspects = findSuspects(playbook, calls, host, causes);
      return suspects.length === 0 || isIdleHandler(playbook, host, pair)
        ? []
        : { ...difference, suspects };
    }
    // A handler that nothing notifies on this host is reported only if a run can switch its notifier on, as with `-e`.
    if (isIdleHandler(playbook, host, pair)) return keepIfSwitched(playbook, difference);
    return {
      ...difference,
      hiddenBy: playbook.hiddenFiles.findFile(causes),
      findOldStep: () => findOldStep(playbook, host, pair),
      ...explainLoneCall(calls),
    };
  });
  return [
    ...differences,
    // The edited tasks that the host skips, and that a run can switch on.
    ...compareSwitchedCalls(
      playbook,
      host,
      byRow.map(([row]) => row),
      pairs,
    ),
  ];
}

/**
 * Gives the calls of each row, until the limit on the work is reached. The rows that only one side has are evaluated
 * first. If the limit cuts these short, the result is empty, since a call may have moved from one such row to another.
 */
function evaluateRows(
  playbook: PlaybookComparison,
  host: string,
  wanted: readonly number[],
): readonly (readonly [row: number, calls: Both<readonly Call[]>])[] {
  const isShared = (row: number): boolean => isOnBothSides(itemAt(playbook.rows, row));
  const unshared = wanted.filter((row) => !isShared(row));
  const evaluated: [number, Both<readonly Call[]>][] = [];
  for (const row of [...unshared, ...wanted.filter(isShared)]) {
    if (!playbook.mayEvaluate(latestOf(itemAt(playbook.rows, row)).step, host)) break;
    evaluated.push([row, listCallsInRow(playbook, row, host)]);
  }
  return evaluated.length < unshared.length
    ? []
    : evaluated.sort(([left], [right]) => left - right);
}

/**
 * Evaluates both sides of a row for a host. It counts that work, and notes the calls in `result.reached` if a cause
 * reaches the row. A renamed host has its former name on the old side.
 */
function listCallsInRow(
  playbook: PlaybookComparison,
  row: number,
  name: string,
): Both<readonly Call[]> {
  const { rows, edits, catalogs, result } = playbook;
  return mapBoth(itemAt(rows, row), (stop, key) => {
    const host = (key === 'old' ? edits.formerNames.get(name) : undefined) ?? name;
    const calls = stop ? listCallsAt(catalogs[key], stop, host) : [];
    for (const call of calls) result.work.count(call, host);
    if (calls.length === 0) result.work.countSkip();
    if (stop && stop.kind !== 'gap' && causesAt(playbook, row, host) !== noCauses)
      memo(result.reached[key], stop.step, () => new Map()).set(
        host,
        calls.filter(({ isIdle }) => !isIdle),
      );
    return calls;
  });
}
