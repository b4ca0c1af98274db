/**
 * Decides which plays apply to a *stand-in*, a made-up host that takes the place of those which an unreadable inventory
 * has. Mostly the pattern of the play decides. But a *guest* stands in for a group or host that has variables and that no
 * play names. It visits some plays, and there borrows the group that the play is for.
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

/** For a host that is no stand-in, the result answers as `match` does. */
export function matchStandIns(hosts: Hosts, play: Play, match: () => Match): StandInMatch {
  const hasOwnHosts = once(() =>
    hosts.listAll().some((host) => match().appliesTo(host, noJoins) !== 'no'),
  );
  // Only a guest has `visits`, the patterns of its plays. It borrows nothing in a play that excludes it, or is for single
  // hosts.
  const listBorrowed = (host: string): readonly string[] => {
    const { groups = [], visits } = hosts.world?.standIns.get(host) ?? {};
    if (visits === undefined) return [];
    const terms = match().listTerms();
    const implied = listImpliedGroups(terms);
    const fits =
      implied.every((group) => hosts.read().groups.has(group)) &&
      !terms.excluded.some((term) => term === host || groups.includes(term));
    return fits ? implied.filter((group) => !groups.includes(group)) : [];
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
