/** Words how the conditions of a call change. */
import type { Step } from '../../../analysis/traces/steps.js';
import { mapBoth, otherOf, type Both } from '../../model/both.js';
import type { Publicity } from '../publicity.js';
import type { Call } from '../../../analysis/catalog/model.js';
import type { Digests } from '../../../analysis/host-files/digests.js';
import { publishWhen } from '../publish-conditions.js';
import type { SideKey } from '../../model/model.js';
import { listConditions } from '../../tasks/pair/edited-conditions.js';

/** Says how the conditions differ under which both sides may make a call. */
export function compareConditions(
  digests: Digests,
  calls: Both<Call>,
  publicity: Publicity,
): readonly string[] {
  if (digests.ofConditions(calls.old.conditions) === digests.ofConditions(calls.new.conditions))
    return [];
  const listOpen = (key: SideKey): readonly string[] =>
    calls[key].conditions.flatMap(({ kind, written }) =>
      kind === 'never' || kind === 'play' || kind === 'once' ? [] : written,
    );
  // Without the decided conditions, one that replaces an open one would seem to be no condition at all.
  const edited = listEditedConditions(mapBoth(calls, ({ step }) => step));
  // An edit of `run_once` has a line of its own.
  const whole = mapBoth(edited, (codes, key) => [...new Set([...listOpen(key), ...codes])]);
  return [publishWhen(whole, publicity) ?? [], compareHostsOfPlay(calls)].flat();
}

/** For example, `hosts: web` becomes `web[0]`, and the order of the hosts is not known. */
function compareHostsOfPlay(calls: Both<Call>): readonly string[] {
  const isOpen = mapBoth(calls, ({ conditions }) => conditions.some(({ kind }) => kind === 'play'));
  if (isOpen.old === isOpen.new) return [];
  return [`may ${isOpen.new ? 'no longer' : 'newly'} run here, because the play gets other hosts`];
}

/** The conditions that only one of two steps has, with those of the blocks, includes and role entries around it. */
function listEditedConditions(steps: Both<Step>): Both<readonly string[]> {
  const conditions = mapBoth(steps, (step) => new Set(listConditions(step)));
  return mapBoth(conditions, (codes, key) =>
    [...codes].filter((code) => !conditions[otherOf(key)].has(code)),
  );
}
