/**
 * Compares the edited tasks that only a run can switch on, by the calls that they would make. An example is
 * `when: reset_cache | default(false)`, if nothing in the project sets that name. Those that only read a changed variable
 * are left to `skipped-readers.ts`.
 */
import type { Catalog } from '../../../analysis/catalog/catalog.js';
import type { Call } from '../../../analysis/catalog/model.js';
import { findSwitchedOff } from '../../../analysis/catalog/switched-off.js';
import { listChain } from '../../../analysis/traces/steps.js';
import { mapBoth, sideKeys, type Both } from '../../model/both.js';
import type { SideKey } from '../../model/model.js';
import type { Row } from '../reach/align-stops.js';
import type { CatalogDiff, MayEvaluate } from '../differences.js';
import { pairCalls } from './pair-calls.js';
import type { CallComparer, CallPair, PlacedCall } from './call-comparer.js';

interface Request {
  readonly catalogs: Both<Catalog>;
  readonly rows: readonly Row[];
  readonly comparer: CallComparer;
  readonly mayEvaluate: MayEvaluate;
  readonly result: Pick<CatalogDiff, 'touched'>;
}

interface SwitchedPair extends CallPair {
  /** The names that nothing in the project sets. */
  readonly switches: readonly string[];
}

/** `indexes` are the rows that the change reaches on the host, and `pairs` the calls that differ in them. */
export function pairSwitchedCalls(
  { catalogs, rows, comparer, result, mayEvaluate }: Request,
  host: string,
  indexes: readonly number[],
  pairs: readonly CallPair[],
): readonly SwitchedPair[] {
  const switches = new Map<Call, readonly string[]>();
  const switched = mapBoth(catalogs, (catalog, key) =>
    indexes.flatMap((row): readonly PlacedCall[] => {
      const stop = rows[row]?.[key];
      if (stop?.kind !== 'step' || stop.step.isHandler || !result.touched.has(stop.step)) return [];
      if (!mayEvaluate(stop.step, host)) return [];
      const { names = [], calls = [] } = findSwitchedOff(catalog, stop.step, host) ?? {};
      for (const call of calls) switches.set(call, names);
      return calls.map((call) => ({ call, row }));
    }),
  );
  const [first] = switches.keys();
  // Beyond the limit on the work, a call may lack its counterpart.
  if (first === undefined || !mayEvaluate(first.step, host)) return [];
  // A task that gains or loses its switch is already listed as one that stops or starts running.
  const all = mapBoth(switched, (calls, key) => [
    ...calls,
    ...pairs.flatMap((pair) => (pair.old && pair.new ? [] : (pair[key] ?? []))),
  ]);
  return pairCalls(comparer, all).flatMap((pair) => {
    const calls = mapBoth(pair, (placed) => placed?.call);
    const names = [calls.old ?? [], calls.new ?? []].flat().map((call) => switches.get(call));
    return names.includes(undefined) || !isEdit(comparer, pair)
      ? []
      : { ...pair, switches: names.at(-1) ?? [] };
  });
}

/** Whether the calls differ through an edit of the task, of a block, entry or include around it, or of a file that it uses. */
function isEdit({ isEdited, isSame }: CallComparer, pair: CallPair): boolean {
  const { old, new: current } = pair;
  if (old === undefined || current === undefined)
    return sideKeys.some((key) => pair[key] && isEdited(pair[key].call.step, key));
  if (isSame({ old: old.call, new: current.call })) return false;
  const isWithinEdit = ({ step }: Call, key: SideKey): boolean =>
    listChain(step)
      .flatMap(({ node, scope }) => [node, ...scope.keywords])
      .some((node) => node !== step.play.node && isEdited({ ...step, node }, key));
  // A row that both sides have is touched only by a changed file.
  return (
    old.row === current.row || isWithinEdit(old.call, 'old') || isWithinEdit(current.call, 'new')
  );
}
