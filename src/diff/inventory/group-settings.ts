/** Compares what only groups show: the order of their children, and their variables. */
import { findGroupVariables } from '../../inventory/resolve/group-variables.js';
import { buildGroups, type Group } from '../../inventory/resolve/groups.js';
import { byCodePoint } from '../../base/data/order.js';
import { variableName } from '../../inventory/model/safe-name.js';
import {
  indexSecondNames,
  indexTagsByGroup,
  listTagGroups,
} from '../../inventory/model/tag-groups.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import type { Node } from '../../formats/yaml/node.js';
import { jsonValue, nodeValue } from './compared-values.js';
import type { TagRenames } from './match-tags.js';
import { actionOf, type Change, type Side } from '../model/model.js';
import { differences } from '../../inventory/resolve/node-differences.js';
import { hasDefaults } from '../../inventory/model/has-defaults.js';
import { listAllDefaults, listDefaults } from '../../inventory/resolve/defaults.js';

/** Maps the old name of a group to its new one. */
export function groupRenamer(
  old: ResolvedInventory,
  current: ResolvedInventory,
  renames: TagRenames,
): (group: string) => string {
  const names = new Map(
    [...renames].flatMap(([oldTag, newTag]) => {
      const newNames = listTagGroups(newTag, current.inventory);
      return listTagGroups(oldTag, old.inventory).map(
        (name, index) => [name, newNames[index] ?? name] as const,
      );
    }),
  );
  return (group) => names.get(group) ?? group;
}

/** Reports groups whose remaining children change places, which changes the order of their hosts. */
export function compareChildOrder(old: Side, current: Side, renames: TagRenames): Change[] {
  const sides = [old, current].map(({ resolved }) => resolved.inventory.ansible.childOrder);
  if (!sides.includes('written')) return [];
  const rename = groupRenamer(old.resolved, current.resolved, renames);
  const before = new Map(
    listMainGroups(old.resolved).map(({ name, children }) => [rename(name), children.map(rename)]),
  );
  const tagsByGroup = indexTagsByGroup(current.resolved.inventory);
  return listMainGroups(current.resolved).flatMap(({ name, children }): Change[] => {
    const oldChildren = before.get(name) ?? [];
    const [oldSet, newSet] = [new Set(oldChildren), new Set(children)];
    const oldOrder = oldChildren.filter((child) => newSet.has(child));
    const newOrder = children.filter((child) => oldSet.has(child));
    if (oldOrder.join() === newOrder.join()) return [];
    const hosts = current.resolved.hosts.filter((host) =>
      host.tags.some((tag) => tag === tagsByGroup.get(name)),
    );
    return [
      {
        subject: 'group',
        action: 'changed',
        name,
        keys: ['children'],
        old: { value: jsonValue(oldOrder), span: undefined },
        new: { value: jsonValue(newOrder), span: tagsByGroup.get(name) },
        hosts: hosts.map(({ host }) => host.name),
        cause: undefined,
      },
    ];
  });
}

/** Reports changed variables of groups, unless the same line already shows as a change of hosts. */
export function compareGroupVariables(
  old: Side,
  current: Side,
  renames: TagRenames,
  hostChanges: readonly Change[],
): Change[] {
  const sides = [old, current].map(({ resolved }) => resolved.inventory.ansible.groupVariables);
  if ([old, current].some(({ resolved }) => resolved.ordinaryGroups)) return [];
  const rename = groupRenamer(old.resolved, current.resolved, renames);
  // Where a group has hosts, their values show what its `defaults` do.
  const filled = new Set([
    ...listFilled(old.resolved).map(rename),
    ...listFilled(current.resolved),
  ]);
  const carries = !sides.includes(undefined);
  const before = new Map(
    [...findMainVariables(old.resolved, carries, (group) => filled.has(rename(group)))].map(
      ([group, values]) => [rename(group), values],
    ),
  );
  const after = findMainVariables(current.resolved, carries, (group) => filled.has(group));
  const shown = { old: locateAll(hostChanges, 'old'), new: locateAll(hostChanges, 'new') };
  const { ansible } = current.resolved.inventory;
  const changedNames = new Set(hostChanges.map(({ keys }) => variableName(keys[0] ?? '', ansible)));
  const isShown = (node: Node | undefined, side: 'old' | 'new'): boolean =>
    node !== undefined && shown[side].has(`${node.start} ${node.source.path}`);
  const groups = [...new Set([...before.keys(), ...after.keys()])].sort(byCodePoint);
  return groups.flatMap((group) => {
    const [oldValues, newValues] = [before.get(group), after.get(group)];
    const names = new Set([...(oldValues?.keys() ?? []), ...(newValues?.keys() ?? [])]);
    return [...names].sort(byCodePoint).flatMap((name) =>
      differences(oldValues?.get(name), newValues?.get(name), ['vars', name])
        .filter(
          (difference) =>
            !changedNames.has(name) ||
            !(isShown(difference.old, 'old') || isShown(difference.new, 'new')),
        )
        .map(({ keys, old: oldValue, new: newValue }): Change => ({
          subject: 'group',
          action: actionOf(oldValue, newValue),
          name: group,
          keys,
          old: oldValue && { value: nodeValue(oldValue, newValue, keys), span: oldValue },
          new: newValue && { value: nodeValue(newValue, oldValue, keys), span: newValue },
          hosts: undefined,
          cause: undefined,
        })),
    );
  });
}

/** The groups without the second names of tags, which would repeat each change. */
function listMainGroups(resolved: ResolvedInventory): readonly Group[] {
  const isMain = (name: string): boolean => !indexSecondNames(resolved.inventory).has(name);
  return buildGroups(resolved)
    .filter(({ name }) => isMain(name))
    .map((group) => ({ ...group, children: group.children.filter(isMain) }));
}

/** The groups with `defaults` that have a host. */
function listFilled({ inventory, hosts }: ResolvedInventory): readonly string[] {
  if (!hasDefaults(inventory)) return [];
  const reached = new Set(hosts.flatMap((host) => listDefaults(inventory, host)));
  return [...reached].map(({ group }) => group.name);
}

/** The `defaults` of the groups without hosts, and the `vars` of all groups if they carry those. */
function findMainVariables(
  resolved: ResolvedInventory,
  carries: boolean,
  isFilled: (group: string) => boolean,
): ReturnType<typeof findGroupVariables> {
  const { inventory } = resolved;
  const groups = new Map(carries ? findGroupVariables(resolved) : []);
  for (const name of indexSecondNames(inventory).keys()) groups.delete(name);
  for (const { group, vars } of listAllDefaults(inventory).filter(
    (each) => !isFilled(each.group.name),
  )) {
    const defaults = vars.entries.map(
      ({ key, value }) => [variableName(key, inventory.ansible), value] as const,
    );
    groups.set(group.name, new Map([...defaults, ...(groups.get(group.name) ?? [])]));
  }
  return groups;
}

function locateAll(changes: readonly Change[], side: 'old' | 'new'): ReadonlySet<string> {
  const spans = changes.flatMap((change) => change[side]?.span ?? []);
  return new Set(spans.map(({ start, source }) => `${start} ${source.path}`));
}
