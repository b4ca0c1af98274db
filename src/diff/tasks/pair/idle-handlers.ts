/**
 * Keeps the *idle* handlers out of the review: those whose calls differ on a host that never runs them. For example, a
 * changed `service_name` reaches the handler `restart web` on all hosts of the play, but only some of them run a task
 * that notifies it.
 */
import { mayBeNotified, type Stop } from '../../../analysis/catalog/stops.js';
import { listSwitchesOfHandler } from '../../../analysis/catalog/switched-off.js';
import { getsTo } from '../../../analysis/traces/steps.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { memo, oncePerObject } from '../../../base/data/memo.js';
import { otherOf, sideKeys, listPresent } from '../../model/both.js';
import type { CallPair } from './call-comparer.js';
import type { Difference } from '../differences.js';
import type { PlaybookComparison } from '../playbook-comparison.js';
import { latestOf } from '../../inventory/pair-lists.js';

/**
 * Keeps the difference of an idle handler if the handler is edited, and a run can switch on a task that notifies it, as
 * with `-e`. Any other is only noted in `idleHandlers`.
 */
export function keepIfSwitched(
  { result, catalogs, stops }: PlaybookComparison,
  difference: Difference,
): Difference | [] {
  const { host, calls } = difference;
  const step = calls.new?.step;
  const switches =
    step && result.isEdited(step, 'new')
      ? listSwitchesOfHandler(catalogs.new, step, groupByRun(stops.new).get(step.run) ?? [], host)
      : [];
  if (switches.length > 0) return { ...difference, switches };
  for (const call of listPresent(calls))
    memo(result.idleHandlers, call.step, () => new Set()).add(host);
  return [];
}

/**
 * Whether a pair is a handler whose difference is not reported. That is so if nothing notifies it on this host, or if
 * the host gets to it on only one side, which the tasks that notify it show already.
 */
export function isIdleHandler(
  { rows, stops, catalogs }: PlaybookComparison,
  host: string,
  pair: CallPair,
): boolean {
  const { call, row } = latestOf(pair);
  if (!call.step.isHandler) return false;
  // Each side that calls the handler must have one of the two reasons.
  return sideKeys.every((key) => {
    const step = pair[key]?.call.step;
    if (step === undefined) return true;
    // A row holds the same handler on both sides of the playbook.
    const counterpart = rows[row]?.[otherOf(key)]?.step;
    if (
      counterpart &&
      (!catalogs[otherOf(key)].hasHost(host) || getsTo(counterpart, host) === 'no')
    )
      return true;
    return !mayBeNotified(step, groupByRun(stops[key]).get(step.run) ?? [], host);
  });
}

/** The tasks and other places of a playbook, by their play. */
const groupByRun = oncePerObject((stops: readonly Stop[]) =>
  groupedBy(stops, ({ step }) => step.run),
);
