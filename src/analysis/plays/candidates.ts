/**
 * Narrows down the hosts to which a play may apply, its *candidates*. Only the parts of its pattern that add hosts
 * count: for `web:db:!db1`, the candidates are all hosts of `web` and `db`. No other host needs to be checked against
 * the play, so the work does not grow with hosts times plays.
 */
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo, once, oncePerObject } from '../../base/data/memo.js';
import type { ByHost } from './by-host.js';
import type { Hosts } from './hosts.js';
import { type Membership, beforeAnyJoin } from './joins.js';
import type { Match } from './match-hosts.js';

export interface Candidates {
  /** Sets that together hold all candidates. Undefined if only a look at each host can tell them. */
  readonly listSets: () => readonly ReadonlySet<string>[] | undefined;
  readonly has: (host: string) => boolean;
  /** In the order of the inventory. */
  readonly list: () => readonly string[];
}

/** For a play that may apply to any host. */
export function everyHost(hosts: Hosts): Candidates {
  return { listSets: () => undefined, has: () => true, list: hosts.listAll };
}

/**
 * `match` gives the play's pattern. `joined` gives the *joins* of a host: the groups that `group_by` or `add_host` have
 * put it into in earlier plays. The pattern `admits` these if they may bring the host into this play.
 */
export function findCandidates(
  hosts: Hosts,
  match: () => Pick<Match, 'listSelections' | 'admits'>,
  joined: ByHost<Membership>,
): Candidates {
  // `joined` is `beforeAnyJoin` itself as long as no earlier play has changed a group.
  const hasJoins = joined !== beforeAnyJoin;
  // The sets of hosts that the parts of the pattern select. Undefined if a part may select any host.
  const listSelected = once(() => {
    const selections = match().listSelections();
    return selections && [...selections, implicitOf(hosts)];
  });
  return {
    listSets: () => (hasJoins ? undefined : listSelected()),
    has: (host) =>
      (listSelected()?.some((set) => set.has(host)) ?? true) ||
      (hasJoins && match().admits(joined(host).joins)),
    list: once(() => {
      const sets = listSelected();
      // If one set has every host already, nothing needs to be merged or sorted.
      if (sets === undefined || sets.some(({ size }) => size >= hosts.read().hosts.size))
        return hosts.listAll();
      const admittedByJoins = [...(hasJoins ? groupByMembership(hosts)(joined) : [])].flatMap(
        ([{ joins }, members]) => (match().admits(joins) ? members : []),
      );
      return inInventoryOrder(
        hosts,
        new Set([...sets.flatMap((set) => [...set]), ...admittedByJoins]),
      );
    }),
  };
}

/** The implicit `localhost` as a set. It is in no group, so it is a candidate of every play. */
const implicitOf = oncePerObject(
  ({ implicit }: Hosts): ReadonlySet<string> => new Set(implicit === undefined ? [] : [implicit]),
);

/** Groups all hosts by the groups that they have joined. */
const groupByMembership = oncePerObject((hosts: Hosts) =>
  oncePerObject((joined: ByHost<Membership>) => groupedBy(hosts.listAll(), (host) => joined(host))),
);

const positionsOf = oncePerObject(
  (hosts: Hosts) => new Map(hosts.listAll().map((host, position) => [host, position])),
);

/** Drops the names that the inventory lacks, such as a `localhost` that only a pattern has. */
function inInventoryOrder(hosts: Hosts, names: ReadonlySet<string>): readonly string[] {
  const positions = positionsOf(hosts);
  return [...names]
    .filter((name) => positions.has(name))
    .sort((left, right) => (positions.get(left) ?? 0) - (positions.get(right) ?? 0));
}

/**
 * Returns a function that gives the plays of which a host of the inventory may be a candidate, in their order. Plays with
 * the same set of hosts share its entries in the index.
 */
export function indexByHost<Play>(
  plays: readonly Play[],
  candidatesOf: (play: Play) => Candidates,
): ByHost<readonly Play[]> {
  // Plays are stored by their positions. Those without sets are listed for every host.
  const unindexed: number[] = [];
  const playsOfSets = new Map<ReadonlySet<string>, number[]>();
  for (const [position, play] of plays.entries()) {
    const sets = candidatesOf(play).listSets();
    if (sets === undefined) unindexed.push(position);
    for (const set of sets ?? []) memo(playsOfSets, set, () => []).push(position);
  }
  const byHost = new Map<string, (readonly number[])[]>();
  for (const [set, positions] of playsOfSets)
    for (const host of set) memo(byHost, host, () => []).push(positions);
  return (host) =>
    [...new Set([...unindexed, ...(byHost.get(host) ?? []).flat()])]
      .sort((left, right) => left - right)
      .flatMap((position) => plays[position] ?? []);
}
