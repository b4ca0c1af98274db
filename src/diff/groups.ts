/**
 * Compares the groups that expressions create, and the options that determine the names of groups. Groups of tags and
 * services follow from these and are not reported again.
 */
import type { AnsibleOptions } from '../model/inventory.js';
import { tagGroup } from '../model/safe-name.js';
import type { ConstructedGroup, GroupOrigin } from '../resolve/constructed-groups.js';
import type { ResolvedHost } from '../resolve/resolve.js';
import { byCodePoint } from '../text/order.js';
import { gather, namesOf } from './host-sets.js';
import type { HostPair } from './match-hosts.js';
import type { TagRenames } from './match-tags.js';
import type { Cause, Change, Side } from './model.js';
import { placeOfKeys } from './places.js';
import { shownJson, shownText } from './shown.js';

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
  const kept = new Set([...after.keys()].map(olderName));
  const names = new Set([...after.keys(), ...[...before.keys()].filter((name) => !kept.has(name))]);
  return [...names].sort(byCodePoint).flatMap((name): Change[] => {
    const [was, is] = [before.get(after.has(name) ? olderName(name) : name), after.get(name)];
    const isTag = tagsBefore.has(name) || tagsAfter.has(name);
    const base = { subject: 'group' as const, name, keys: [], cause: undefined };
    if (!isTag && is === undefined && was !== undefined)
      return [
        {
          ...base,
          action: 'removed',
          old: { place: makerOf(was)?.span },
          new: undefined,
          hosts: namesOf(
            pairs.filter((pair) => was.hosts.has(pair.old.host.name)).map((pair) => pair.new),
          ),
        },
      ];
    if (!isTag && was === undefined && is !== undefined)
      return [
        {
          ...base,
          action: 'added',
          old: undefined,
          new: { place: makerOf(is)?.span },
          cause: causeOf(makerOf(is)),
          hosts: [...is.hosts.keys()],
        },
        ...compareChildren(name, was, is),
      ];
    return [...compareHosts(name, was, is, pairs), ...compareChildren(name, was, is)];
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
    [...renames].map(([was, is]) => [
      tagGroup(is, current.resolved.inventory.ansible),
      tagGroup(was, old.resolved.inventory.ansible),
    ]),
  );
  return (name) => names.get(name) ?? name;
}

function makerOf({ hosts, children }: ConstructedGroup): GroupOrigin | undefined {
  return [...hosts.values(), ...children.values()][0];
}

function causeOf(maker: GroupOrigin | undefined): Cause | undefined {
  return (
    maker && {
      kind: maker.section,
      name: maker.text,
      order: undefined,
      how: 'edited',
      over: undefined,
    }
  );
}

function compareHosts(
  name: string,
  was: ConstructedGroup | undefined,
  is: ConstructedGroup | undefined,
  pairs: readonly HostPair[],
): Change[] {
  if ((was?.hosts.size ?? 0) + (is?.hosts.size ?? 0) === 0) return [];
  const gathered = gather<{ readonly action: 'joined' | 'left'; readonly maker: GroupOrigin }>();
  const add = (action: 'joined' | 'left', maker: GroupOrigin, host: ResolvedHost): void => {
    gathered.add(`${action} ${maker.section} ${maker.text}`, host, () => ({ action, maker }));
  };
  for (const pair of pairs) {
    const [before, after] = [was?.hosts.get(pair.old.host.name), is?.hosts.get(pair.new.host.name)];
    if (before === undefined && after !== undefined) add('joined', after, pair.new);
    if (before !== undefined && after === undefined) add('left', before, pair.new);
  }
  return [...gathered.all.values()].map(({ what: { action, maker }, hosts }) => ({
    subject: 'group',
    action,
    name,
    keys: [],
    old: action === 'left' ? { place: maker.span } : undefined,
    new: action === 'joined' ? { place: maker.span } : undefined,
    hosts: namesOf(hosts),
    cause: causeOf(maker),
  }));
}

/** The child groups that expressions add to a group. */
function compareChildren(
  name: string,
  was: ConstructedGroup | undefined,
  is: ConstructedGroup | undefined,
): Change[] {
  const [before, after] = [was, is].map((group) =>
    [...(group?.children.keys() ?? [])].sort(byCodePoint),
  );
  if (before?.join() === after?.join()) return [];
  const spanOf = (group: ConstructedGroup | undefined): GroupOrigin['span'] | undefined =>
    [...(group?.children.values() ?? [])][0]?.span;
  return [
    {
      subject: 'group',
      action: 'changed',
      name,
      keys: ['children'],
      old: { value: shownJson(before ?? []), place: spanOf(was) },
      new: { value: shownJson(after ?? []), place: spanOf(is) },
      hosts: undefined,
      cause: undefined,
    },
  ];
}

/** Options that rename, add or remove all groups of a kind. */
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
      value: typeof value === 'string' ? shownText(value) : shownJson(value),
      place: placeOfKeys(side.documents, side.resolved.inventory.path, ['ansible', key]),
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
    ...change('service_groups', ({ serviceGroups }) => serviceGroups),
  ];
}
