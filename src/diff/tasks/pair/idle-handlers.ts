/**
 * Keeps a handler out of the review for the hosts that never run it. For example, a changed `service_name` changes the
 * handler `restart web` on all hosts of the play, but only some of them run a task that notifies it. On the other
 * hosts, the handler is *idle*.
 *
 * A *call* is one use of a module on one host, and its `step` is its task or handler at one place in a play.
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
 * Decides what becomes of the difference of an idle handler. It is kept if the handler is edited, and a run can switch
 * on a task that notifies it by setting a variable, as with `-e`. `switches` are those variables. Otherwise it is
 * dropped, and only noted in `idleHandlers`.
 */
export function keepIfSwitched(
  { result, catalogs, stops }: PlaybookComparison,
  difference: Difference,
): Difference | [] {
  const { host, calls } = difference;
  const step = calls.new?.step;
  const switches =
    step && result.isEdited(step, 'new')
      ? listSwitchesOfHandler(catalogs.new, step, groupByPlay(stops.new).get(step.run) ?? [], host)
      : [];
  if (switches.length > 0) return { ...difference, switches };
  for (const call of listPresent(calls))
    memo(result.idleHandlers, call.step, () => new Set()).add(host);
  return [];
}

/**
 * Whether the old and the new call of a pair belong to a handler that is idle on this host. A handler also counts as
 * idle if the host gets to it on only one side, since the tasks that notify it show that already.
 */
export function isIdleHandler(
  { rows, stops, catalogs }: PlaybookComparison,
  host: string,
  pair: CallPair,
): boolean {
  const { call, row } = latestOf(pair);
  if (!call.step.isHandler) return false;
  // The handler must be idle on each side that calls it.
  return sideKeys.every((key) => {
    const step = pair[key]?.call.step;
    if (step === undefined) return true;
    // The same handler on the other side. `rows` lines up the tasks and handlers of both sides.
    const counterpart = rows[row]?.[otherOf(key)]?.step;
    if (
      counterpart &&
      (!catalogs[otherOf(key)].hasHost(host) || getsTo(counterpart, host) === 'no')
    )
      return true;
    return !mayBeNotified(step, groupByPlay(stops[key]).get(step.run) ?? [], host);
  });
}

/** Groups the *stops* of a playbook, which are its tasks and other places that may call something, by their play. */
const groupByPlay = oncePerObject((stops: readonly Stop[]) =>
  groupedBy(stops, ({ step }) => step.run),
);
