/**
 * Finds carriers: groups that exist only to hold shared values under `variables: groups` (format
 * reference, section 11). A carrier lists exactly the hosts that have all of its values. Two
 * carriers can therefore never disagree about a host, and the order in which Ansible merges groups
 * does not matter.
 *
 * Values that occur on exactly the same hosts form a set. A set is merged into a larger one if
 * their hosts are nearly the same. Otherwise, a few hosts with their own values would fragment a
 * group that thousands of hosts share. Those few hosts keep all of the values as host variables.
 * Counting the entries takes a few passes and does not depend on tags.
 */
import { memo } from '../text/memo.js';
import { byCodePoint } from '../text/order.js';
import { shortHash } from '../text/short-hash.js';
import { foldCarriers, type DraftCarrier } from './fold-carriers.js';
import { NumberLists } from './number-lists.js';

const none = -1;

/**
 * The hosts in file order, each with its entries (`"name": value`, as printed) sorted by name.
 * Entries are stored as numbers, and equal entries share a number.
 */
export class HostEntries {
  readonly names: string[] = [];
  readonly texts: string[] = [];
  /** For each host, the entries that are not in its shared list. */
  readonly lists = new NumberLists();
  /**
   * Lists of entries that several hosts share. `sharedOf` has each host's list index, or `none`.
   */
  readonly sharedLists = new NumberLists();
  readonly sharedOf: number[] = [];
  private readonly numbers = new Map<string, number>();

  readonly numberOf = (text: string): number =>
    memo(this.numbers, text, () => this.texts.push(text) - 1);

  /** Adds a shared list and returns its index. */
  addShared(entries: readonly number[]): number {
    this.sharedLists.push(entries);
    return this.sharedLists.length - 1;
  }

  /** Adds a host. `entries` must not overlap with the shared list. */
  add(name: string, entries: readonly number[], shared = none): void {
    this.names.push(name);
    this.lists.push(entries);
    this.sharedOf.push(shared);
  }
}

/** A group that carries values. */
export interface Carrier {
  readonly name: string;
  /** At least two host names, in file order. */
  readonly hosts: string[];
  /** The printed variables, sorted by name. */
  readonly entries: readonly string[];
}

export interface SharedValues {
  /** Sorted by name. */
  readonly carriers: readonly Carrier[];
  /** Returns the entries that stay on the host with this index. */
  readonly ownEntries: (hostIndex: number) => string[];
}

/** The prefix of every carrier's name. */
export const carrierPrefix = 'inventory_values_';

/** A carrier must list at least 1/N of all hosts; smaller sets are not worth a group. */
const hostsPerSmallest = 1000;
/** Up to this length, repeating a single entry on each host is about as cheap as a group. */
const maxShortEntryLength = 60;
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

/** Finds the carriers of these hosts. */
export function shareValues(hosts: HostEntries, exceptions: Exceptions): SharedValues {
  const sets = findSets(hosts, exceptions);
  const setsOfHosts = findSetsOfHosts(sets, hosts, exceptions);
  joinSimilar(sets.entrySets, setsOfHosts);
  const carriedBy = completeSets(sets.entrySets, setsOfHosts);
  const drafts = draftCarriers(sets.entrySets, hosts, carriedBy);
  const carrierOfEntry = sets.ofEntry.map((set) => {
    if (set === none) return none;
    const leader = sets.entrySets[set]?.leader ?? none;
    return drafts[leader] === undefined ? none : leader;
  });
  return {
    carriers: finishCarriers(
      drafts.flatMap((draft) => draft ?? []),
      hosts.names,
      exceptions.names,
    ),
    ownEntries: remainingEntries(hosts, carrierOfEntry, carriedBy),
  };
}

/** Returns a function that lists a host's entries, except those provided by its carriers. */
function remainingEntries(
  { texts, lists, sharedLists, sharedOf }: HostEntries,
  carrierOfEntry: readonly number[],
  carriedBy: NumberLists,
): SharedValues['ownEntries'] {
  // Carrier → the last host that was found to be a member.
  const lastMember = new Int32Array(texts.length).fill(none);
  const collect = (entries: string[], list: Int32Array, hostIndex: number): void => {
    for (const entry of list) {
      const carrier = carrierOfEntry[entry] ?? none;
      if (carrier === none || lastMember[carrier] !== hostIndex) entries.push(texts[entry] ?? '');
    }
  };
  return (hostIndex) => {
    for (const carrier of carriedBy.at(hostIndex)) lastMember[carrier] = hostIndex;
    const entries: string[] = [];
    collect(entries, lists.at(hostIndex), hostIndex);
    const unsharedCount = entries.length;
    const shared = sharedOf[hostIndex] ?? none;
    if (shared !== none) collect(entries, sharedLists.at(shared), hostIndex);
    return entries.length === unsharedCount ? entries : entries.sort(byCodePoint);
  };
}

