/**
 * Collects the calls of the new side that have a *fault*, such as an undefined variable or a missing template. A call
 * is one use of a module on one host. `diff/failures/` later decides whether each fault is new, so this file also finds
 * the old version of the task.
 *
 * For that, the two sides of a playbook are lined up in *rows*, as in a diff of texts. Each side of a row holds a
 * `Stop`, whose `step` is a task or the start of a play, role or file. An edited task has two rows, each with one empty
 * side:
 *
 *     row   old                  new
 *     0     command: sync        command: sync
 *     1     command: start 80    -
 *     2     -                    command: start 81
 */
import type { Stop } from '../../../analysis/catalog/stops.js';
import { getsTo, otherHost, type Step } from '../../../analysis/traces/steps.js';
import { writtenName } from '../../../analysis/catalog/picked-handlers.js';
import { oncePerObject } from '../../../base/data/memo.js';
import type { CallPair } from './call-comparer.js';
import type { Difference } from '../differences.js';
import type { PlaybookComparison } from '../playbook-comparison.js';
import { isIdleHandler } from './idle-handlers.js';
import { itemAt } from '../../../base/data/arrays.js';
import { isOnBothSides, latestOf } from '../../inventory/pair-lists.js';
import { splitBy } from '../../model/lists.js';

/** Adds the new call of a pair to `result.faulty` if it has a fault that the change may have caused. */
export function noteFaultyCall(
  playbook: PlaybookComparison,
  pair: CallPair,
  difference: Difference,
): void {
  const { host, calls, causes } = difference;
  const { call, row } = latestOf(pair);
  const { old } = calls;
  const fault = calls.new?.fault;
  // A missing role or file is left to `load-failures.ts`. `otherHost` is made up, so its faults cannot fail a review.
  if (fault === undefined || fault.kind === 'missing part' || host === otherHost) return;
  // `isSame` ignores faults, and a call whose `when` or loop fails can look like one that works. So the faults are
  // compared too. The `code` of a fault is the text of the condition, loop or keyword that fails, if there is one.
  const isNewJinjaError = old?.fault === undefined && fault.kind === 'expression';
  const isSameFault = !isNewJinjaError && old?.fault?.code === fault.code;
  if (isSameFault && playbook.comparer.isSame(calls)) return;
  // An idle handler is one that nothing notifies on this host.
  if (isIdleHandler(playbook, host, pair)) return;
  // If a side cannot read a file with variables that the call reads, the fault may only come from lacking them.
  if (playbook.hiddenFiles.findFile(causes) !== undefined) return;
  playbook.result.faulty.push({
    host,
    call,
    fault,
    old,
    difference,
    findOldStep: () => findOldStep(playbook, host, pair),
    findOldStop: () => playbook.rows[row]?.old ?? indexEditedStops(playbook).get(row),
    oldCalls: playbook.oldCalls,
  });
}

/**
 * Maps the new row of each edited task to the stop of its old version. In the example above, row 2 gives `start 80`.
 * The versions are matched by their names first, and the result is then corrected by their calls.
 */
const indexEditedStops = oncePerObject(({ rows, displaced }: PlaybookComparison) => {
  const byName = splitBy(rows.keys(), (index) => {
    const row = itemAt(rows, index);
    const { step } = latestOf(row);
    const name = !isOnBothSides(row) && step.task && writtenName(step);
    return name ? `${step.use?.role.name ?? ''} : ${name}` : undefined;
  });
  // If exactly two one-sided rows have the same role and name, they are taken for two versions of one task. Either may
  // be the new one, so each gets the old side of the other.
  const stops = new Map<number, Stop | undefined>();
  for (const [first, second, third] of byName)
    if (second !== undefined && third === undefined)
      stops.set(first, rows[second]?.old).set(second, rows[first]?.old);
  // `displaced` has the old and new calls that were paired across different rows, on any host. Such a pair is better
  // evidence than a name.
  for (const pair of displaced) stops.set(pair.new.row, rows[pair.old.row]?.old);
  return stops;
});

/**
 * Finds a step of the old side at which to look up the variables that a new call would have had there. That is the same
 * task if the host got to it, or else the nearest earlier start of its role or play. Other roles and plays have other
 * variables.
 */
export function findOldStep(
  { rows, catalogs }: PlaybookComparison,
  host: string,
  pair: CallPair,
): Step | undefined {
  if (pair.old) return pair.old.call.step;
  if (!pair.new || !catalogs.old.hasHost(host)) return undefined;
  const { row } = pair.new;
  const newStep = rows[row]?.new?.step;
  for (let index = row; index >= 0; index--) {
    const { old, new: newStop } = itemAt(rows, index);
    // A `run` is one run of a play, so the search ends where the rows of the previous play begin.
    if (newStop && newStop.step.run !== newStep?.run) break;
    if (old === undefined || getsTo(old.step, host) === 'no') continue;
    const { kind, use } = old.step;
    const startsSameRole = kind === 'role' && use?.role.name === newStep?.use?.role.name;
    if (index === row || kind === 'play' || startsSameRole) return old.step;
  }
  return undefined;
}
