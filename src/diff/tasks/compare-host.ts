/**
 * Finds what one host does differently in one playbook. It compares *calls*: a call is one use of a module with its
 * evaluated arguments, so a task with a loop makes several.
 *
 * The two sides of the playbook come lined up in *rows*. An unedited task has one row for both sides, and an edited
 * task has one row on each side:
 *
 *     row 0    old: apt name={{ pkg }}    new: apt name={{ pkg }}    the calls differ if `pkg` has changed
 *     row 1    old: copy mode=0644
 *     row 2                               new: copy mode=0600
 *
 * The calls that differ are paired, also across rows, such as 1 and 2. Each pair that differs, has moved or may differ
 * gives a `Difference`.
 */
import { type Both, mapBoth, sideKeys } from '../model/both.js';
import type { Call } from '../../analysis/catalog/model.js';
import type { CallComparer, CallPair, PlacedCall } from './pair/call-comparer.js';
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
  const { equal, unequal, changedRows } = splitByEquality(comparer, byRow);
  // The newest Ansible refuses a `when` that is no boolean. If both sides have such a condition, `withoutIdleRefusals`
  // drops the calls that an older Ansible would skip.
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
  // Each pair is of one of three kinds: equal and in its place, an idle handler, or a real difference.
  const differences = [...pairs, ...equal].flatMap((pair): Difference | [] => {
    const difference = { ...toDifference(playbook, host, pair), hasMoved: judgeMove(pair) };
    // The `causes` are the changed variables and files that reach the rows of the pair on this host.
    const { calls, causes } = difference;
    // A new call that may fail is noted for the search for failures.
    noteFaultyCall(playbook, pair, difference);
    // Equal calls are reported only if they have `suspects`: changed variables or files that an unevaluated part of the
    // call, such as an encrypted template, may read.
    if (isOnBothSides(calls) && difference.hasMoved === 'no' && comparer.isSame(calls)) {
      // Equal calls in two rows come from a task that is only written differently.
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
      // A file that one side cannot read may be the only reason for the difference.
      hiddenBy: playbook.hiddenFiles.findFile(causes),
      findOldStep: () => findOldStep(playbook, host, pair),
      // For a call that only one side makes, this adds the reason, for example that its whole role is added.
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

type EvaluatedRow = readonly [row: number, calls: Both<readonly Call[]>];

interface SplitCalls {
  /** The calls of the rows that have the same ones on both sides, paired in order. */
  readonly equal: readonly CallPair[];
  /** The calls of all other rows, which are yet to be paired. */
  readonly unequal: Both<readonly PlacedCall[]>;
  /** The indexes of those other rows. */
  readonly changedRows: ReadonlySet<number>;
}

function splitByEquality(comparer: CallComparer, byRow: readonly EvaluatedRow[]): SplitCalls {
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
  return { equal, unequal, changedRows };
}

/**
 * Gives the calls of each row, until the limit on the work is reached. The rows that only one side has are evaluated
 * first. If the limit cuts these short, the result is empty, since a call may have moved from one such row to another.
 */
function evaluateRows(
  playbook: PlaybookComparison,
  host: string,
  wanted: readonly number[],
): readonly EvaluatedRow[] {
  const isShared = (row: number): boolean => isOnBothSides(itemAt(playbook.rows, row));
  const unshared = wanted.filter((row) => !isShared(row));
  const evaluated: EvaluatedRow[] = [];
  for (const row of [...unshared, ...wanted.filter(isShared)]) {
    if (!playbook.mayEvaluate(latestOf(itemAt(playbook.rows, row)).step, host)) break;
    evaluated.push([row, listCallsInRow(playbook, row, host)]);
  }
  return evaluated.length < unshared.length
    ? []
    : evaluated.sort(([left], [right]) => left - right);
}

/**
 * Evaluates both sides of a row for a host, and counts that work. A renamed host has its former name on the old side.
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
    // `result.reached` keeps the calls of each task that the change may reach. A `gap` is a role or file that was not
    // read. A call that `isIdle` only stands for a failure of a task that would be skipped.
    if (stop && stop.kind !== 'gap' && causesAt(playbook, row, host) !== noCauses)
      memo(result.reached[key], stop.step, () => new Map()).set(
        host,
        calls.filter(({ isIdle }) => !isIdle),
      );
    return calls;
  });
}
