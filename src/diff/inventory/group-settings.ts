/** Compares what only groups show: the order of their children, and their variables under `group_variables`. */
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
import { actionOf, type Change, type Side } from '../model.js';
import { differences } from './node-differences.js';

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
  if (sides.includes(undefined)) return [];
  const rename = groupRenamer(old.resolved, current.resolved, renames);
  const before = new Map(
    [...findMainVariables(old.resolved)].map(([group, values]) => [rename(group), values]),
  );
  const after = findMainVariables(current.resolved);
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

function findMainVariables(resolved: ResolvedInventory): ReturnType<typeof findGroupVariables> {
  const secondNames = indexSecondNames(resolved.inventory);
  return new Map([...findGroupVariables(resolved)].filter(([name]) => !secondNames.has(name)));
}

function locateAll(changes: readonly Change[], side: 'old' | 'new'): ReadonlySet<string> {
  const spans = changes.flatMap((change) => change[side]?.span ?? []);
  return new Set(spans.map(({ start, source }) => `${start} ${source.path}`));
}
