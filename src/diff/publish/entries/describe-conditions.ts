/**
 * For a task that a host may run on both sides, says in words how its conditions change:
 *
 *     when  use_tls → use_tls and is_public
 */
import { mapBoth, type Both, keepUnshared } from '../../model/both.js';
import type { HidingRules } from '../hiding-rules.js';
import type { Call } from '../../../analysis/catalog/model.js';
import type { Digests } from '../../../analysis/host-files/digests.js';
import { publishWhen } from '../publish-conditions.js';
import type { SideKey } from '../../model/model.js';
import { listConditions } from '../../tasks/pair/edited-conditions.js';
import { hasCondition } from '../../files/call-parts.js';

/**
 * Gives the lines to print; none if the conditions that only a run decides are the same. `calls` are the task as the
 * host runs it on each side, and `digests` turns conditions into texts that can be compared.
 */
export function compareConditions(
  digests: Digests,
  calls: Both<Call>,
  hiding: HidingRules,
): readonly string[] {
  if (digests.ofConditions(calls.old.conditions) === digests.ofConditions(calls.new.conditions))
    return [];
  // The tag `never`, the hosts of the play and `run_once` have lines of their own.
  const listUndecided = (key: SideKey): readonly string[] =>
    calls[key].conditions.flatMap(({ kind, written }) =>
      kind === 'never' || kind === 'play' || kind === 'once' ? [] : written,
    );
  // The edited `when` conditions are shown even if their result is known. Otherwise an edit from an undecided condition
  // to a true one would read as if the condition were removed.
  const edited = keepUnshared(mapBoth(calls, ({ step }) => listConditions(step)));
  const toShow = mapBoth(edited, (codes, key) => [...new Set([...listUndecided(key), ...codes])]);
  return [publishWhen(toShow, hiding) ?? [], compareHostsOfPlay(calls)].flat();
}

/**
 * A line for a host whose membership in the play is certain on only one side, as when `hosts: web` becomes `web[0]` and
 * the order of the hosts is not known.
 */
function compareHostsOfPlay(calls: Both<Call>): readonly string[] {
  const mayBeOutsidePlay = mapBoth(calls, (call) => hasCondition(call, 'play'));
  if (mayBeOutsidePlay.old === mayBeOutsidePlay.new) return [];
  return [
    `may ${mayBeOutsidePlay.new ? 'no longer' : 'newly'} run here, because the play gets other hosts`,
  ];
}
