/**
 * Finds the changes of groups that the variables of hosts do not show: another order of a group's children, and other
 * variables on the group itself. If `defaults: {port: 80}` becomes `81` on a group without hosts, no host changes, and
 * this file reports the edit for the group.
 *
 * It concerns *typed* inventories, the `inventory.yaml` of this tool. Their hosts have *tags*, which Ansible sees as
 * groups.
 */
import { findGroupVariables } from '../../inventory/resolve/group-variables.js';
import { buildGroups, type Group } from '../../inventory/resolve/groups.js';
import { variableName } from '../../inventory/model/safe-name.js';
import {
  indexSecondNames,
  indexTagsByGroup,
  listTagGroups,
} from '../../inventory/model/tag-groups.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { keyOfPosition } from './compared-values.js';
import type { TagRenames } from './match-tags.js';
import type { Change } from '../model/model.js';
import { type Difference, differences } from '../../inventory/resolve/node-differences.js';
import { hasDefaults } from '../../inventory/model/has-defaults.js';
import { listAllDefaults, listDefaults } from '../../inventory/resolve/defaults.js';
import { mapBoth, sideKeys, type Both } from '../model/both.js';
import { unite } from '../model/lists.js';
import { toLabelAspects, createChange, toAspects } from './create-change.js';
import { pairByName, findNewOrder } from './pair-lists.js';

/** Reports the groups whose children change places. That matters only with `child_order: written`. */
export function compareChildOrder(sides: Both<ResolvedInventory>, renames: TagRenames): Change[] {
  const { old, new: current } = sides;
  if (![old, current].some(({ inventory }) => inventory.ansible.childOrder === 'written'))
    return [];
  const rename = groupRenamer(sides, renames);
  const oldChildren = new Map(
    listDistinctGroups(old).map(({ name, children }) => [rename(name), children.map(rename)]),
  );
  const tagsByGroup = indexTagsByGroup(current.inventory);
  return listDistinctGroups(current).flatMap(({ name, children }) => {
    const order = findNewOrder(oldChildren.get(name) ?? [], children);
    if (order === undefined) return [];
    const tag = tagsByGroup.get(name);
    const aspects = toLabelAspects(order, tag);
    const members = current.hosts.filter(({ tags }) => tag && tags.includes(tag));
    return {
      ...createChange('group', name, ['children'], aspects),
      hosts: members.map(({ host }) => host.name),
    };
  });
}

/** Reports the changed variables of groups, unless one of the `hostChanges` already shows the same edit. */
export function compareGroupVariables(
  sides: Both<ResolvedInventory>,
  renames: TagRenames,
  hostChanges: readonly Change[],
): Change[] {
  const { old, new: current } = sides;
  // `ordinaryGroups` is set for an inventory in one of Ansible's own formats. Only two typed ones are compared.
  if (old.ordinaryGroups ?? current.ordinaryGroups) return [];
  const rename = groupRenamer(sides, renames);
  // The `defaults` of a group with hosts are left out, because the values of these hosts already show their changes.
  const groupsWithHosts = new Set([
    ...listUsedDefaults(old).map(rename),
    ...listUsedDefaults(current),
  ]);
  // With the option `group_variables`, Ansible gets the `vars` of tags as variables of their groups.
  const hasGroupVariables = [old, current].every(
    ({ inventory }) => inventory.ansible.groupVariables !== undefined,
  );
  const oldVariables = findComparedVariables(old, hasGroupVariables, (group) =>
    groupsWithHosts.has(rename(group)),
  );
  const variablesByGroup = {
    old: new Map([...oldVariables].map(([group, variables]) => [rename(group), variables])),
    new: findComparedVariables(current, hasGroupVariables, (group) => groupsWithHosts.has(group)),
  };
  // If `port: 80` becomes `81` in the `vars` of a tag, the hosts of the tag have a change of `port` at that position,
  // and the group needs none. The name and the position need not come from the same change.
  const shownNames = new Set(
    hostChanges.map(({ keys }) => variableName(keys[0] ?? '', current.inventory.ansible)),
  );
  const shownPositions = mapBoth(
    sides,
    (_, side) => new Set(hostChanges.map((change) => keyOfPosition(change[side]?.span))),
  );
  const isAtShownPosition = (difference: Difference): boolean =>
    sideKeys.some(
      (side) => difference[side] && shownPositions[side].has(keyOfPosition(difference[side])),
    );
  return pairByName(variablesByGroup).flatMap(([group, variables]) =>
    pairByName(variables).flatMap(([name, values]) =>
      differences(values.old, values.new, ['vars', name])
        .filter((difference) => !(shownNames.has(name) && isAtShownPosition(difference)))
        .map((difference) =>
          createChange('group', group, difference.keys, toAspects(difference, difference.keys)),
        ),
    ),
  );
}

/** Returns a function that gives the new name of an old group, which differs if its tag was renamed. */
export function groupRenamer(
  { old, new: current }: Both<ResolvedInventory>,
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

/**
 * All groups, but only one for each tag. A tag may have a second group under another name, which would repeat each
 * change.
 */
function listDistinctGroups(resolved: ResolvedInventory): readonly Group[] {
  const isMain = (name: string): boolean => !indexSecondNames(resolved.inventory).has(name);
  return buildGroups(resolved)
    .filter(({ name }) => isMain(name))
    .map((group) => ({ ...group, children: group.children.filter(isMain) }));
}

/** The names of the groups whose `defaults` some host gets. */
function listUsedDefaults({ inventory, hosts }: ResolvedInventory): readonly string[] {
  if (!hasDefaults(inventory)) return [];
  return unite(hosts, (host) => listDefaults(inventory, host)).map(({ group }) => group.name);
}

/**
 * Maps groups to their variables. These are the `defaults` of the groups without hosts. With `hasGroupVariables`, which
 * stands for the option `group_variables`, they are also the `vars` of all groups.
 */
function findComparedVariables(
  resolved: ResolvedInventory,
  hasGroupVariables: boolean,
  hasHosts: (group: string) => boolean,
): ReturnType<typeof findGroupVariables> {
  const { inventory } = resolved;
  const groups = new Map(hasGroupVariables ? findGroupVariables(resolved) : []);
  for (const name of indexSecondNames(inventory).keys()) groups.delete(name);
  for (const { group, vars } of listAllDefaults(inventory)) {
    if (hasHosts(group.name)) continue;
    const defaults = vars.entries.map(
      ({ key, value }) => [variableName(key, inventory.ansible), value] as const,
    );
    groups.set(group.name, new Map([...defaults, ...(groups.get(group.name) ?? [])]));
  }
  return groups;
}
