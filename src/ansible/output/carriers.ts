/**
 * Finds carriers: groups that exist only to hold shared values under `variables: groups`
 * (`docs/ansible.md`, "Shared values in groups"). A carrier lists exactly the hosts that have all of
 * its values. Two carriers can therefore never disagree about a host, and the order in which Ansible
 * merges groups does not matter.
 */
import { byCodePoint } from '../../base/data/order.js';
import { hashInteger, shortHash } from '../../base/data/short-hash.js';
import { groupEntries, type EntrySet, type Exceptions } from './entry-sets.js';
import { foldCarriers, type DraftCarrier } from './fold-carriers.js';
import { none, onOneLine, type HostEntries } from './host-entries.js';
import type { NumberLists } from './number-lists.js';

/** A group that carries values. */
interface Carrier {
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

/** Host patterns match group names too, so a digest has only letters that patterns hardly contain. */
const digestLetters = 'JQXZ';

/** A carrier must list at least 1/N of all hosts; smaller sets are not worth a group. */
const hostsPerSmallest = 1000;
/** Up to this length, repeating a single entry on each host is about as cheap as a group. */
const maxShortEntryLength = 60;

/** Finds the carriers of these hosts. */
export function shareValues(hosts: HostEntries, exceptions: Exceptions): SharedValues {
  const { entrySets, ofEntry, carriedBy } = groupEntries(hosts, exceptions);
  const drafts = draftCarriers(entrySets, hosts, carriedBy);
  const carrierOfEntry = ofEntry.map((set) => {
    if (set === none) return none;
    const leader = entrySets[set]?.leader ?? none;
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

/** True for several entries, a long one, or a list or map that is not empty. */
function isWorthGroup(entries: readonly string[]): boolean {
  const [only = '', ...rest] = entries;
  return rest.length > 0 || only.length > maxShortEntryLength || /[^[{][\]}]$/.test(only);
}

/** Derives a name from a hash of the entries, and lengthens it until it is unique. */
export function carrierName(entries: readonly string[], taken: ReadonlySet<string>): string {
  const text = entries.map(onOneLine).join();
  let digest = '';
  for (let start = 0; ; start++) {
    const hash = shortHash(text, hashInteger(start + 1));
    for (let shift = 30; shift >= 0; shift -= 2)
      digest += digestLetters.charAt((hash >>> shift) & 3);
    const name = carrierPrefix + digest;
    if (start > 0 && !taken.has(name)) return name;
  }
}
