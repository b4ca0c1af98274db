/**
 * Compares the edited tasks that a host skips and that a run can switch on, by the calls that they would make. In
 * `when: reset_cache | default(false)`, `reset_cache` is such a *switch* if nothing in the project sets it. Skipped
 * tasks that only read a changed variable are left to `skipped-readers.ts`.
 */
import type { Call } from '../../../analysis/catalog/model.js';
import { findSwitchedOff } from '../../../analysis/catalog/switched-off.js';
import { listChain } from '../../../analysis/traces/steps.js';
import { mapBoth, sideKeys, listPresent } from '../../model/both.js';
import type { SideKey } from '../../model/model.js';
import { pairCalls } from './pair-calls.js';
import { type CallComparer, type CallPair, type PlacedCall, callsOfPair } from './call-comparer.js';
import type { Difference } from '../differences.js';
import { type PlaybookComparison, toDifference } from '../playbook-comparison.js';
import { areHostsKnown } from '../../plays/play-side.js';
import { isOnBothSides, listUnpaired, latestOf } from '../../inventory/pair-lists.js';

/**
 * `indexes` are the rows of the playbook that the change reaches on the host, and `pairs` the calls that differ in
 * them.
 */
export function compareSwitchedCalls(
  playbook: PlaybookComparison,
  host: string,
  indexes: readonly number[],
  pairs: readonly CallPair[],
): readonly Difference[] {
  const { catalogs, rows, comparer, result, mayEvaluate } = playbook;
  // Without known hosts, any skipped task may run, which `skipped-tasks.ts` reports.
  if (!areHostsKnown(catalogs.new.plays)) return [];
  const switches = new Map<Call, readonly string[]>();
  const switched = mapBoth(catalogs, (catalog, key) =>
    indexes.flatMap((row): readonly PlacedCall[] => {
      const stop = rows[row]?.[key];
      // `touched` has the steps that are edited, or that a changed file reaches.
      if (stop?.kind !== 'step' || stop.step.isHandler || !result.touched.has(stop.step)) return [];
      if (!mayEvaluate(stop.step, host)) return [];
      const { names = [], calls = [] } = findSwitchedOff(catalog, stop.step, host) ?? {};
      for (const call of calls) switches.set(call, names);
      return calls.map((call) => ({ call, row }));
    }),
  );
  const [first] = switches.keys();
  // If the limit on the work was reached meanwhile, a call may only seem to lack its counterpart, so nothing is
  // reported.
  if (first === undefined || !mayEvaluate(first.step, host)) return [];
  // A task that gains or loses its switch is already listed as one that stops or starts running. Its real call is added
  // here so that it takes the switched call as its partner. That call has no switches, so the pair is dropped below.
  const all = mapBoth(switched, (calls, key) => [...calls, ...listUnpaired(pairs, key)]);
  return pairCalls(comparer, all).flatMap((pair) => {
    const names = listPresent(pair).map(({ call }) => switches.get(call));
    return names.includes(undefined) || !isEdit(comparer, pair)
      ? []
      : { ...toDifference(playbook, host, pair), switches: names.at(-1) ?? [] };
  });
}

/**
 * Whether the calls differ through an edit of the task, of a block, entry or include around it, or of a file that it
 * uses.
 */
function isEdit({ isEdited, isSame }: CallComparer, pair: CallPair): boolean {
  if (!isOnBothSides(pair)) return isEdited(latestOf(pair).call.step, pair.new ? 'new' : 'old');
  const isWithinEdit = (key: SideKey): boolean => {
    const { step } = pair[key].call;
    return listChain(step)
      .flatMap(({ node, scope }) => [node, ...scope.keywords])
      .some((node) => node !== step.play.node && isEdited({ ...step, node }, key));
  };
  // If both calls are in one row, their task has the same text, and only a changed file has brought it here.
  return (
    !isSame(callsOfPair(pair)) && (pair.old.row === pair.new.row || sideKeys.some(isWithinEdit))
  );
}
