/**
 * Pairs the inventories that were found on the old side with those of the new side. Each is a `Member`: a typed
 * inventory, or a list of ordinary sources. Two with the same paths are a pair. The others are paired if the change has
 * probably turned one into the other.
 */
import { dirname, isAbsolute } from 'node:path';
import { relativePath } from '../../base/source/relative-path.js';
import type { Member } from '../../analysis/discover/member.js';
import { mapBoth, type Both } from '../model/both.js';

/**
 * An inventory whose paths are relative to the root of its side, so that those of two copies of a project are equal.
 */
interface RelativeMember {
  readonly member: Member;
  /** Equal for the same inventory on both sides. */
  readonly name: string;
  readonly sources: readonly string[];
  /** The `ansible.cfg` that names it. */
  readonly namedBy: string | undefined;
  /** The folder of the nested project that uses these sources, for want of its own. */
  readonly borrower: string | undefined;
}

/** The signs that two inventories with different paths are the same one, the strongest first. */
const relations: readonly ((old: RelativeMember, current: RelativeMember) => boolean)[] = [
  (old, current) => old.sources.some((source) => current.sources.includes(source)),
  (old, current) => old.namedBy !== undefined && old.namedBy === current.namedBy,
  // A conversion replaces the sources with a typed inventory beside them, or in their folder. Only a typed member has a
  // `path`.
  (old, { member, name }) =>
    member.path !== undefined &&
    old.sources.some((source) => [source, dirname(source)].includes(dirname(name))),
];

/** Each member is in exactly one pair. The other side of its pair is undefined if it has no counterpart. */
export function pairMembers(
  members: Both<readonly Member[]>,
  roots: Both<string>,
): readonly Both<Member | undefined>[] {
  const byName = mapBoth(
    members,
    (list, side) =>
      new Map(
        list
          .map((member) => toRelative(member, roots[side]))
          .map((relative) => [relative.name, relative]),
      ),
  );
  // First by equal names. Each new member maps to its old one, or to undefined.
  const counterparts = new Map(
    [...byName.new].map(([name, current]) => [current, byName.old.get(name)]),
  );
  const unpaired = new Set([...byName.old.values()].filter(({ name }) => !byName.new.has(name)));
  // Then each relation pairs some of those that remain.
  for (const areRelated of relations)
    for (const [current, counterpart] of counterparts) {
      if (counterpart !== undefined) continue;
      const old = [...unpaired].find(
        (candidate) => mayPair(candidate, current) && areRelated(candidate, current),
      );
      counterparts.set(current, old);
      if (old !== undefined) unpaired.delete(old);
    }
  return [
    ...[...counterparts].map(([current, old]) => ({ old: old?.member, new: current.member })),
    ...[...unpaired].map(({ member }) => ({ old: member, new: undefined })),
  ];
}

/** Two typed inventories, which are the members with a `path`, are only paired if that path is the same. */
function mayPair(old: RelativeMember, current: RelativeMember): boolean {
  return old.borrower === current.borrower && !(old.member.path && current.member.path);
}

function toRelative(member: Member, root: string): RelativeMember {
  const { path, environment } = member;
  const fromRoot = (source: string): string =>
    isAbsolute(source) ? relativePath(root, source) : source;
  const sources = environment.sources.map(fromRoot);
  const { origin, config, borrower } = environment;
  return {
    member,
    name: [
      ...(path === undefined ? sources : [fromRoot(path)]),
      ...(borrower ? [fromRoot(borrower)] : []),
    ].join('\n'),
    sources,
    borrower: borrower && fromRoot(borrower),
    namedBy: origin === 'configured' ? fromRoot(config ?? '') : undefined,
  };
}
