/**
 * Words how the conditions change under which a task runs, as in "when  use_tls → use_tls and is_public", for a task
 * that a host may run on both sides.
 */
import { mapBoth, type Both, keepUnshared } from '../../model/both.js';
import type { HidingRules } from '../hiding-rules.js';
import type { Call } from '../../../analysis/catalog/model.js';
import type { Digests } from '../../../analysis/host-files/digests.js';
import { publishWhen } from '../publish-conditions.js';
import type { SideKey } from '../../model/model.js';
import { listConditions } from '../../tasks/pair/edited-conditions.js';
import { hasCondition } from '../../files/call-parts.js';

/** Empty if the conditions that only a run decides are the same. */
export function compareConditions(
  digests: Digests,
  calls: Both<Call>,
  hiding: HidingRules,
): readonly string[] {
  if (digests.ofConditions(calls.old.conditions) === digests.ofConditions(calls.new.conditions))
    return [];
  // The tag `never`, the hosts of the play and `run_once` have lines of their own.
  const listOpen = (key: SideKey): readonly string[] =>
    calls[key].conditions.flatMap(({ kind, written }) =>
      kind === 'never' || kind === 'play' || kind === 'once' ? [] : written,
    );
  // `listOpen` has only the conditions that a run decides, so the edited ones are added even if their result is known.
  // Otherwise an edit from an undecided condition to a true one would read as if the condition were removed.
  const edited = keepUnshared(mapBoth(calls, ({ step }) => listConditions(step)));
  const whole = mapBoth(edited, (codes, key) => [...new Set([...listOpen(key), ...codes])]);
  return [publishWhen(whole, hiding) ?? [], compareHostsOfPlay(calls)].flat();
}

/** For example, `hosts: web` becomes `web[0]`, and the order of the hosts is not known. */
function compareHostsOfPlay(calls: Both<Call>): readonly string[] {
  const isOpen = mapBoth(calls, (call) => hasCondition(call, 'play'));
  if (isOpen.old === isOpen.new) return [];
  return [`may ${isOpen.new ? 'no longer' : 'newly'} run here, because the play gets other hosts`];
}
