/**
 * Computes the tags of a host: the listed ones and those they include, without duplicates, sorted
 * by order and then name. Hosts with the same tags share one set, so derived data is computed once.
 */
import type { HostDefinition, Inventory, Tag } from '../model/inventory.js';
import { omittedNames } from '../../base/text/name-chain.js';
import { byCodePoint } from '../../base/data/order.js';

/** The tags of some hosts, by ascending order, then by name. */
export interface TagSet {
  readonly tags: readonly Tag[];
}

/**
 * Returns a function that finds a definition's tag set; equal tags give the same object. Unknown
 * tags were already reported and are omitted.
 */
export function tagSetsOf({ tags }: Inventory): (definition: HostDefinition) => TagSet {
  // A tag's rank is its index in `ranked`, so a tag set is a sorted list of ranks.
  const ranked = [...tags.values()].sort(
    (a, b) => a.order - b.order || byCodePoint(a.name, b.name),
  );
  const ranks = new Map(ranked.map((tag, rank) => [tag.name, rank]));
  const reach = new Map<number, readonly number[]>();
  /** The ranks of a tag and of all that it includes; undefined if it includes none. */
  const reachOf = (rank: number): readonly number[] | undefined => {
    if (ranked[rank]?.includes.length === 0) return undefined;
    let reached = reach.get(rank);
    if (reached === undefined) reach.set(rank, (reached = closure(rank, ranked, ranks)));
    return reached;
  };
  const setsByMembers = new Map<string, TagSet>();
  /** The previous answer, which is kept because consecutive definitions often share one list of names. */
  let last: { readonly names: readonly string[]; readonly set: TagSet } | undefined;
  return ({ tags: { names } }) => {
    if (last?.names === names) return last.set;
    const members = memberRanks(names, ranks, reachOf);
    const key = keyOf(members);
    let set = setsByMembers.get(key);
    if (set === undefined) setsByMembers.set(key, (set = { tags: tagsAt(members, ranked) }));
    last = { names, set };
    return set;
  };
}

function tagsAt(ranks: readonly number[], ranked: readonly Tag[]): readonly Tag[] {
  const tags: Tag[] = [];
  for (const rank of ranks) {
    const tag = ranked[rank];
    if (tag !== undefined) tags.push(tag);
  }
  return tags;
}

/** The distinct ranks of the listed tags and the tags they include, in ascending order. */
function memberRanks(
  names: readonly string[],
  ranks: ReadonlyMap<string, number>,
  reachOf: (rank: number) => readonly number[] | undefined,
): readonly number[] {
  const members: number[] = [];
  for (const name of names) {
    const rank = ranks.get(name);
    if (rank === undefined) continue;
    const reached = reachOf(rank);
    if (reached === undefined) insert(members, rank);
    else if (reached.length > maxInsertedTags) return sortedRanks(names, ranks, reachOf);
    else for (const member of reached) insert(members, member);
    if (members.length > maxInsertedTags) return sortedRanks(names, ranks, reachOf);
  }
  return members;
}

/** The number of tags up to which inserting each in order is faster than sorting once. */
const maxInsertedTags = 64;

/** Like `memberRanks`, but faster for many tags. */
function sortedRanks(
  names: readonly string[],
  ranks: ReadonlyMap<string, number>,
  reachOf: (rank: number) => readonly number[] | undefined,
): readonly number[] {
  const members = new Set<number>();
  for (const name of names) {
    const rank = ranks.get(name);
    if (rank === undefined) continue;
    members.add(rank);
    for (const member of reachOf(rank) ?? []) members.add(member);
  }
  return [...members].sort((left, right) => left - right);
}

/** Inserts a rank into a sorted list unless it is present. A linear scan is fast for few tags. */
function insert(members: number[], rank: number): void {
  let index = members.length;
  while (index > 0 && (members[index - 1] ?? 0) > rank) index--;
  if (members[index - 1] === rank) return;
  members.push(rank);
  for (let last = members.length - 1; last > index; last--) members[last] = members[last - 1] ?? 0;
  members[index] = rank;
}

/**
 * Encodes ranks as a map key, with one character per rank if they fit. Otherwise the key is a
 * comma-separated list with the prefix `,,`. The two forms cannot collide, because the first never
 * repeats a character.
 */
function keyOf(ranks: readonly number[]): string {
  return (ranks.at(-1) ?? 0) > 0xffff || ranks.length > 1000
    ? `,,${ranks.join()}`
    : String.fromCharCode(...ranks);
}

/**
 * The tag and all tags that it includes, transitively. Tolerates cycles, which were already
 * reported.
 */
function closure(
  start: number,
  ranked: readonly Tag[],
  ranks: ReadonlyMap<string, number>,
): readonly number[] {
  const members = new Set([start]);
  for (const rank of members) {
    for (const { name } of ranked[rank]?.includes ?? []) {
      const included = ranks.get(name);
      if (included !== undefined) members.add(included);
    }
  }
  return [...members];
}

/** The length above which a chain is shortened in the middle, since printing all of them would be quadratic. */
const maxChain = 20;

/**
 * Returns a function that finds the shortest `includes` chain from a listed tag to a target. The
 * chain ends with the target. If it has more than 20 tags, its middle is replaced by `… (N more)`.
 * One search serves all targets.
 */
export function includeChains(
  listed: readonly string[],
  tags: Inventory['tags'],
): (target: Tag) => readonly string[] {
  const steps = new Map<string, IncludeStep>();
  for (const name of listed)
    if (tags.has(name)) steps.set(name, { includer: undefined, first: name, length: 1 });
  for (const [name, { first, length }] of steps) {
    for (const { name: included } of tags.get(name)?.includes ?? [])
      if (!steps.has(included)) steps.set(included, { includer: name, first, length: length + 1 });
  }
  return ({ name }) => chainTo(name, steps);
}

/** The last step of the chain to a tag. */
interface IncludeStep {
  readonly includer: string | undefined;
  /** The listed tag that starts the chain. */
  readonly first: string;
  readonly length: number;
}

function chainTo(target: string, steps: ReadonlyMap<string, IncludeStep>): readonly string[] {
  const { first = target, length = 1 } = steps.get(target) ?? {};
  const tailLength = length > maxChain ? maxChain - 2 : length;
  const chain = [target];
  for (let name = steps.get(target)?.includer; name !== undefined && chain.length < tailLength;) {
    chain.push(name);
    name = steps.get(name)?.includer;
  }
  if (tailLength < length) chain.push(omittedNames(length - tailLength - 1), first);
  return chain.reverse();
}
