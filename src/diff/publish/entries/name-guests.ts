/**
 * Renames the guests in the entries of a review. A *guest* is a made-up host for a group or host that no play names, so
 * its name must say which play it has joined: `⟦prod⟧` in a play for `web` becomes `⟦web:&prod⟧`, a host of `web` that
 * is also in `prod`.
 */
import { isGuest } from '../../../analysis/traces/steps.js';
import { memo } from '../../../base/data/memo.js';
import { formatLocation } from '../../../base/source/position.js';
import type { Span } from '../../../base/source/source.js';
import { isStandInName, nameStandIn, readStandInName } from '../../../base/text/stand-in-names.js';
import type { Difference } from '../../tasks/differences.js';
import { listPresent } from '../../model/both.js';

interface Entry {
  readonly status: string;
  readonly span: Span;
  readonly hosts: readonly string[];
}

/**
 * A guest may be in a combination of groups that no real host has, so a failure for guests alone becomes "may
 * change".
 */
export function nameGuests<Change extends Entry>(
  entries: readonly Change[],
  differences: readonly Difference[],
): readonly Change[] {
  const namesByPlace = listGuestNames(differences);
  if (namesByPlace.size === 0) return entries;
  return entries.map((entry) => {
    // For each host, its new names, or undefined if it is no guest.
    const names = entry.hosts.map((host) => namesByPlace.get(keyOf(host, entry.span)));
    const isOfGuests = names.length > 0 && !names.includes(undefined);
    return {
      ...entry,
      status: isOfGuests && entry.status === 'fails' ? 'may change' : entry.status,
      hosts: entry.hosts.flatMap((host, index) => [...(names[index] ?? [host])]),
    };
  });
}

function keyOf(host: string, span: Span): string {
  return `${host}\n${formatLocation(span)}`;
}

/** For each guest at each task, its names in the plays that lead there. */
function listGuestNames(differences: readonly Difference[]): ReadonlyMap<string, Set<string>> {
  const names = new Map<string, Set<string>>();
  for (const { host, calls } of differences)
    for (const call of listPresent(calls)) {
      if (!isGuest(call.step, host)) continue;
      const guest = isStandInName(host) ? readStandInName(host) : { groups: [], host };
      // The groups that the guest has joined only in order to be in this play.
      const borrowed = call.step.run.listBorrowed(host);
      const name =
        borrowed.length === 0 ? host : nameStandIn([...borrowed, ...guest.groups], guest.host);
      for (const { span } of [call, ...call.files])
        memo(names, keyOf(host, span), () => new Set()).add(name);
    }
  return names;
}
