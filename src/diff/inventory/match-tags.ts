/**
 * Matches the tags of both sides by name. A removed and an added tag count as a rename if the same
 * hosts list them, most of their content is the same, and there is no other candidate.
 */
import type { Tag } from '../../inventory/model/inventory.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolve.js';
import { identical } from '../../inventory/resolve/unify.js';
import { findEntry } from '../../formats/yaml/node.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { jsonOfNode } from './compared-values.js';
import { mapBoth, otherOf, type Both, keepUnshared } from '../model/both.js';
import { entriesOf } from '../../formats/yaml/look-up.js';

/** The renamed tags, old name → new name. */
export type TagRenames = ReadonlyMap<string, string>;

/** A tag that only one side has. */
interface RenameCandidate {
  readonly tag: Tag;
  /** The names of the hosts that list the tag and exist on both sides, sorted and joined. */
  readonly hosts: string;
  /** The hosts, order and services, which must be equal for two tags to match. */
  readonly signature: string;
}

/**
 * If a signature has more candidate pairs than this, only tags with identical content are compared.
 */
const maxPairs = 10_000;

export function findTagRenames(sides: Both<ResolvedInventory>): TagRenames {
  const unshared = keepUnshared(
    mapBoth(sides, ({ inventory }) => [...inventory.tags.values()]),
    ({ name }) => name,
  );
  const renames = new Map<string, string>();
  if (unshared.old.length === 0 || unshared.new.length === 0) return renames;
  const candidates = mapBoth(unshared, (tags, side) =>
    toCandidates(tags, sides[side], sides[otherOf(side)]),
  );
  // Tags with identical content are matched first, so that a similar tag cannot make their match ambiguous.
  for (const isMatch of [isSame, isEdited]) {
    const newNames = new Set(renames.values());
    const remaining = {
      old: candidates.old.filter(({ tag }) => !renames.has(tag.name)),
      new: candidates.new.filter(({ tag }) => !newNames.has(tag.name)),
    };
    for (const group of groupComparable(remaining))
      for (const removed of group.old) {
        const [added, secondMatch] = group.new.filter((candidate) => isMatch(removed, candidate));
        if (added === undefined || secondMatch !== undefined) continue;
        const hasRival = group.old.some((rival) => rival !== removed && isMatch(rival, added));
        if (!hasRival) renames.set(removed.tag.name, added.tag.name);
      }
  }
  return renames;
}

/** Removed tags on the old side, and added ones on the new side. */
type Candidates = Both<readonly RenameCandidate[]>;

/** Splits the candidates into groups within which each removed tag is compared with each added one. */
function groupComparable(candidates: Candidates): readonly Candidates[] {
  const isSmall = (group: Candidates): boolean => group.old.length * group.new.length <= maxPairs;
  return splitBy(candidates, ({ signature }) => signature).flatMap((group) =>
    isSmall(group) ? group : splitBy(group, variablesText).filter(isSmall),
  );
}

function splitBy(
  candidates: Candidates,
  keyOf: (candidate: RenameCandidate) => string,
): readonly Candidates[] {
  const added = groupedBy(candidates.new, keyOf);
  return [...groupedBy(candidates.old, keyOf)].map(([key, old]) => ({
    old,
    new: added.get(key) ?? [],
  }));
}

/** The variables of a tag, independent of its name. */
function variablesText({ tag: { name, vars } }: RenameCandidate): string {
  return entriesOf(vars)
    .map(({ key, value }) => `${key} ${jsonOfNode(value).replaceAll(name, '\0')}`)
    .sort()
    .join('\n');
}

function toCandidates(
  tags: readonly Tag[],
  { hosts }: ResolvedInventory,
  otherSide: ResolvedInventory,
): RenameCandidate[] {
  const hostsOfOtherSide = new Set(otherSide.hosts.map(({ host }) => host.name));
  const listed = new Map(tags.map((tag) => [tag.name, new Set<string>()]));
  for (const { host } of hosts) {
    if (!hostsOfOtherSide.has(host.name)) continue;
    for (const name of host.definition.tags.names) listed.get(name)?.add(host.name);
  }
  return tags.map((tag) => {
    const names = [...(listed.get(tag.name) ?? [])].sort().join(' ');
    return { tag, hosts: names, signature: [names, tag.order, servicesText(tag)].join('\n') };
  });
}

/** Whether two tags with the same signature have identical, non-empty content. */
function isSame(left: RenameCandidate, right: RenameCandidate): boolean {
  const hasContent =
    entriesOf(left.tag.vars).length + left.tag.services.length + left.hosts.length > 0;
  return hasContent && shareOfSameVars(left.tag, right.tag) === 1;
}

/**
 * Whether two tags with the same signature are listed by some host and share at least half of their
 * variables.
 */
function isEdited(left: RenameCandidate, right: RenameCandidate): boolean {
  return left.hosts !== '' && shareOfSameVars(left.tag, right.tag) >= 0.5;
}

function servicesText({ services }: Tag): string {
  return services
    .map(({ name, state }) => `${name} ${state}`)
    .sort()
    .join();
}

/**
 * Returns the fraction of variables that are the same, treating the old and new tag names as equal
 * inside values.
 */
function shareOfSameVars({ name, vars: left }: Tag, { name: newName, vars: right }: Tag): number {
  const size = Math.max(entriesOf(left).length, entriesOf(right).length);
  if (size === 0) return 1;
  const sameEntries = entriesOf(left).filter(({ key, value }) => {
    const newValue = right && findEntry(right, key)?.value;
    if (newValue === undefined) return false;
    return (
      identical(value, newValue) ||
      jsonOfNode(value).replaceAll(name, newName) === jsonOfNode(newValue)
    );
  });
  return sameEntries.length / size;
}
