/**
 * The inventory as Ansible stores it after reading `--list`, with groups and hosts in Ansible's order. This order
 * determines the tree of `ansible-inventory --graph` and the order of hosts that match a pattern. Where Ansible orders
 * by memory address (three or more levels down), the written order is used, which is the one that a typed inventory fixes.
 */
import type { Data } from '../../inventory/model/component-data.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolve.js';
import { memo } from '../../base/data/memo.js';
import { byCodePoint } from '../../base/data/order.js';
import { listLeftOut } from '../../inventory/model/disabled-hosts.js';
import type { Host } from '../../inventory/model/inventory.js';
import { buildGroups, groupOfAll } from '../../inventory/resolve/groups.js';
import { listMembers, withFixedOrder } from './group-order.js';
import { renameGroups } from './rename-groups.js';
import type { OrdinaryGroup } from '../../inventory/resolve/ordinary-group.js';

/** A group with its direct hosts and child groups. */
export interface ReadGroup {
  readonly name: string;
  readonly hosts: readonly string[];
  readonly children: readonly string[];
  readonly vars: Readonly<Record<string, Data>> | undefined;
}

export interface ReadInventory {
  /** `all`, `ungrouped`, then the others in the order in which they are read. */
  readonly groups: ReadonlyMap<string, ReadGroup>;
  /** Every host, in the order in which they are read. */
  readonly hosts: ReadonlySet<string>;
  /** The hosts that a typed inventory keeps from Ansible. */
  readonly disabled?: readonly Host[];
  /** True for a typed inventory, whose order of members is never chance. Those that it lists for that alone count as inherited. */
  readonly isOrderFixed?: boolean;
  /** The hosts of a group and its descendants; empty for an unknown group. */
  membersOf(group: string): readonly string[];
}

/** Builds Ansible's view of an inventory, without the groups that carry values unless they are given. */
export function readBack(
  resolved: ResolvedInventory,
  carriers: readonly Pick<ReadGroup, 'name' | 'hosts'>[] = [],
): ReadInventory {
  if (resolved.ordinaryGroups) return selectGroups(resolved.ordinaryGroups, resolved);
  if (resolved.merged) return selectGroups(mergeGroups(resolved.merged, carriers), resolved);
  const outputGroups = [
    ...buildGroups(resolved),
    ...carriers.map(({ name, hosts }) => ({
      name,
      hosts: [...hosts],
      children: [],
      vars: undefined,
    })),
  ].sort((a, b) => byCodePoint(a.name, b.name));
  const allGroup = groupOfAll(resolved, outputGroups);
  const printed = [...outputGroups, allGroup].sort((a, b) => byCodePoint(a.name, b.name));
  const sources = resolved.hasRenamedGroups === true ? renameGroups(printed) : printed;
  const byName = new Map(sources.map((group) => [group.name, group]));
  const groups = new Map<string, ReadGroup>();
  const add = (name: string): void => {
    const group = byName.get(name);
    if (group === undefined || groups.has(name)) return;
    const children =
      name === 'all'
        ? ['ungrouped', ...group.children.filter((child) => child !== 'ungrouped')]
        : group.children;
    groups.set(name, { name, hosts: group.hosts, children, vars: group.vars });
  };
  for (const name of ['all', 'ungrouped']) add(name);
  for (const { name, children } of sources)
    for (const groupName of [name, ...children]) add(groupName);
  const hosts = new Set(withFixedOrder(sources).flatMap((group) => group.hosts));
  const disabled = listLeftOut(resolved.inventory);
  return { groups, hosts, disabled, isOrderFixed: true, membersOf: memberFinder(groups) };
}

/** Ansible was told neither the variables of a typed inventory's groups, nor its carrier groups. */
function mergeGroups(
  { typed, whole }: NonNullable<ResolvedInventory['merged']>,
  carriers: readonly Pick<ReadGroup, 'name' | 'hosts'>[],
): readonly ReadGroup[] {
  const own = readBack(typed).groups;
  const names = carriers.map(({ name }) => name);
  return [
    ...(whole.ordinaryGroups ?? []).map(({ name, hosts, children }) => ({
      name,
      hosts,
      children: name === 'all' ? [...children, ...names] : children,
      vars: own.get(name)?.vars,
    })),
    ...carriers.map(({ name, hosts }) => ({ name, hosts, children: [], vars: undefined })),
  ];
}

/** The groups that Ansible has read, with only the selected hosts. */
function selectGroups(
  read: readonly (OrdinaryGroup | ReadGroup)[],
  resolved: ResolvedInventory,
): ReadInventory {
  const hosts = new Set(resolved.hosts.map(({ host }) => host.name));
  const groups = new Map(
    read.map(({ name, children, hosts: own, ...rest }) => [
      name,
      {
        name,
        children,
        hosts: own.filter((host) => hosts.has(host)),
        vars: 'vars' in rest ? rest.vars : undefined,
      },
    ]),
  );
  return { groups, hosts, membersOf: memberFinder(groups) };
}

function memberFinder(groups: ReadonlyMap<string, ReadGroup>): ReadInventory['membersOf'] {
  const membersByGroup = new Map<string, readonly string[]>();
  return (name) => memo(membersByGroup, name, () => listMembers(groups, name));
}
