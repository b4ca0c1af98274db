/** The handlers whose calls differ on a host that does not run them. */
import { mayBeNotified, type Stop } from '../../../analysis/catalog/stops.js';
import { listSwitchesOfHandler } from '../../../analysis/catalog/switched-off.js';
import { getsTo } from '../../../analysis/traces/steps.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { memo, oncePerObject } from '../../../base/data/memo.js';
import { otherOf, sideKeys } from '../../model/both.js';
import type { Row } from '../reach/align-stops.js';
import type { CallPair } from './call-comparer.js';
import type { CatalogDiff, Difference } from '../differences.js';
import type { PlaybookPair } from '../reach/pair-playbooks.js';

/** The comparison of one playbook. */
interface Job extends PlaybookPair {
  readonly result: CatalogDiff;
  readonly rows: readonly Row[];
}

/** An idle handler counts if it is edited, and a run can switch on a task that notifies it. Others are only noted. */
export function keepIfSwitched(
  { result, catalogs, stops }: Job,
  difference: Difference,
): Difference | [] {
  const { host, calls } = difference;
  const step = calls.new?.step;
  const switches =
    step && result.isEdited(step, 'new')
      ? listSwitchesOfHandler(catalogs.new, step, groupByRun(stops.new).get(step.run) ?? [], host)
      : [];
  if (switches.length > 0) return { ...difference, switches };
  for (const call of [calls.old, calls.new])
    if (call) memo(result.idleHandlers, call.step, () => new Set()).add(host);
  return [];
}

/**
 * Whether a pair is a handler whose difference is not reported. That is so if nothing notifies it on this host, or if
 * the host gets to it on only one side, which the tasks that notify it show already.
 */
export function isIdleHandler(
  { rows, stops, catalogs }: Job,
  host: string,
  pair: CallPair,
): boolean {
  const { call, row } = pair.new ?? pair.old ?? {};
  if (call?.step.isHandler !== true) return false;
  return sideKeys.every((key) => {
    const step = pair[key]?.call.step;
    const other = rows[row ?? -1]?.[otherOf(key)]?.step;
    if (
      step === undefined ||
      (other && (!catalogs[otherOf(key)].hasHost(host) || getsTo(other, host) === 'no'))
    )
      return true;
    return !mayBeNotified(step, groupByRun(stops[key]).get(step.run) ?? [], host);
  });
}

const groupByRun = oncePerObject((stops: readonly Stop[]) =>
  groupedBy(stops, ({ step }) => step.run),
);
