/**
 * Which hosts of a group have no fixed position in it. Ansible lists a group's own hosts, then those of its children,
 * and then goes on level by level. It keeps the groups of a level in a Python set, so here `groups.choir` starts with
 * the hosts of `altos` in one run, and with those of `basses` in another:
 *
 *     [choir:children]  high, low
 *     [high:children]   altos
 *     [low:children]    basses
 *
 * A typed inventory leaves nothing to chance: it lists all members of such a group as the group's own hosts.
 */
import { memo, oncePerObject } from '../../base/data/memo.js';
import { reachableFrom } from '../../base/data/reachable.js';
import { findParents, type GroupLinks } from '../../inventory/vars-files/group-ranks.js';

/** The groups of an inventory, as Ansible has read them. */
interface ReadInventory {
  readonly groups: ReadonlyMap<string, GroupLinks>;
  readonly isOrderFixed?: boolean;
  membersOf(group: string): readonly string[];
}

const unorderedByGroup = oncePerObject(
  (_inventory: ReadInventory) => new Map<string, ReadonlySet<string>>(),
);

/** The hosts of a group that have no fixed position. Empty if Ansible always lists them in the same order. */
export function findUnorderedHosts(inventory: ReadInventory, group: string): ReadonlySet<string> {
  return memo(unorderedByGroup(inventory), group, () =>
    inventory.isOrderFixed ? new Set() : walkLevels(inventory.groups, group),
  );
}

export function hasFixedOrder(inventory: ReadInventory, group: string): boolean {
  return findUnorderedHosts(inventory, group).size === 0;
}

/** The number of hosts at the start of the group whose positions are fixed. */
export function countOrderedHosts(inventory: ReadInventory, group: string): number {
  const unordered = findUnorderedHosts(inventory, group);
  const members = inventory.membersOf(group);
  return unordered.size === 0 ? members.length : members.findIndex((host) => unordered.has(host));
}

/** Whether a subscript that selects these hosts of the group may select others in another run. */
export function isPickedByChance(
  inventory: ReadInventory,
  group: string,
  picked: Iterable<string>,
): boolean {
  const unordered = findUnorderedHosts(inventory, group);
  const count = unordered.size === 0 ? 0 : [...picked].filter((host) => unordered.has(host)).length;
  return count > 0 && count < unordered.size;
}

/** The distinct hosts of a group and its descendants, level by level. */
export function listMembers(groups: ReadonlyMap<string, GroupLinks>, name: string): string[] {
  const descendants = reachableFrom([name], (group) => groups.get(group)?.children);
  return [...new Set([...descendants].flatMap((group) => groups.get(group)?.hosts ?? []))];
}

/** Gives each group whose order would be chance all its members as `hosts`. The groups above it follow, since they list its hosts. */
export function withFixedOrder<Group extends GroupLinks>(
  groups: readonly Group[],
): readonly Group[] {
  const byName = new Map(groups.map((group) => [group.name, group]));
  // A group with one child has a fixed order if that child has.
  const branches = ({ children }: Group): boolean =>
    children.length > 1 && children.some((child) => byName.get(child)?.children.length);
  const unordered = groups.filter(
    (group) => branches(group) && walkLevels(byName, group.name).size > 0,
  );
  if (unordered.length === 0) return groups;
  const parents = findParents(groups);
  const fixed = reachableFrom(
    unordered.map(({ name }) => name),
    (name) => parents.get(name),
  );
  return groups.map((group) =>
    fixed.has(group.name) ? { ...group, hosts: listMembers(byName, group.name) } : group,
  );
}

function walkLevels(groups: ReadonlyMap<string, GroupLinks>, group: string): ReadonlySet<string> {
  const unordered = new Set<string>();
  const seenGroups = new Set([group]);
  const seenHosts = new Set<string>();
  const listNewHosts = (siblings: readonly string[]): readonly string[] => [
    ...new Set(
      siblings
        .flatMap((name) => groups.get(name)?.hosts ?? [])
        .filter((host) => !seenHosts.has(host)),
    ),
  ];
  // A level has one list for each parent, with the children of that parent. The order within a list is fixed.
  for (let level = [[group]]; level.length > 0;) {
    const blocks = level.map(listNewHosts).filter((hosts) => hosts.length > 0);
    const isFixed = new Set(blocks.map((hosts) => hosts.join('\n'))).size < 2;
    for (const host of blocks.flat()) {
      seenHosts.add(host);
      if (!isFixed) unordered.add(host);
    }
    const parents = new Set(level.flat());
    for (const parent of parents) seenGroups.add(parent);
    level = [...parents].map((parent) =>
      (groups.get(parent)?.children ?? []).filter((child) => !seenGroups.has(child)),
    );
  }
  return unordered;
}

/** The name of a group or host in a pattern such as `web[0]` or `web[1:3]`. */
export function withoutSubscript(pattern: string): string {
  return pattern.replace(/\[[-\d:]+\]$/, '');
}
