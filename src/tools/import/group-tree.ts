/**
 * Sorts Ansible's groups by ascending precedence (depth, then priority, then name; `all` first),
 * and finds each host's groups. Hosts in the same groups share one membership object, so that they
 * are processed together.
 */
import type { Node } from '../../formats/yaml/node.js';
import { identical } from '../../inventory/resolve/unify.js';
import { memo } from '../../base/data/memo.js';
import {
  noVariables,
  type AnsibleInventory,
  type Variables,
} from '../../ansible/ask/ansible-document.js';
import {
  findParents,
  rankGroups,
  rankOfAll,
  rankAllGroups,
  type GroupLinks,
} from '../../inventory/vars-files/group-ranks.js';
import type { RankedGroup } from '../../inventory/resolve/layer.js';

/** A group; `rank` is its index in `GroupTree.groups`. */
export interface ImportedGroup extends RankedGroup {
  readonly rank: number;
  /** The names of its parents except `all`, in the order of the sources. */
  readonly parents: readonly string[];
  /**
   * The group's merged variables; values from files override inline ones. `ansible_group_priority`
   * is excluded if it takes effect as a priority.
   */
  readonly vars: Variables;
}

/**
 * A set of groups and the hosts that belong to exactly that set. The groups include `all` and are
 * sorted by rank.
 */
export interface GroupCombination {
  readonly groups: readonly ImportedGroup[];
  readonly hosts: string[];
}

export interface GroupTree {
  /** By rank: `all` is the first, `ungrouped` is omitted. */
  readonly groups: readonly ImportedGroup[];
  readonly memberships: readonly GroupCombination[];
  /** Host → its membership. */
  readonly membershipOf: ReadonlyMap<string, GroupCombination>;
  /** Group → all its ancestors except `all`. */
  readonly ancestors: ReadonlyMap<string, ReadonlySet<string>>;
}

export const priorityName = 'ansible_group_priority';

export function buildGroupTree(inventory: AnsibleInventory): GroupTree {
  const links = [...inventory.groups.values()].filter(({ name }) => name !== 'ungrouped');
  const parents = findParents(links);
  const priorities = effectivePriorities(inventory, rankGroups(links));
  const prioritized = withPriorities(links, priorities);
  const groups = [rankOfAll, ...rankAllGroups(prioritized)].map((group, rank): ImportedGroup => {
    const vars = inventory.groupVars.get(group.name) ?? noVariables;
    const isPrioritized = rank > 0 && priorities.has(group.name);
    const own = isPrioritized ? new Map([...vars].filter(([key]) => key !== priorityName)) : vars;
    return { ...group, rank, parents: parents.get(group.name) ?? [], vars: own };
  });
  const byName = new Map(groups.map((group) => [group.name, group]));
  const groupsOf = rankGroups(prioritized);
  const memberships = new Map<string, GroupCombination>();
  const membershipOf = new Map<string, GroupCombination>();
  for (const host of inventory.hosts) {
    const names = ['all', ...groupsOf(host).map(({ name }) => name)];
    const membership = memo(memberships, names.join('\n'), () => ({
      groups: names.flatMap((name) => byName.get(name) ?? []),
      hosts: [],
    }));
    membership.hosts.push(host);
    membershipOf.set(host, membership);
  }
  const ancestors = ancestorsOf(
    new Map(groups.slice(1).map((group) => [group.name, group.parents])),
  );
  return { groups, ancestors, memberships: [...memberships.values()], membershipOf };
}

function withPriorities(
  groups: readonly GroupLinks[],
  priorities: ReadonlyMap<string, number>,
): readonly GroupLinks[] {
  return groups.map((group) => ({ ...group, priority: priorities.get(group.name) }));
}

function ancestorsOf(
  parents: ReadonlyMap<string, readonly string[]>,
): ReadonlyMap<string, ReadonlySet<string>> {
  return new Map(
    [...parents].map(([name, parentNames]) => {
      const reached = new Set(parentNames);
      for (const ancestor of reached)
        for (const parent of parents.get(ancestor) ?? []) reached.add(parent);
      return [name, reached];
    }),
  );
}

/** Host → the groups that list it, except `all` and `ungrouped`. */
export function directGroups({
  groups,
}: Pick<AnsibleInventory, 'groups'>): ReadonlyMap<string, readonly string[]> {
  const direct = new Map<string, string[]>();
  for (const { name, hosts } of groups.values()) {
    if (name === 'all' || name === 'ungrouped') continue;
    for (const host of hosts) {
      memo(direct, host, () => []).push(name);
    }
  }
  return direct;
}

/**
 * Returns the priority of each group whose `ansible_group_priority` takes effect. Hosts never see
 * such a priority. One set in a variables file has no effect, and hosts get it as an ordinary
 * variable.
 */
function effectivePriorities(
  { groupVars, final }: AnsibleInventory,
  groupsOf: (host: string) => readonly RankedGroup[],
): ReadonlyMap<string, number> {
  const priorities = new Map<string, { readonly number: number; readonly value: Node }>();
  for (const [name, vars] of groupVars) {
    const value = vars.get(priorityName);
    if (value?.kind === 'int') priorities.set(name, { number: Number(value.value), value });
  }
  if (priorities.size === 0) return new Map();
  for (const [host, variables] of final) {
    const hostValue = variables.get(priorityName);
    if (hostValue === undefined) continue;
    for (const { name } of groupsOf(host)) {
      const priority = priorities.get(name);
      if (priority !== undefined && identical(priority.value, hostValue)) priorities.delete(name);
    }
  }
  return new Map([...priorities].map(([name, { number }]) => [name, number]));
}
