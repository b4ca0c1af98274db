/**
 * Finds the changes in edited tasks that a host skips, but that a run can switch on:
 *
 *     - command: flush --all                    # edited
 *       when: reset_cache | default(false)      # nothing sets `reset_cache`, but `-e reset_cache=true` would
 *
 * `reset_cache` is a *switch*. Such tasks are compared by the calls of modules that they would make. Skipped tasks that
 * only read a changed variable are left to `skipped-readers.ts`.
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
 * The two sides of the playbook are lined up in `rows`, mostly one for each task. `reachedRows` are the indexes of
 * those that the change reaches on the host. `realPairs` are the differing calls that the host makes there without a
 * switch.
 */
export function compareSwitchedCalls(
  playbook: PlaybookComparison,
  host: string,
  reachedRows: readonly number[],
  realPairs: readonly CallPair[],
): readonly Difference[] {
  const { catalogs, rows, comparer, result, mayEvaluate } = playbook;
  // Without known hosts, any skipped task may run, which `skipped-tasks.ts` reports.
  if (!areHostsKnown(catalogs.new.plays)) return [];
  const switchesByCall = new Map<Call, readonly string[]>();
  const switchedCalls = mapBoth(catalogs, (catalog, key) =>
    reachedRows.flatMap((row): readonly PlacedCall[] => {
      const stop = rows[row]?.[key];
      // Only the tasks in `result.touched` count: those that are edited, or that a changed file reaches.
      if (stop?.kind !== 'step' || stop.step.isHandler || !result.touched.has(stop.step)) return [];
      if (!mayEvaluate(stop.step, host)) return [];
      const { names = [], calls = [] } = findSwitchedOff(catalog, stop.step, host) ?? {};
      for (const call of calls) switchesByCall.set(call, names);
      return calls.map((call) => ({ call, row }));
    }),
  );
  const [first] = switchesByCall.keys();
  // If the limit on the work was reached meanwhile, a call may only seem to lack its counterpart, so nothing is
  // reported.
  if (first === undefined || !mayEvaluate(first.step, host)) return [];
  // A task that gains or loses its switch is already listed as one that stops or starts running. Its real call is added
  // here so that it takes the switched call as its partner. That call has no switches, so the pair is dropped below.
  const candidates = mapBoth(switchedCalls, (calls, key) => [
    ...calls,
    ...listUnpaired(realPairs, key),
  ]);
  return pairCalls(comparer, candidates).flatMap((pair) => {
    const switchesOfSides = listPresent(pair).map(({ call }) => switchesByCall.get(call));
    return switchesOfSides.includes(undefined) || !isEdit(comparer, pair)
      ? []
      : { ...toDifference(playbook, host, pair), switches: switchesOfSides.at(-1) ?? [] };
  });
}

/**
 * Whether the calls differ through an edit of the task, of a block, entry or include around it, or of a file that it
 * uses.
 */
function isEdit({ isEdited, isSame }: CallComparer, pair: CallPair): boolean {
  if (!isOnBothSides(pair)) return isEdited(latestOf(pair).call.step, pair.new ? 'new' : 'old');
  // `listChain` gives the task and all that encloses it. An edit of the play itself does not count.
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