/** Entries that occur on exactly the same hosts. */
interface EntrySet {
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
    const fingerprint = { count: 1, first: scatter(hostIndex + 1), second: scatter(~hostIndex) };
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

/** Returns the variable name of an entry. Names never contain characters that JSON escapes. */
export function variableOf(entry: string): string {
  return entry.slice(1, entry.indexOf('"', 1));
}

/** A deterministic 32-bit integer hash. */
function scatter(number: number): number {
  let mixed = Math.imul(number ^ (number >>> 16), 0x45d9f3b);
  mixed = Math.imul(mixed ^ (mixed >>> 16), 0x45d9f3b);
  return (mixed ^ (mixed >>> 16)) >>> 0;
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
  const partnerLists = new NumberLists();
  for (const [hostIndex, name] of names.entries()) {
    const round = sharedLists.length + hostIndex;
    const sets = exceptions.hosts.has(name) ? [] : [...(shared[sharedOf[hostIndex] ?? none] ?? [])];
    for (const set of sets) last[set] = round;
    if (!exceptions.hosts.has(name)) collect(sets, lists.at(hostIndex), round);
    const mark = scatter(hostIndex + 1);
    for (const index of sets) {
      const set = entrySets[index];
      if (set !== undefined && mark < set.minHash) set.minHash = mark;
    }
    partnerLists.push(sets);
  }
  return partnerLists;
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

/** Drafts a carrier for each set, or undefined if the set is too small or has joined another. */
function draftCarriers(
  entrySets: readonly EntrySet[],
  { names, texts }: HostEntries,
  carriedBy: NumberLists,
): readonly (DraftCarrier | undefined)[] {
  const drafts = entrySets.map(({ length }) => ({
    members: new Array<number>(),
    entries: new Array<string>(),
    length,
  }));
  for (const host of names.keys())
    for (const set of carriedBy.at(host)) drafts[set]?.members.push(host);
  for (const { leader, entries } of entrySets)
    for (const entry of entries) drafts[leader]?.entries.push(texts[entry] ?? '');
  const minHosts = Math.max(2, names.length / hostsPerSmallest);
  return drafts.map((draft) =>
    draft.members.length >= minHosts && isWorthGroup(draft.entries) ? draft : undefined,
  );
}

/** Folds and names the carriers, and sorts them by name. */
function finishCarriers(
  drafts: readonly DraftCarrier[],
  hostNames: readonly string[],
  taken: ReadonlySet<string>,
): readonly Carrier[] {
  const usedNames = new Set(taken);
  return foldCarriers(drafts, hostNames.length)
    .map((draft) => {
      const entries = draft.entries.toSorted(byCodePoint);
      const name = carrierName(entries, usedNames);
      usedNames.add(name);
      return { name, hosts: draft.members.map((host) => hostNames[host] ?? ''), entries };
    })
    .sort((left, right) => byCodePoint(left.name, right.name));
}

function isWorthGroup(entries: readonly string[]): boolean {
  const [only = '', ...rest] = entries;
  return rest.length > 0 || only.length > maxShortEntryLength || /[^[{][\]}]$/.test(only);
}

/** Derives a name from a hash of the entries, and lengthens it until it is unique. */
function carrierName(entries: readonly string[], taken: ReadonlySet<string>): string {
  const text = entries.map(onOneLine).join();
  let digest = '';
  for (let start = 0; ; start++) {
    digest += shortHash(text, scatter(start + 1))
      .toString(16)
      .padStart(8, '0');
    const name = carrierPrefix + digest;
    if (start > 0 && !taken.has(name)) return name;
  }
}

/** Formats an entry as `--compact` does. This is safe because JSON strings have no raw newlines. */
function onOneLine(entry: string): string {
  return entry.replace(/,\n */g, ', ').replace(/\n */g, '');
}
