/**
 * The groups that Ansible receives (`docs/ansible.md`, "Groups and variables"):
 * - a group for each name of a tag, containing the hosts that the tag lists, and then those that name it;
 * - groups for each service, containing the hosts where it is present or absent;
 * - the groups created by expressions;
 * - `all` and `ungrouped`.
 */
import type { Data } from '../model/component-data.js';
import type { Inventory } from '../model/inventory.js';
import { definitionVariables } from '../model/definition-variable.js';
import { serviceGroup, tagGroup } from '../model/safe-name.js';
import { indexSecondNames, listNamesOfGroup } from '../model/tag-groups.js';
import type { ResolvedInventory } from './resolved-host.js';
import { isDisabled } from '../model/disabled-hosts.js';
import type { Assignment } from './services.js';
import { byCodePoint } from '../../base/data/order.js';
import { oncePerObject } from '../../base/data/memo.js';
import type { Span } from '../../base/source/source.js';
import { definitionData } from '../model/definition-data.js';

export interface Group {
  readonly name: string;
  /** Host names in file order, after those that a tag lists. */
  readonly hosts: string[];
  /** Child groups, in the order of `child_order`. */
  readonly children: readonly string[];
  readonly vars: Readonly<Record<string, Data>> | undefined;
  /** The `priority` of its tag. */
  readonly priority?: number | undefined;
  readonly prioritySpan?: Span | undefined;
  /** For the second name of a tag: the main one. */
  readonly sameAs?: string;
  /** The variables that it carries for hosts, as they are printed. */
  readonly entries?: readonly string[];
}

/** Every group except `all`, in code point order; includes `ungrouped`. */
export function buildGroups({
  inventory,
  hosts,
  groups: expressionGroups,
  withDisabled,
}: ResolvedInventory): Group[] {
  // 1. Make the groups of tags and services, still empty. Those of expressions have their hosts already.
  const groupsByTag = tagGroups(inventory, expressionGroups);
  const groupsByService = serviceGroups(inventory);
  const tagGroupNames = new Set([...groupsByTag.values()].map((group) => group.name));
  const constructedGroups = [...expressionGroups.values()]
    .filter((group) => !tagGroupNames.has(group.name))
    .map((group): Group => ({
      name: group.name,
      hosts: [...group.hosts.keys()],
      children: orderChildren(inventory, [...group.children.keys()]),
      vars: undefined,
    }));

  // 2. Put each host into its groups. A host that is only in groups of services is `ungrouped`.
  const hostsOfConstructed = new Set(constructedGroups.flatMap((group) => group.hosts));
  const ungrouped: Group = { name: 'ungrouped', hosts: [], children: [], vars: undefined };
  for (const { host, services } of hosts) {
    let hasTag = false;
    for (const name of host.definition.tags.names) {
      const group = groupsByTag.get(name);
      if (group === undefined) continue;
      hasTag = true;
      if (group.hosts.at(-1) !== host.name) group.hosts.push(host.name);
    }
    for (const assignment of services)
      groupsByService.get(keyOfGroup(assignment))?.hosts.push(host.name);
    if (!hasTag && !hostsOfConstructed.has(host.name)) ungrouped.hosts.push(host.name);
  }

  // 3. Move the hosts that a tag lists to the front of its group.
  for (const [tag, listed] of inventory.listedHosts ?? []) {
    const group = groupsByTag.get(tag);
    if (group !== undefined)
      groupsByTag.set(tag, { ...group, hosts: putFirst(listed, group.hosts) });
  }

  return [
    ...[...groupsByTag].flatMap(([tag, group]) =>
      indexSecondNames(inventory).has(tag)
        ? [group, { ...group, name: tag, sameAs: group.name }]
        : group,
    ),
    ...withoutEmptyAbsent(groupsByService, withDisabled),
    ...constructedGroups,
    ungrouped,
  ].sort((a, b) => byCodePoint(a.name, b.name));
}

/** The group `all`: every host, and every group without a parent. */
export function groupOfAll(
  { hosts, inventory }: ResolvedInventory,
  groups: readonly Group[],
): Group {
  const nested = new Set(groups.flatMap((group) => group.children));
  return {
    name: 'all',
    hosts: hosts.map(({ host }) => host.name),
    children: orderChildren(
      inventory,
      groups.flatMap(({ name, sameAs }) => (sameAs !== undefined || nested.has(name) ? [] : name)),
    ),
    vars: undefined,
  };
}

