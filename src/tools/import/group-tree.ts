/**
 * Sorts Ansible's groups by ascending precedence (depth, then priority, then name; `all` first),
 * and finds each host's groups. Hosts in the same groups share one membership object, so that they
 * are processed together.
 */
import type { Node } from '../../formats/yaml/node.js';
import { identical } from '../../inventory/resolve/unify.js';
import { memo } from '../../base/data/memo.js';
import { byCodePoint } from '../../base/data/order.js';
import {
  noVariables,
  type AnsibleInventory,
  type Variables,
} from '../../ansible/ask/ansible-document.js';

/** A group; `rank` is its index in `GroupTree.groups`. */
export interface RankedGroup {
  readonly name: string;
  readonly rank: number;
  /** The length of the longest path from `all`, which has depth 0. */
  readonly depth: number;
  readonly priority: number;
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
  readonly groups: readonly RankedGroup[];
  readonly hosts: string[];
}

export interface GroupTree {
  /** By rank: `all` is the first, `ungrouped` is omitted. */
  readonly groups: readonly RankedGroup[];
  readonly memberships: readonly GroupCombination[];
  /** Host → its membership. */
  readonly membershipOf: ReadonlyMap<string, GroupCombination>;
  /** Group → all its ancestors except `all`. */
  readonly ancestors: ReadonlyMap<string, ReadonlySet<string>>;
}

const priorityName = 'ansible_group_priority';

export function buildGroupTree(inventory: AnsibleInventory): GroupTree {
  const parents = parentsOf(inventory);
  const ancestors = ancestorsOf(parents);
  const direct = directGroups(inventory);
  const closures = new Map(
    inventory.hosts.map((host) => [host, closureOf(direct.get(host) ?? [], ancestors)]),
  );
  const groups = rankGroups(inventory, parents, closures);
  const memberships = membershipsOf(groups, closures);
  const membershipOf = new Map(
    memberships.flatMap((membership) =>
      membership.hosts.map((host) => [host, membership] as const),
    ),
  );
  return { groups, ancestors, memberships, membershipOf };
}

function parentsOf({ groups }: AnsibleInventory): ReadonlyMap<string, string[]> {
  const parents = new Map<string, string[]>();
  for (const name of groups.keys())
    if (name !== 'all' && name !== 'ungrouped') parents.set(name, []);
  for (const { name, children } of groups.values()) {
    if (name === 'all' || name === 'ungrouped') continue;
    for (const child of children) parents.get(child)?.push(name);
  }
  return parents;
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

function closureOf(
  direct: readonly string[],
  ancestors: ReadonlyMap<string, ReadonlySet<string>>,
): ReadonlySet<string> {
  const closure = new Set(direct);
  for (const name of direct)
    for (const ancestor of ancestors.get(name) ?? []) closure.add(ancestor);
  return closure;
}

function rankGroups(
  inventory: AnsibleInventory,
  parents: ReadonlyMap<string, readonly string[]>,
  closures: ReadonlyMap<string, ReadonlySet<string>>,
): RankedGroup[] {
  const depths = new Map<string, number>();
  const depthOf = (name: string): number =>
    memo(
      depths,
      name,
      () =>
        1 +
        (parents.get(name) ?? []).reduce(
          (maxDepth, parent) => Math.max(maxDepth, depthOf(parent)),
          0,
        ),
    );
  const priorities = effectivePriorities(inventory, closures);
  const unranked = [...parents].map(([name, parentNames]) => {
    const priority = priorities.get(name);
    const vars = inventory.groupVars.get(name) ?? noVariables;
    return {
      name,
      depth: depthOf(name),
      priority: priority ?? 1,
      parents: parentNames,
      vars: priority === undefined ? vars : without(vars, priorityName),
    };
  });
  unranked.sort(
    (a, b) => a.depth - b.depth || a.priority - b.priority || byCodePoint(a.name, b.name),
  );
  const allGroup = {
    name: 'all',
    depth: 0,
    priority: 1,
    parents: [],
    vars: inventory.groupVars.get('all') ?? noVariables,
  };
  return [allGroup, ...unranked].map((group, rank) => ({ ...group, rank }));
}

/**
 * Returns the priority of each group whose `ansible_group_priority` takes effect. Hosts never see
 * such a priority. One set in a variables file has no effect, and hosts get it as an ordinary
 * variable.
 */
function effectivePriorities(
  { groupVars, final }: AnsibleInventory,
  closures: ReadonlyMap<string, ReadonlySet<string>>,
): ReadonlyMap<string, number> {
  const priorities = new Map<string, { readonly number: number; readonly value: Node }>();
  for (const [name, vars] of groupVars) {
    const value = vars.get(priorityName);
    if (value?.kind === 'int') priorities.set(name, { number: Number(value.value), value });
  }
  if (priorities.size === 0) return new Map();
  for (const [host, closure] of closures) {
    const hostValue = final.get(host)?.get(priorityName);
    if (hostValue === undefined) continue;
    for (const name of closure) {
      const priority = priorities.get(name);
      if (priority !== undefined && identical(priority.value, hostValue)) priorities.delete(name);
    }
  }
  return new Map([...priorities].map(([name, { number }]) => [name, number]));
}

function without(vars: Variables, name: string): Variables {
  return new Map([...vars].filter(([key]) => key !== name));
}

function membershipsOf(
  groups: readonly RankedGroup[],
  closures: ReadonlyMap<string, ReadonlySet<string>>,
): GroupCombination[] {
  const membershipsByRanks = new Map<string, GroupCombination>();
  const byName = new Map(groups.map((group) => [group.name, group]));
  for (const [host, closure] of closures) {
    const ranks = [...closure].map((name) => byName.get(name)?.rank ?? 0).sort((a, b) => a - b);
    const key = ranks.join();
    const membership = memo(membershipsByRanks, key, () => ({
      groups: [0, ...ranks].flatMap((rank) => groups[rank] ?? []),
      hosts: [],
    }));
    membership.hosts.push(host);
  }
  return [...membershipsByRanks.values()];
}
