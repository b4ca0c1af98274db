/**
 * Groups the entries of hosts into sets, which are the candidates for carriers (`carriers.ts`).
 *
 * Entries that occur on exactly the same hosts form a set. A set is merged into a larger one if
 * their hosts are nearly the same. Otherwise, a few hosts with their own values would fragment a
 * group that thousands of hosts share. Those few hosts keep all of the values as host variables.
 * This takes a few passes over the entries and does not depend on tags.
 */
import { memo } from '../../base/data/memo.js';
import { hashInteger } from '../../base/data/short-hash.js';
import { none, onOneLine, variableOf, type HostEntries } from './host-entries.js';
import { NumberLists } from './number-lists.js';

/** The cost of listing a host in a group, in characters. */
const hostCost = 24;

/** The hosts, variables and names that carriers must not use. */
export interface Exceptions {
  /** Hosts that no carrier may list. */
  readonly hosts: ReadonlySet<string>;
  /** Variables that are never moved to a carrier. */
  readonly variables: ReadonlySet<string>;
  /** Names already taken by other groups and hosts. */
  readonly names: ReadonlySet<string>;
}

/** Finds the sets. `carriedBy` lists, for each host, the leaders whose entries it has in full. */
export function groupEntries(
  hosts: HostEntries,
  exceptions: Exceptions,
): Sets & { readonly carriedBy: NumberLists } {
  const sets = findSets(hosts, exceptions);
  const setsOfHosts = findSetsOfHosts(sets, hosts, exceptions);
  joinSimilar(sets.entrySets, setsOfHosts);
  return { ...sets, carriedBy: completeSets(sets.entrySets, setsOfHosts) };
}

/** Entries that occur on exactly the same hosts. */
export interface EntrySet {
  readonly entries: number[];
  /** How many hosts have them. */
  readonly count: number;
  /** The length of the entries on one line. For a leader, this includes the sets that joined it. */
  length: number;
  /** The index of the set that this one joined, or its own index. */
  leader: number;
  /** For a leader, the number of joined sets, including itself. */
  parts: number;
  /** For a leader, the number of its hosts that lack one of the joined sets. */
  excludedCount: number;
  /** The smallest hash of its hosts. Sets with many hosts in common tend to have the same one. */
  minHash: number;
}

interface Sets {
  readonly entrySets: readonly EntrySet[];
  /** Entry → the index of its set, or `none` if the entry stays on its hosts. */
  readonly ofEntry: readonly number[];
}

/** For each entry or shared list: the number of its hosts, and two checksums that identify them. */
interface Tally {
  readonly counts: Int32Array;
  readonly firsts: Float64Array;
  readonly seconds: Float64Array;
}

function tallyOf(length: number): Tally {
  return {
    counts: new Int32Array(length),
    firsts: new Float64Array(length),
    seconds: new Float64Array(length),
  };
}

function addTo(
  { counts, firsts, seconds }: Tally,
  indexes: Int32Array,
  { count, first, second }: SetFingerprint,
): void {
  for (const index of indexes) {
    counts[index] = (counts[index] ?? 0) + count;
    firsts[index] = (firsts[index] ?? 0) + first;
    seconds[index] = (seconds[index] ?? 0) + second;
  }
}

type SetFingerprint = Readonly<Record<'count' | 'first' | 'second', number>>;

/** Tallies the hosts of each entry, skipping hosts that no carrier may list. */
function tallyEntries(hosts: HostEntries, exceptions: Exceptions): Tally {
  const { names, texts, lists, sharedLists, sharedOf } = hosts;
  const tally = tallyOf(texts.length);
  const shared = tallyOf(sharedLists.length);
  for (const [hostIndex, name] of names.entries()) {
    if (exceptions.hosts.has(name)) continue;
    const fingerprint = {
      count: 1,
      first: hashInteger(hostIndex + 1),
      second: hashInteger(~hostIndex),
    };
    addTo(tally, lists.at(hostIndex), fingerprint);
    const list = sharedOf[hostIndex] ?? none;
    if (list !== none) addTo(shared, Int32Array.of(list), fingerprint);
  }
  for (const [list, count] of shared.counts.entries()) {
    const fingerprint = {
      count,
      first: shared.firsts[list] ?? 0,
      second: shared.seconds[list] ?? 0,
    };
    addTo(tally, sharedLists.at(list), fingerprint);
  }
  return tally;
}

