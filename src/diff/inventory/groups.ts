/**
 * Compares the groups that expressions create, and the options that determine group names. Changes
 * to the groups of tags and services are reported with the tag or service instead.
 */
import type { AnsibleOptions } from '../../inventory/model/inventory.js';
import { tagGroup } from '../../inventory/model/safe-name.js';
import type { ConstructedGroup, GroupOrigin } from '../../inventory/resolve/constructed-groups.js';
import type { ResolvedHost } from '../../inventory/resolve/resolve.js';
import { byCodePoint } from '../../base/data/order.js';
import { hostCollector, namesOf } from './host-sets.js';
import type { HostPair } from './match-hosts.js';
import type { TagRenames } from './match-tags.js';
import type { Cause, Change, ComparedValue, Side } from '../model/model.js';
import { spanAtKeys } from './span-at-keys.js';
import { jsonValue, textValue } from './compared-values.js';

export function compareGroups(
  old: Side,
  current: Side,
  pairs: readonly HostPair[],
  renames: TagRenames,
): Change[] {
  const [before, after] = [old.resolved.groups, current.resolved.groups];
  const olderName = olderNames(old, current, renames);
  const tagsBefore = tagGroups(old);
  const tagsAfter = tagGroups(current);
  const survivingNames = new Set([...after.keys()].map(olderName));
  const names = new Set([
    ...after.keys(),
    ...[...before.keys()].filter((name) => !survivingNames.has(name)),
  ]);
  return [...names].sort(byCodePoint).flatMap((name): Change[] => {
    const [oldGroup, newGroup] = [
      before.get(after.has(name) ? olderName(name) : name),
      after.get(name),
    ];
    const isTag = tagsBefore.has(name) || tagsAfter.has(name);
    const base = { subject: 'group' as const, name, keys: [], cause: undefined };
    if (!isTag && newGroup === undefined && oldGroup !== undefined)
      return [
        {
          ...base,
          action: 'removed',
          old: { span: originOf(oldGroup)?.span },
          new: undefined,
          hosts: namesOf(
            pairs.filter((pair) => oldGroup.hosts.has(pair.old.host.name)).map((pair) => pair.new),
          ),
        },
      ];
    if (!isTag && oldGroup === undefined && newGroup !== undefined)
      return [
        {
          ...base,
          action: 'added',
          old: undefined,
          new: { span: originOf(newGroup)?.span },
          cause: causeOf(originOf(newGroup)),
          hosts: [...newGroup.hosts.keys()],
        },
        ...compareChildren(name, oldGroup, newGroup),
      ];
    return [
      ...compareHosts(name, oldGroup, newGroup, pairs),
      ...compareChildren(name, oldGroup, newGroup),
    ];
  });
}

function tagGroups({ resolved }: Side): ReadonlySet<string> {
  return new Set(
    [...resolved.inventory.tags.keys()].map((tag) => tagGroup(tag, resolved.inventory.ansible)),
  );
}

/** The old name of a tag's group, if the tag was renamed. */
function olderNames(old: Side, current: Side, renames: TagRenames): (name: string) => string {
  const names = new Map(
    [...renames].map(([oldTag, newTag]) => [
      tagGroup(newTag, current.resolved.inventory.ansible),
      tagGroup(oldTag, old.resolved.inventory.ansible),
    ]),
  );
  return (name) => names.get(name) ?? name;
}

function originOf({ hosts, children }: ConstructedGroup): GroupOrigin | undefined {
  return [...hosts.values(), ...children.values()][0];
}

function causeOf(origin: GroupOrigin | undefined): Cause | undefined {
  return (
    origin && {
      kind: origin.section,
      name: origin.text,
      order: undefined,
      reason: 'edited',
      over: undefined,
    }
  );
}

function compareHosts(
  name: string,
  oldGroup: ConstructedGroup | undefined,
  newGroup: ConstructedGroup | undefined,
  pairs: readonly HostPair[],
): Change[] {
  if ((oldGroup?.hosts.size ?? 0) + (newGroup?.hosts.size ?? 0) === 0) return [];
  const collector = hostCollector<{
    readonly action: 'joined' | 'left';
    readonly origin: GroupOrigin;
  }>();
  const add = (action: 'joined' | 'left', origin: GroupOrigin, host: ResolvedHost): void => {
    collector.add(`${action} ${origin.section} ${origin.text}`, host, () => ({ action, origin }));
  };
  for (const pair of pairs) {
    const [before, after] = [
      oldGroup?.hosts.get(pair.old.host.name),
      newGroup?.hosts.get(pair.new.host.name),
    ];
    if (before === undefined && after !== undefined) add('joined', after, pair.new);
    if (before !== undefined && after === undefined) add('left', before, pair.new);
  }
  return [...collector.entries.values()].map(({ change: { action, origin }, hosts }) => ({
    subject: 'group',
    action,
    name,
    keys: [],
    old: action === 'left' ? { span: origin.span } : undefined,
    new: action === 'joined' ? { span: origin.span } : undefined,
    hosts: namesOf(hosts),
    cause: causeOf(origin),
  }));
}

/** The child groups that expressions add to a group. */
function compareChildren(
  name: string,
  oldGroup: ConstructedGroup | undefined,
  newGroup: ConstructedGroup | undefined,
): Change[] {
  const [before, after] = [oldGroup, newGroup].map((group) =>
    [...(group?.children.keys() ?? [])].sort(byCodePoint),
  );
  if (before?.join() === after?.join()) return [];
  const display = (names: readonly string[] = []): ComparedValue =>
    jsonValue(names, names.length > 0);
  const spanOf = (group: ConstructedGroup | undefined): GroupOrigin['span'] | undefined =>
    [...(group?.children.values() ?? [])][0]?.span;
  return [
    {
      subject: 'group',
      action: 'changed',
      name,
      keys: ['children'],
      old: { value: display(before), span: spanOf(oldGroup) },
      new: { value: display(after), span: spanOf(newGroup) },
      hosts: undefined,
      cause: undefined,
    },
  ];
}

/** Options that rename, add, remove or change all groups of a kind. */
export function compareOptions(old: Side, current: Side): Change[] {
  if (old.documents.length === 0 || current.documents.length === 0) return [];
  const change = (
    key: string,
    valueOf: (options: AnsibleOptions) => string | boolean,
  ): Change[] => {
    const [before, after] = [old, current].map(({ resolved }) =>
      valueOf(resolved.inventory.ansible),
    );
    if (before === undefined || after === undefined || before === after) return [];
    const aspect = (side: Side, value: string | boolean): Change['old'] => ({
      value: typeof value === 'string' ? textValue(value) : jsonValue(value),
      span: spanAtKeys(side.documents, side.resolved.inventory.path, ['ansible', key]),
    });
    return [
      {
        subject: 'option',
        action: 'changed',
        name: `ansible.${key}`,
        keys: [],
        old: aspect(old, before),
        new: aspect(current, after),
        hosts: undefined,
        cause: undefined,
      },
    ];
  };
  return [
    ...change('group_names', ({ groupNames }) => groupNames),
    ...change('variable_names', ({ variableNames }) => variableNames),
    ...change('group_variables', ({ groupVariables }) => groupVariables !== undefined),
    ...change('child_order', ({ childOrder }) => childOrder),
    ...change('service_groups', ({ serviceGroups }) => serviceGroups),
  ];
}
