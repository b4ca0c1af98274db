/**
 * Compares the groups that the expressions of a typed inventory create, and the options under `ansible` that affect all
 * groups. With `keyed_groups: [{key: os, prefix: os}]`, a host whose `os` changes from `debian` to `rocky` leaves
 * `os_debian` and joins `os_rocky`.
 *
 * Each tag or service has a group too. The hosts that it gives to that group are compared elsewhere, with the tag or
 * service.
 */
import type { AnsibleOptions } from '../../inventory/model/inventory.js';
import { tagGroup } from '../../inventory/model/safe-name.js';
import type { ConstructedGroup, GroupOrigin } from '../../inventory/resolve/constructed-groups.js';
import { byCodePoint } from '../../base/data/order.js';
import { addHost, type SharedChange } from './host-sets.js';
import type { HostPair } from './match-hosts.js';
import type { TagRenames } from './match-tags.js';
import type { Cause, Change, ComparedValue, Side, SideKey } from '../model/model.js';
import { spanAtKeys } from './span-at-keys.js';
import { jsonValue, textValue } from './compared-values.js';
import { mapBoth, sideKeys, type Both } from '../model/both.js';
import {
  createChange,
  createMembershipChange,
  createCause,
  compareLabels,
} from './create-change.js';
import { pairByName, isOnBothSides } from './pair-lists.js';

/** `pairs` has the hosts that both sides have, and `renames` maps the old name of each renamed tag to its new one. */
export function compareGroups(
  sides: Both<Side>,
  pairs: readonly HostPair[],
  renames: TagRenames,
): Change[] {
  const groupOf = (tag: string, side: SideKey): string =>
    tagGroup(tag, sides[side].resolved.inventory.ansible);
  const groupsOfTags = new Set(
    sideKeys.flatMap((side) =>
      [...sides[side].resolved.inventory.tags.keys()].map((tag) => groupOf(tag, side)),
    ),
  );
  // If the tag `web` is renamed to `www`, the loop below meets the groups of both names. It skips that of `web`, and
  // compares the new group of `www` with the old one of `web`.
  const oldNames = new Map(
    [...renames].map(([from, to]) => [groupOf(to, 'new'), groupOf(from, 'old')]),
  );
  const oldNameOf = (name: string): string => oldNames.get(name) ?? name;
  const groupsByName = mapBoth(sides, ({ resolved }) => resolved.groups);
  const oldNamesStillInUse = new Set([...groupsByName.new.keys()].map(oldNameOf));
  return pairByName(groupsByName).flatMap(([name, { old, new: current }]) => {
    const wasRenamed = current === undefined && oldNamesStillInUse.has(name);
    if (wasRenamed) return [];
    const groups = { old: current ? groupsByName.old.get(oldNameOf(name)) : old, new: current };
    // The group of a tag comes and goes with its tag, so it is never reported as added or removed here.
    if (groupsOfTags.has(name) || isOnBothSides(groups))
      return [...compareHosts(name, groups, pairs), ...compareChildren(name, groups)];
    // Only one side has the group, so it is added or removed as a whole.
    const change = createChange(
      'group',
      name,
      [],
      mapBoth(groups, (group) => group && { span: originOf(group)?.span }),
    );
    if (current === undefined) {
      const formerMembers = pairs.filter((pair) => old?.hosts.has(pair.old.host.name));
      return { ...change, hosts: formerMembers.map((pair) => pair.new.host.name) };
    }
    const origin = originOf(current);
    return [
      { ...change, cause: origin && causeOf(origin), hosts: [...current.hosts.keys()] },
      ...compareChildren(name, groups),
    ];
  });
}

/** The expression that has put the first host into a group, or else the first child. */
function originOf({ hosts, children }: ConstructedGroup): GroupOrigin | undefined {
  return [...hosts.values(), ...children.values()][0];
}

function causeOf({ section, text }: GroupOrigin): Cause {
  return createCause({ kind: section, name: text }, 'edited');
}

/** The hosts that have joined or left a group, with one change for each expression that is responsible. */
function compareHosts(
  name: string,
  groups: Both<ConstructedGroup | undefined>,
  pairs: readonly HostPair[],
): Change[] {
  if (!groups.old?.hosts.size && !groups.new?.hosts.size) return [];
  const changes = new Map<string, SharedChange>();
  for (const pair of pairs) {
    const before = groups.old?.hosts.get(pair.old.host.name);
    const after = groups.new?.hosts.get(pair.new.host.name);
    // `before` and `after` are the expressions that make the host a member. It has joined or left if just one is set.
    const origin = before ?? after;
    if (origin === undefined || (before && after)) continue;
    const side = before ? 'old' : 'new';
    // Hosts that join or leave through the same expression share one change.
    addHost(changes, `${side} ${origin.section} ${origin.text}`, pair.new, () => ({
      ...createMembershipChange('group', name, side, origin.span),
      cause: causeOf(origin),
    }));
  }
  return [...changes.values()];
}

/** Compares the child groups that expressions add to a group. Their names are computed, so they may hold secrets. */
function compareChildren(name: string, groups: Both<ConstructedGroup | undefined>): Change[] {
  const values = mapBoth(groups, (group) => {
    const children = [...(group?.children.keys() ?? [])].sort(byCodePoint);
    return jsonValue(children, children.length > 0);
  });
  return compareLabels(
    { subject: 'group', name, keys: ['children'] },
    values,
    (side) => [...(groups[side]?.children.values() ?? [])][0]?.span,
  );
}

/** Compares the options that rename, add, remove or change all groups of a kind. Both sides must have an inventory. */
export function compareOptions(sides: Both<Side>): Change[] {
  if (sides.old.documents.length === 0 || sides.new.documents.length === 0) return [];
  const inventories = mapBoth(sides, ({ resolved }) => resolved.inventory);
  const compare = (key: string, read: (options: AnsibleOptions) => ComparedValue): Change[] =>
    compareLabels(
      { subject: 'option', name: `ansible.${key}`, keys: [] },
      mapBoth(inventories, ({ ansible }) => read(ansible)),
      (side) => spanAtKeys(sides[side].documents, inventories[side].path, ['ansible', key]),
    );
  return [
    ...compare('group_names', ({ groupNames }) => textValue(groupNames)),
    ...compare('variable_names', ({ variableNames }) => textValue(variableNames)),
    ...compare('group_variables', ({ groupVariables }) => jsonValue(groupVariables !== undefined)),
    ...compare('child_order', ({ childOrder }) => textValue(childOrder)),
    ...compare('service_groups', ({ serviceGroups }) => jsonValue(serviceGroups)),
  ];
}
