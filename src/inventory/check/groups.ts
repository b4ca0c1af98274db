/**
 * Checks that group names do not collide with each other, with hosts, or with Ansible's own groups.
 */
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Inventory, Name } from '../model/inventory.js';
import { constructedGroup, serviceGroup, tagGroup, isTagName } from '../model/safe-name.js';
import { isReservedKey } from '../../base/text/reserved-keys.js';

interface GroupClaim {
  readonly group: string;
  readonly from: Name;
  /** The description of the group's definition in messages. */
  readonly label: string;
}

const builtInGroups = new Set(['all', 'ungrouped', '_meta']);

/** All collisions of group names. Invalid names are reported elsewhere. */
export function checkGroupNames(inventory: Inventory): Diagnostic[] {
  const groups = groupsOf(inventory);
  const hosts = hostsNamedLikeGroups(inventory, groups);
  const first = new Map<string, GroupClaim>();
  const groupDiagnostics = groups.flatMap((group) => {
    if (builtInGroups.has(group.group)) return [reserved(group.from, group.label, group.group)];
    const before = first.get(group.group);
    if (before !== undefined) return [collision(group, before.from, before.label)];
    first.set(group.group, group);
    const host = hosts.get(group.group);
    if (host === undefined) return [];
    return inventory.ansible.groupNames === 'verbatim' && hasOneMember(group, inventory)
      ? [sameNameAsHost(group, host)]
      : [collision(group, host, `host \`${group.group}\``)];
  });
  const conditionDiagnostics = inventory.ansible.groups.flatMap((from) => {
    const newGroup: GroupClaim = {
      group: constructedGroup(from.name),
      from,
      label: `conditional group \`${from.name}\``,
    };
    if (builtInGroups.has(newGroup.group) || isReservedKey(newGroup.group))
      return [reserved(from, newGroup.label, newGroup.group)];
    const before = first.get(newGroup.group);
    if (before !== undefined) return [collision(newGroup, before.from, before.label)];
    const host = hosts.get(newGroup.group);
    return host === undefined ? [] : [collision(newGroup, host, `host \`${newGroup.group}\``)];
  });
  const hostDiagnostics = [...builtInGroups].flatMap((name) => {
    const host = hosts.get(name);
    return host === undefined ? [] : [reserved(host, `host \`${name}\``, name)];
  });
  return [...groupDiagnostics, ...conditionDiagnostics, ...hostDiagnostics];
}

/** The groups that exist whatever the hosts are, with their definitions. */
export function listGroupNames(inventory: Inventory): ReadonlyMap<string, Name | undefined> {
  return new Map<string, Name | undefined>([
    ...[...builtInGroups].map((name) => [name, undefined] as const),
    ...groupsOf(inventory).map(({ group, from }) => [group, from] as const),
    ...inventory.ansible.groups.map((from) => [constructedGroup(from.name), from] as const),
  ]);
}

/** Finds the few hosts that have the same name as a group. */
function hostsNamedLikeGroups(
  { hosts, ansible }: Inventory,
  groups: readonly GroupClaim[],
): ReadonlyMap<string, Name> {
  const names = new Set([
    ...builtInGroups,
    ...groups.map(({ group }) => group),
    ...ansible.groups.map(({ name }) => constructedGroup(name)),
  ]);
  const namesakes = new Map<string, Name>();
  for (const { name, definition } of hosts)
    if (names.has(name)) namesakes.set(name, definition.name);
  return namesakes;
}

/**
 * Whether the group belongs to a tag and has the same name as its only host. Hosts that get the tag
 * through `includes` count too.
 */
function hasOneMember({ group, from }: GroupClaim, { hosts, tags }: Inventory): boolean {
  if (tags.get(from.name) !== from) return false;
  const includingTags = new Set([from.name]);
  for (let size = 0; size < includingTags.size;) {
    size = includingTags.size;
    for (const tag of tags.values())
      if (tag.includes.some(({ name }) => includingTags.has(name))) includingTags.add(tag.name);
  }
  const members = hosts.filter(({ definition }) =>
    definition.tags.names.some((name) => includingTags.has(name)),
  );
  return members.length === 1 && members[0]?.name === group;
}

function sameNameAsHost({ from, group, label }: GroupClaim, host: Name): Diagnostic {
  return diagnostic(
    'check/group-like-host',
    from,
    `${label} has the same name as its only host \`${group}\`: Ansible warns about this`,
    { related: [{ span: host, message: `host \`${group}\` is defined here` }] },
  );
}

function reserved(definition: Name, label: string, group: string): Diagnostic {
  return diagnostic(
    'check/reserved-group',
    definition,
    isReservedKey(group)
      ? `${label} would become the group \`${group}\`, a name that Ansible reserves for its own values`
      : `${label} would become the group \`${group}\`, which Ansible creates itself`,
    { help: adviseOnReserved(label, group) },
  );
}

function adviseOnReserved(label: string, group: string): string {
  if (group === 'all')
    return 'put the variables of all hosts below the top-level `vars`, or choose another name';
  return label === 'tag `ungrouped`'
    ? 'give it `defaults` and nothing else, or choose another name'
    : 'choose another name';
}

function groupsOf({ tags, services, ansible }: Inventory): GroupClaim[] {
  const groups: GroupClaim[] = [...tags.values()]
    .filter(({ name }) => isTagName(name))
    .map((from) => ({ group: tagGroup(from.name, ansible), from, label: `tag \`${from.name}\`` }));
  if (!ansible.serviceGroups) return groups;
  const absent = new Set(
    [...tags.values()].flatMap((tag) =>
      tag.services.filter((service) => service.state === 'absent').map((service) => service.name),
    ),
  );
  for (const from of [...services.values()].filter(({ name }) => isTagName(name))) {
    groups.push({ group: serviceGroup(from.name), from, label: `service \`${from.name}\`` });
    if (absent.has(from.name))
      groups.push({
        group: serviceGroup(from.name, 'absent'),
        from,
        label: `service \`${from.name}\` (where it is absent)`,
      });
  }
  return groups;
}

function collision(group: GroupClaim, otherDefinition: Name, label: string): Diagnostic {
  return diagnostic(
    'check/group-collision',
    group.from,
    `${group.label} and ${label} both become \`${group.group}\` in Ansible`,
    {
      related: [{ span: otherDefinition, message: `${label} is defined here` }],
      help: 'rename one of them',
    },
  );
}

/** The variables of a tag's group would compete with those of carrier groups, and could win. */
export function checkGroupVariables({
  groupVariables,
  variables,
}: Inventory['ansible']): Diagnostic[] {
  if (groupVariables === undefined || variables === 'hosts') return [];
  return [
    diagnostic(
      'check/group-variables',
      groupVariables,
      '`group_variables` cannot be combined with `variables: groups`',
      {
        help: 'remove one of them: the variables of a tag could override the merged values on other groups',
      },
    ),
  ];
}
