/**
 * Collects the calls of the new side that have a *fault*, such as an undefined variable or a missing template.
 * `diff/failures/` later decides whether each is new, and needs the old version of its task for that. A *row* is one
 * place in the two lined-up sides of a playbook, and an edited task has another row on each side.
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

/**
 * Adds the new call of a pair to `faulty`, unless the change leaves the call and its fault as they are. A handler that
 * nothing notifies does not count, nor does a call that reads a variable of an unreadable file.
 */
export function noteFaultyCall(
  playbook: PlaybookComparison,
  pair: CallPair,
  difference: Difference,
): void {
  const { host, calls, causes } = difference;
  const { call, row } = latestOf(pair);
  const { old } = calls;
  const fault = calls.new?.fault;
  // A missing role or file is left to `load-failures.ts`, and a made-up host stops no gate.
  if (fault === undefined || fault.kind === 'missing part' || host === otherHost) return;
  // A call whose `when`, loop or entry of `hostvars` fails can look like one that works.
  const mayBeOld =
    (old?.fault !== undefined || fault.kind !== 'expression') && old?.fault?.code === fault.code;
  if (mayBeOld && playbook.comparer.isSame(calls)) return;
  if (isIdleHandler(playbook, host, pair) || playbook.hiddenFiles.findFile(causes) !== undefined)
    return;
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
 * Maps the new row of each edited task to its old version. That is where the calls of any host have found their
 * counterparts. If no host runs both versions, it is the only other edited task with the same role and name.
 */
const indexEditedStops = oncePerObject(({ rows, displaced }: PlaybookComparison) => {
  const byName = splitBy(rows.keys(), (index) => {
    const row = itemAt(rows, index);
    const { step } = latestOf(row);
    const name = !isOnBothSides(row) && step.task && writtenName(step);
    return name ? `${step.use?.role.name ?? ''} : ${name}` : undefined;
  });
  const stops = new Map<number, Stop | undefined>();
  for (const [first, second, third] of byName)
    if (second !== undefined && third === undefined)
      stops.set(first, rows[second]?.old).set(second, rows[first]?.old);
  for (const pair of displaced) stops.set(pair.new.row, rows[pair.old.row]?.old);
  return stops;
});

/**
 * Finds the old step whose variables stand for those of a new call. That is the same task if the host got to it, or
 * else the start of its role or play. Other roles and plays have other variables.
 */
export function findOldStep(
  { rows, catalogs }: PlaybookComparison,
  host: string,
  pair: CallPair,
): Step | undefined {
  if (pair.old || !pair.new || !catalogs.old.hasHost(host)) return pair.old?.call.step;
  const { row } = pair.new;
  const current = rows[row]?.new?.step;
  for (let index = row; index >= 0; index--) {
    const { old, new: earlier } = itemAt(rows, index);
    if (earlier && earlier.step.run !== current?.run) break;
    if (old === undefined || getsTo(old.step, host) === 'no') continue;
    const { kind, use } = old.step;
    const startsSameRole = kind === 'role' && use?.role.name === current?.use?.role.name;
    if (index === row || kind === 'play' || startsSameRole) return old.step;
  }
  return undefined;
}
