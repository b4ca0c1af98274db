/** Decides which inventory of the old side stands for which of the new one. */
import { dirname, isAbsolute } from 'node:path';
import { relativePath } from '../../base/source/relative-path.js';
import type { Member } from '../../analysis/discover/member.js';
import { mapBoth, type Both } from '../model/both.js';

/** A member with its paths from the root of its side. */
interface Placed {
  readonly member: Member;
  readonly name: string;
  readonly sources: readonly string[];
  /** The `ansible.cfg` that names it. */
  readonly namedBy: string | undefined;
  readonly borrower: string | undefined;
}

/** Two typed inventories are only paired by their path. */
const relations: readonly ((old: Placed, current: Placed) => boolean)[] = [
  (old, current) => old.sources.some((source) => current.sources.includes(source)),
  (old, current) => old.namedBy !== undefined && old.namedBy === current.namedBy,
  // A conversion replaces the sources with a typed inventory beside them, or in their folder.
  (old, { member, name }) =>
    member.path !== undefined &&
    old.sources.some((source) => [source, dirname(source)].includes(dirname(name))),
];

/** Each member is in one pair, alone if it has no counterpart. */
export function pairMembers(
  members: Both<readonly Member[]>,
  roots: Both<string>,
): readonly Both<Member | undefined>[] {
  const placed = mapBoth(
    members,
    (list, key) =>
      new Map(list.map((member) => place(member, roots[key])).map((each) => [each.name, each])),
  );
  const counterparts = new Map([...placed.new].map(([name, each]) => [each, placed.old.get(name)]));
  const unpaired = new Set([...placed.old.values()].filter(({ name }) => !placed.new.has(name)));
  for (const areRelated of relations)
    for (const [current, counterpart] of counterparts) {
      if (counterpart !== undefined) continue;
      const old = [...unpaired].find((each) => mayPair(each, current) && areRelated(each, current));
      counterparts.set(current, old);
      if (old !== undefined) unpaired.delete(old);
    }
  return [
    ...[...counterparts].map(([current, old]) => ({ old: old?.member, new: current.member })),
    ...[...unpaired].map(({ member }) => ({ old: member, new: undefined })),
  ];
}

function mayPair(old: Placed, current: Placed): boolean {
  return old.borrower === current.borrower && !(old.member.path && current.member.path);
}

function place(member: Member, root: string): Placed {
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
