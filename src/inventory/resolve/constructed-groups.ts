/**
 * The groups that expressions create: their hosts, their children, and the expression behind each.
 * Groups with the same name are merged. They cannot take a name that belongs to a tag, a service, a
 * host or Ansible, but a tag's group may be their parent.
 */
import type { Inventory } from '../model/inventory.js';
import { serviceGroup, tagGroup } from '../model/safe-name.js';
import { memo } from '../../base/data/memo.js';
import { isReservedKey } from '../../base/text/reserved-keys.js';
import type { Span } from '../../base/source/source.js';
import type { FaultCollector } from './expression-faults.js';

/** An expression in the `ansible` section that creates a group. */
export interface GroupOrigin {
  readonly section: 'groups' | 'keyed_groups';
  /** The source of the expression. */
  readonly text: string;
  readonly span: Span;
}

export interface ConstructedGroup {
  readonly name: string;
  /** Host name → the expression that added it, in file order. Empty for a tag's group. */
  readonly hosts: Map<string, GroupOrigin>;
  /** Child group → the expression that added it. */
  readonly children: Map<string, GroupOrigin>;
}

/** The owner of a name that is already taken. */
export interface GroupOwner {
  readonly kind: 'tag' | 'service' | 'host' | 'ansible';
  /** Its description in messages. */
  readonly phrase: string;
  readonly span: Span | undefined;
}

/** The state that is shared while groups are constructed. */
export interface GroupContext {
  readonly inventory: Inventory;
  readonly groups: Map<string, ConstructedGroup>;
  readonly ownerOf: (name: string) => GroupOwner | undefined;
  readonly faults: FaultCollector;
}

/** Constructed groups by name, including tag groups that are their parents. */
export type ConstructedGroups = ReadonlyMap<string, ConstructedGroup>;

/** Returns the group `name`, creating it if necessary. */
export function groupNamed(groups: Map<string, ConstructedGroup>, name: string): ConstructedGroup {
  return memo(groups, name, () => ({ name, hosts: new Map(), children: new Map() }));
}

/** Whether `descendant` is `group` or is nested in it. */
export function isWithin(groups: ConstructedGroups, group: string, descendant: string): boolean {
  const reached = new Set([group]);
  for (const name of reached) {
    if (name === descendant) return true;
    for (const child of groups.get(name)?.children.keys() ?? []) reached.add(child);
  }
  return false;
}

/**
 * Returns a function that finds the owner of a name. Expressions cannot use a name that has one.
 */
export function nameOwners({
  tags,
  services,
  hosts,
  ansible,
}: Inventory): (name: string) => GroupOwner | undefined {
  const owners = new Map<string, GroupOwner>();
  if (ansible.serviceGroups) {
    for (const service of services.values()) {
      const owner: GroupOwner = {
        kind: 'service',
        phrase: `service \`${service.name}\``,
        span: service,
      };
      owners
        .set(serviceGroup(service.name), owner)
        .set(serviceGroup(service.name, 'absent'), owner);
    }
  }
  for (const tag of tags.values())
    owners.set(tagGroup(tag.name, ansible), {
      kind: 'tag',
      phrase: `tag \`${tag.name}\``,
      span: tag,
    });
  const ansibleOwner: GroupOwner = { kind: 'ansible', phrase: 'Ansible itself', span: undefined };
  for (const name of ['all', 'ungrouped', '_meta']) owners.set(name, ansibleOwner);
  const hostsByName = new Map(hosts.map((host) => [host.name, host]));
  return (name) => {
    const owner = isReservedKey(name) ? ansibleOwner : owners.get(name);
    const host = owner === undefined ? hostsByName.get(name) : undefined;
    return host === undefined
      ? owner
      : { kind: 'host', phrase: `host \`${name}\``, span: host.definition.name };
  };
}

/** A group of a host, and the expression that added the host directly or through a child group. */
export interface Membership {
  readonly group: string;
  readonly by: GroupOrigin;
}

/** The direct parents of each host and each group. */
interface Parents {
  readonly ofHosts: ReadonlyMap<string, readonly Membership[]>;
  readonly ofGroups: ReadonlyMap<string, readonly Membership[]>;
}

const parentsOf = new WeakMap<ConstructedGroups, Parents>();

/** Returns a host's constructed groups, unsorted. Call it only after all groups are constructed. */
export function membershipsOf(groups: ConstructedGroups, host: string): Membership[] {
  const parents = memo(parentsOf, groups, () => ({
    ofHosts: membershipsBy(groups, ({ hosts }) => hosts),
    ofGroups: membershipsBy(groups, ({ children }) => children),
  }));
  const originsByGroup = new Map<string, GroupOrigin>();
  for (const { group, by } of parents.ofHosts.get(host) ?? []) originsByGroup.set(group, by);
  for (const name of originsByGroup.keys()) {
    for (const { group, by } of parents.ofGroups.get(name) ?? [])
      if (!originsByGroup.has(group)) originsByGroup.set(group, by);
  }
  return [...originsByGroup].map(([group, by]) => ({ group, by }));
}

function membershipsBy(
  groups: ConstructedGroups,
  membersOf: (group: ConstructedGroup) => ReadonlyMap<string, GroupOrigin>,
): ReadonlyMap<string, readonly Membership[]> {
  const byMember = new Map<string, Membership[]>();
  for (const group of groups.values())
    for (const [member, by] of membersOf(group)) {
      memo(byMember, member, () => []).push({ group: group.name, by });
    }
  return byMember;
}