/** Groups entries that occur on exactly the same hosts. Sets with more hosts come first. */
function findSets(hosts: HostEntries, exceptions: Exceptions): Sets {
  const { counts, firsts, seconds } = tallyEntries(hosts, exceptions);
  const sets = new Map<string, EntrySet>();
  for (const [entry, count] of counts.entries()) {
    if (count < 2) continue;
    const text = hosts.texts[entry] ?? '';
    if (exceptions.variables.has(variableOf(text))) continue;
    const key = `${count} ${firsts[entry] ?? 0} ${seconds[entry] ?? 0}`;
    const set = memo(sets, key, () => ({
      entries: [],
      count,
      length: 0,
      leader: 0,
      parts: 1,
      excludedCount: 0,
      minHash: Infinity,
    }));
    set.entries.push(entry);
    set.length += onOneLine(text).length;
  }
  const entrySets = [...sets.values()].sort((left, right) => right.count - left.count);
  const ofEntry = new Array<number>(hosts.texts.length).fill(none);
  for (const [index, set] of entrySets.entries()) {
    set.leader = index;
    for (const entry of set.entries) ofEntry[entry] = index;
  }
  return { entrySets, ofEntry };
}

/** Lists the distinct sets of each host, and records the smallest host hash in each set. */
function findSetsOfHosts(
  { entrySets, ofEntry }: Sets,
  { names, lists, sharedLists, sharedOf }: HostEntries,
  exceptions: Exceptions,
): NumberLists {
  const last = new Array<number>(entrySets.length).fill(none);
  const collect = (sets: number[], entries: Int32Array, round: number): number[] => {
    for (const entry of entries) {
      const set = ofEntry[entry] ?? none;
      if (set === none || last[set] === round) continue;
      last[set] = round;
      sets.push(set);
    }
    return sets;
  };
  const shared = Array.from({ length: sharedLists.length }, (_, list) =>
    collect([], sharedLists.at(list), list),
  );
  const setsOfHosts = new NumberLists();
  for (const [hostIndex, name] of names.entries()) {
    const round = sharedLists.length + hostIndex;
    const sets = exceptions.hosts.has(name) ? [] : [...(shared[sharedOf[hostIndex] ?? none] ?? [])];
    for (const set of sets) last[set] = round;
    if (!exceptions.hosts.has(name)) collect(sets, lists.at(hostIndex), round);
    const hostHash = hashInteger(hostIndex + 1);
    for (const index of sets) {
      const set = entrySets[index];
      if (set !== undefined && hostHash < set.minHash) set.minHash = hostHash;
    }
    setsOfHosts.push(sets);
  }
  return setsOfHosts;
}

/** Merges a set into a similar, larger one if the output is shorter than with a separate group. */
function joinSimilar(entrySets: readonly EntrySet[], setsOfHosts: NumberLists): void {
  const largest = new Map<number, number>();
  const partners = entrySets.map(({ minHash }, index) => {
    const partner = largest.get(minHash);
    if (partner === undefined) largest.set(minHash, index);
    return partner ?? none;
  });
  if (largest.size === entrySets.length) return;
  const common = countCommon(partners, setsOfHosts);
  for (const [index, set] of entrySets.entries()) {
    const partner = entrySets[partners[index] ?? none];
    if (partner === undefined) continue;
    const commonCount = common[index] ?? 0;
    // Joining adds output for hosts that have only one of the two sets, and for hosts that an
    // earlier join excluded from the partner.
    const leaving = partner.count - commonCount;
    const joinCost =
      leaving * partner.length + (set.count - commonCount + partner.excludedCount) * set.length;
    if (joinCost >= set.count * Math.min(hostCost, set.length)) continue;
    set.leader = partner.leader;
    partner.parts++;
    partner.excludedCount += leaving;
    partner.length += set.length;
  }
}

/** Counts, for each set, the hosts that it has in common with its partner. */
function countCommon(partners: readonly number[], setsOfHosts: NumberLists): readonly number[] {
  const common = new Array<number>(partners.length).fill(0);
  for (let hostIndex = 0; hostIndex < setsOfHosts.length; hostIndex++) {
    const sets = setsOfHosts.at(hostIndex);
    for (const set of sets) {
      const partner = partners[set] ?? none;
      if (partner !== none && sets.includes(partner)) common[set] = (common[set] ?? 0) + 1;
    }
  }
  return common;
}

/** Lists, for each host, the leaders whose joined sets all occur on that host. */
function completeSets(entrySets: readonly EntrySet[], setsOfHosts: NumberLists): NumberLists {
  if (entrySets.every(({ leader }, index) => leader === index)) return setsOfHosts;
  const missing = entrySets.map(({ parts }) => parts);
  const complete = new NumberLists();
  for (let hostIndex = 0; hostIndex < setsOfHosts.length; hostIndex++) {
    const sets = [...setsOfHosts.at(hostIndex)];
    const leaders = sets.map((set) => entrySets[set]?.leader ?? none);
    for (const leader of leaders) missing[leader] = (missing[leader] ?? 0) - 1;
    complete.push(
      leaders.filter((leader, index) => missing[leader] === 0 && leader === sets[index]),
    );
    for (const leader of leaders) missing[leader] = entrySets[leader]?.parts ?? 0;
  }
  return complete;
}