/** Maps each tag to its main group, which has no hosts yet. */
function tagGroups(
  inventory: Inventory,
  expressionGroups: ResolvedInventory['groups'],
): Map<string, Group> {
  const children = childGroups(inventory);
  const tags = new Map<string, Group>();
  for (const [tag, { priority, prioritySpan }] of inventory.tags) {
    const name = tagGroup(tag, inventory.ansible);
    tags.set(tag, {
      name,
      hosts: [],
      children: orderChildren(inventory, [
        ...(children.get(tag) ?? []),
        ...(expressionGroups.get(name)?.children.keys() ?? []),
      ]),
      vars: undefined,
      priority,
      prioritySpan,
    });
  }
  return tags;
}

/** Maps each tag to the main names of its child groups, one for each tag that includes it. */
function childGroups({ tags, ansible }: Inventory): ReadonlyMap<string, ReadonlySet<string>> {
  const children = new Map<string, Set<string>>();
  for (const tag of tags.values()) {
    for (const { name } of tag.includes) {
      const childNames = children.get(name) ?? new Set<string>();
      children.set(name, childNames.add(tagGroup(tag.name, ansible)));
    }
  }
  return children;
}

/** Maps keys such as `present nginx` and `absent nginx` to their groups, which have the service's components and no hosts yet. */
function serviceGroups(inventory: Inventory): Map<string, Group> {
  const { services, ansible } = inventory;
  const groups = new Map<string, Group>();
  if (!ansible.serviceGroups) return groups;
  for (const service of services.values()) {
    const definition = definitionData(service.components);
    const vars = Object.fromEntries(definitionVariables(service).map((name) => [name, definition]));
    for (const state of ['present', 'absent'] as const) {
      groups.set(`${state} ${service.name}`, {
        name: serviceGroup(service.name, state),
        hosts: [],
        children: [],
        vars,
      });
    }
  }
  return groups;
}

/** The key of an assignment in the result of `serviceGroups`. */
function keyOfGroup({ service, tagService }: Assignment): string {
  return `${tagService.state} ${service.name}`;
}

/** Moves the listed hosts to the front, in their order. Those that are disabled or not selected are no members. */
function putFirst(listed: readonly string[], members: readonly string[]): string[] {
  const others = new Set(members);
  const first = listed.filter((name) => others.delete(name));
  return [...first, ...others];
}

/** Lists the groups of services. The group for the state `absent` is left out if it has no host, not even a disabled one. */
function withoutEmptyAbsent(
  groupsByService: ReadonlyMap<string, Group>,
  withDisabled: ResolvedInventory | undefined,
): Group[] {
  const keysOfDisabled = new Set(
    withDisabled?.hosts.flatMap(({ host, services }) =>
      isDisabled(host) ? services.map(keyOfGroup) : [],
    ),
  );
  return [...groupsByService]
    .filter(
      ([key, group]) =>
        !key.startsWith('absent ') || group.hosts.length > 0 || keysOfDisabled.has(key),
    )
    .map(([, group]) => group);
}

const tagPositions = /* @__PURE__ */ oncePerObject(
  ({ tags, ansible }: Inventory) =>
    new Map([...tags.keys()].map((tag, position) => [tagGroup(tag, ansible), position])),
);

/** Sorts the main names of child groups. A second name follows its main one, so that it moves no host. */
function orderChildren(inventory: Inventory, names: string[]): readonly string[] {
  return sortChildren(inventory, names).flatMap((name) => listNamesOfGroup(name, inventory));
}

/** Sorts child groups by name. With `child_order: written`, the groups of tags come first, in the order of their definitions. */
function sortChildren(inventory: Inventory, names: string[]): readonly string[] {
  names.sort(byCodePoint);
  if (inventory.ansible.childOrder === 'alphabetical') return names;
  const positions = tagPositions(inventory);
  const locate = (name: string): number => positions.get(name) ?? positions.size;
  return names.sort((left, right) => locate(left) - locate(right));
}
