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

/** The renamed tags, old name → new name. */
export type TagRenames = ReadonlyMap<string, string>;

interface RenameCandidate {
  readonly tag: Tag;
  /** The hosts that list the tag and exist on both sides. */
  readonly hosts: string;
  /** The hosts, order and services, which must be equal for two tags to match. */
  readonly signature: string;
}

/**
 * If a signature has more candidate pairs than this, only tags with identical content are compared.
 */
const maxPairs = 10_000;

export function findTagRenames(old: ResolvedInventory, current: ResolvedInventory): TagRenames {
  const [before, after] = [old.inventory.tags, current.inventory.tags];
  const oldOnly = [...before.values()].filter(({ name }) => !after.has(name));
  const newOnly = [...after.values()].filter(({ name }) => !before.has(name));
  if (oldOnly.length === 0 || newOnly.length === 0) return new Map();
  const common = commonHosts(old, current);
  const [removedTags, addedTags] = [
    candidates(old, oldOnly, common),
    candidates(current, newOnly, common),
  ];
  const renames = new Map<string, string>();
  const matchedNames = new Set<string>();
  for (const isMatch of [isSame, isEdited]) {
    const pairs = unambiguousPairs(
      removedTags.filter(({ tag }) => !renames.has(tag.name)),
      addedTags.filter(({ tag }) => !matchedNames.has(tag.name)),
      isMatch,
    );
    for (const [oldCandidate, newCandidate] of pairs) {
      renames.set(oldCandidate.tag.name, newCandidate.tag.name);
      matchedNames.add(newCandidate.tag.name);
    }
  }
  return renames;
}

type IsMatch = (left: RenameCandidate, right: RenameCandidate) => boolean;

/** Pairs of tags that match only each other. */
function unambiguousPairs(
  removedTags: readonly RenameCandidate[],
  addedTags: readonly RenameCandidate[],
  isMatch: IsMatch,
): (readonly [RenameCandidate, RenameCandidate])[] {
  const before = groupedBy(removedTags, ({ signature }) => signature);
  const after = groupedBy(addedTags, ({ signature }) => signature);
  return [...before].flatMap(([signature, oldCandidates]) => {
    const newCandidates = after.get(signature) ?? [];
    if (oldCandidates.length * newCandidates.length <= maxPairs)
      return pairsAmong(oldCandidates, newCandidates, isMatch);
    const newByVariables = groupedBy(newCandidates, variablesText);
    return [...groupedBy(oldCandidates, variablesText)].flatMap(([text, oldAlike]) => {
      const newAlike = newByVariables.get(text) ?? [];
      return oldAlike.length * newAlike.length <= maxPairs
        ? pairsAmong(oldAlike, newAlike, isMatch)
        : [];
    });
  });
}

function pairsAmong(
  oldCandidates: readonly RenameCandidate[],
  newCandidates: readonly RenameCandidate[],
  isMatch: IsMatch,
): (readonly [RenameCandidate, RenameCandidate])[] {
  return oldCandidates.flatMap((oldCandidate) => {
    const [match, secondMatch] = newCandidates.filter((candidate) =>
      isMatch(oldCandidate, candidate),
    );
    if (match === undefined || secondMatch !== undefined) return [];
    return oldCandidates.filter((rival) => isMatch(rival, match)).length === 1
      ? [[oldCandidate, match] as const]
      : [];
  });
}

/** The variables of a tag, independent of its name. */
function variablesText({ tag: { name, vars } }: RenameCandidate): string {
  return (vars?.entries ?? [])
    .map(({ key, value }) => `${key} ${jsonOfNode(value).replaceAll(name, '\0')}`)
    .sort()
    .join('\n');
}

function commonHosts(old: ResolvedInventory, current: ResolvedInventory): ReadonlySet<string> {
  const names = new Set(old.hosts.map(({ host }) => host.name));
  return new Set(current.hosts.flatMap(({ host }) => (names.has(host.name) ? [host.name] : [])));
}

function candidates(
  { hosts }: ResolvedInventory,
  tags: readonly Tag[],
  common: ReadonlySet<string>,
): RenameCandidate[] {
  const listed = new Map(tags.map((tag) => [tag.name, new Set<string>()]));
  for (const { host } of hosts) {
    if (!common.has(host.name)) continue;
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
    (left.tag.vars?.entries.length ?? 0) + left.tag.services.length + left.hosts.length > 0;
  return hasContent && sameVars(left.tag, right.tag) === 1;
}

/**
 * Whether two tags with the same signature are listed by some host and share at least half of their
 * variables.
 */
function isEdited(left: RenameCandidate, right: RenameCandidate): boolean {
  return left.hosts !== '' && sameVars(left.tag, right.tag) >= 0.5;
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
function sameVars({ name, vars: left }: Tag, { name: newName, vars: right }: Tag): number {
  const size = Math.max(left?.entries.length ?? 0, right?.entries.length ?? 0);
  if (size === 0 || left === undefined || right === undefined) return size === 0 ? 1 : 0;
  const sameEntries = left.entries.filter(({ key, value }) => {
    const rightValue = findEntry(right, key)?.value;
    return (
      rightValue !== undefined &&
      (identical(value, rightValue) ||
        jsonOfNode(value).replaceAll(name, newName) === jsonOfNode(rightValue))
    );
  });
  return sameEntries.length / size;
}
