/**
 * Decides which plays apply to a *stand-in*, a made-up host that takes the place of those which an unreadable inventory
 * has. The stand-in for the group `web` simply gets the plays whose `hosts` match `web`.
 *
 * But `group_vars/eu.yml` may exist although no play names `eu`. The stand-in for such a group or host is a *guest*. So
 * that its variables have an effect, it visits some plays, and in a play for `web` it *borrows* the group `web`: it
 * counts as a member there.
 */
import { once } from '../../base/data/memo.js';
import { patternOf, type Play } from '../playbooks/model.js';
import type { Verdict } from '../playbooks/value.js';
import type { Hosts } from './hosts.js';
import type { Join } from './joins.js';
import type { Match } from './match-hosts.js';
import { listImpliedGroups } from './open-world.js';

interface StandInMatch extends Pick<Match, 'appliesTo'> {
  /** The groups that a guest counts as a member of in this play. Empty for other hosts. */
  readonly listBorrowed: (host: string) => readonly string[];
}

const noJoins = (): readonly Join[] => [];

/**
 * `match` gives Ansible's matching of the play's `hosts`. For a host that is no stand-in, the result answers as that
 * does.
 */
export function matchStandIns(hosts: Hosts, play: Play, match: () => Match): StandInMatch {
  // Whether the play may apply to some host without the groups that `group_by` and `add_host` add (`noJoins`).
  const hasOwnHosts = once(() =>
    hosts.listAll().some((host) => match().appliesTo(host, noJoins) !== 'no'),
  );
  // Only a guest has `visits`, the `hosts` patterns of the plays that it visits.
  const listBorrowed = (host: string): readonly string[] => {
    const { groups = [], visits } = hosts.world?.standIns.get(host) ?? {};
    if (visits === undefined) return [];
    const terms = match().listTerms();
    // The groups that the play is for: `web` and `live` for `web:&live:!old`.
    const implied = listImpliedGroups(terms);
    // A guest borrows nothing in a play that is for single hosts, or that excludes it.
    const mayBorrow =
      implied.every((group) => hosts.read().groups.has(group)) &&
      !terms.excluded.some((term) => term === host || groups.includes(term));
    return mayBorrow ? implied.filter((group) => !groups.includes(group)) : [];
  };
  const appliesTo: Match['appliesTo'] = (host, joins): Verdict => {
    const standIn = hosts.world?.standIns.get(host);
    if (standIn === undefined) return match().appliesTo(host, joins);
    if (standIn.visits?.includes(patternOf(play)) === false) return 'no';
    if (listBorrowed(host).length > 0) return 'yes';
    const verdict = match().appliesTo(host, joins);
    // A stand-in that gets into the play only through `group_by` adds nothing if the play has a stand-in of its own.
    const mayOnlyJoin = verdict === 'may' && match().appliesTo(host, noJoins) === 'no';
    return mayOnlyJoin && hasOwnHosts() ? 'no' : verdict;
  };
  return { appliesTo, listBorrowed };
}
