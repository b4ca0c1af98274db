/** How Ansible ranks the groups of a host: by depth, then priority, then name. Works on any tree of groups. */
import { memo, oncePerObject } from '../../base/data/memo.js';
import { byCodePoint } from '../../base/data/order.js';
import { reachableFrom } from '../../base/data/reachable.js';
import type { RankedGroup } from '../resolve/layer.js';

export interface GroupLinks {
  readonly name: string;
  readonly hosts: readonly string[];
  readonly children: readonly string[];
  /** `ansible_group_priority` as the inventory sets it on the group. */
  readonly priority?: number | undefined;
  readonly prioritySpan?: RankedGroup['prioritySpan'];
  /** For the second name of a tag: the main one. */
  readonly sameAs?: string;
}

export const rankOfAll: RankedGroup = { name: 'all', depth: 0, priority: 1 };

/**
 * Returns a function that lists all groups of a host except `all`, lowest precedence first. Hosts
 * with the same groups share the list. `addedGroups` are those that a host joins during a play.
 */
export function rankGroups(
  groups: readonly GroupLinks[],
  addedGroups: (host: string) => readonly string[] = () => [],
): (host: string) => readonly RankedGroup[] {
  const { direct, rank } = indexGroups(groups);
  return (host) => {
    const [listed, added] = [direct.get(host) ?? [], addedGroups(host)];
    return rank(
      added.length === 0 ? listed : [...listed.filter((name) => name !== 'ungrouped'), ...added],
    );
  };
}

interface GroupIndex {
  /** The groups that list a host. */
  readonly direct: ReadonlyMap<string, readonly string[]>;
  /** These groups and all above them. */
  readonly rank: (own: readonly string[]) => readonly RankedGroup[];
}

const indexGroups = oncePerObject((groups: readonly GroupLinks[]): GroupIndex => {
  const parents = findParents(groups);
  const direct = new Map<string, string[]>();
  for (const { name, hosts } of groups)
    if (name !== 'all') for (const host of hosts) memo(direct, host, () => []).push(name);
  const rankGroup = createRanker(groups, parents);
  const lists = new Map<string, readonly RankedGroup[]>();
  const rank: GroupIndex['rank'] = (own) =>
    memo(lists, own.join('\n'), () =>
      [...reachableFrom(own, (name) => parents.get(name))].map(rankGroup).sort(byPrecedence),
    );
  return { direct, rank };
});

/** The groups with more children. */
export function addLinks(
  groups: readonly GroupLinks[],
  added: readonly GroupLinks[],
): readonly GroupLinks[] {
  if (added.length === 0) return groups;
  const byName = new Map(groups.map((group) => [group.name, group]));
  for (const link of added) {
    const own = byName.get(link.name) ?? link;
    byName.set(link.name, { ...own, children: [...new Set([...own.children, ...link.children])] });
    for (const name of link.children) memo(byName, name, () => ({ name, hosts: [], children: [] }));
  }
  return [...byName.values()];
}

/** Ranks every group but `all`, whether or not it has hosts. Lowest precedence first. */
export function rankAllGroups(groups: readonly GroupLinks[]): readonly RankedGroup[] {
  const names = groups.map(({ name }) => name).filter((name) => name !== 'all');
  return names.map(createRanker(groups, findParents(groups))).sort(byPrecedence);
}

function byPrecedence(a: RankedGroup, b: RankedGroup): number {
  return a.depth - b.depth || a.priority - b.priority || byCodePoint(a.name, b.name);
}

/** Group → its parents except `all`. */
export function findParents(groups: readonly GroupLinks[]): ReadonlyMap<string, readonly string[]> {
  const parents = new Map<string, string[]>();
  for (const { name, children } of groups)
    if (name !== 'all') for (const child of children) memo(parents, child, () => []).push(name);
  return parents;
}

function createRanker(
  groups: readonly GroupLinks[],
  parents: ReadonlyMap<string, readonly string[]>,
): (name: string) => RankedGroup {
  const depths = measureDepths(groups, parents);
  const byName = new Map(groups.map((group) => [group.name, group]));
  return (name) => {
    const { priority = 1, prioritySpan } = byName.get(name) ?? {};
    return { name, depth: depths.get(name) ?? 1, priority, ...(prioritySpan && { prioritySpan }) };
  };
}

/** Visits each group after all its parents. Groups in a cycle get no depth. */
function measureDepths(
  groups: readonly GroupLinks[],
  parents: ReadonlyMap<string, readonly string[]>,
): ReadonlyMap<string, number> {
  const children = new Map(groups.map((group) => [group.name, group.children]));
  const waiting = new Map([...parents].map(([name, { length }]) => [name, length]));
  const ready = [...children.keys()].filter((name) => name !== 'all' && !parents.has(name));
  const depths = new Map(ready.map((name) => [name, 1]));
  for (const name of ready)
    for (const child of children.get(name) ?? []) {
      depths.set(child, Math.max(depths.get(child) ?? 0, (depths.get(name) ?? 0) + 1));
      waiting.set(child, (waiting.get(child) ?? 0) - 1);
      if (waiting.get(child) === 0) ready.push(child);
    }
  return depths;
}
