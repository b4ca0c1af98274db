/** Compares tags: those that were added, removed, renamed or changed, and the hosts that gained or lost them. */
import type { Inventory, Tag } from '../../inventory/model/inventory.js';
import { includeChains } from '../../inventory/resolve/tag-sets.js';
import type { ResolvedHost } from '../../inventory/resolve/resolve.js';
import { memo } from '../../base/data/memo.js';
import { byCodePoint } from '../../base/data/order.js';
import type { Span } from '../../base/source/source.js';
import { memoizePairs, hostCollector, namesOf } from './host-sets.js';
import type { HostPair } from './match-hosts.js';
import type { TagRenames } from './match-tags.js';
import { addedOrRemoved, type Change, type Side } from '../model/model.js';
import { spanAtKeys } from './span-at-keys.js';
import { jsonValue } from './compared-values.js';

/**
 * Returns the changes to tag definitions, sorted by name, followed by the hosts that gained or lost
 * tags.
 */
export function compareTags(
  old: Side,
  current: Side,
  pairs: readonly HostPair[],
  renames: TagRenames,
): Change[] {
  return [
    ...compareDefinitions(old, current, renames),
    ...compareMembers(old, current, pairs, renames),
  ];
}

function compareDefinitions(old: Side, current: Side, renames: TagRenames): Change[] {
  const [before, after] = [old.resolved.inventory.tags, current.resolved.inventory.tags];
  const oldNames = new Map([...renames].map(([from, to]) => [to, from]));
  const hostsWith = hostsByTag(current);
  const removedNames = [...before.keys()].filter((name) => !renames.has(name) && !after.has(name));
  return [...after.keys(), ...removedNames].sort(byCodePoint).flatMap((name): Change[] => {
    const [oldTag, newTag] = [before.get(oldNames.get(name) ?? name), after.get(name)];
    const base = { subject: 'tag' as const, name, keys: [], hosts: undefined, cause: undefined };
    if (oldTag === undefined || newTag === undefined)
      return [addedOrRemoved('tag', name, oldTag, newTag)];
    const changes = compareFields(
      { side: old, tag: oldTag },
      { side: current, tag: newTag },
      renames,
    );
    if (oldTag.name === name) return changes;
    const renamed: Change = {
      ...base,
      action: 'renamed',
      old: { name: oldTag.name, span: oldTag },
      new: { span: newTag },
      hosts: hostsWith(name),
    };
    return [renamed, ...changes];
  });
}

/** The names of the hosts with a tag. The index for all tags is created on the first request. */
function hostsByTag({ resolved }: Side): (tag: string) => readonly string[] {
  let index: Map<string, ResolvedHost[]> | undefined;
  return (tag) => {
    if (index === undefined) {
      index = new Map();
      for (const host of resolved.hosts)
        for (const { name } of host.tags) {
          memo(index, name, () => []).push(host);
        }
    }
    return namesOf(index.get(tag) ?? []);
  };
}

interface TagOnSide {
  readonly side: Side;
  readonly tag: Tag;
}

function compareFields(
  { side: old, tag: oldTag }: TagOnSide,
  { side: current, tag: newTag }: TagOnSide,
  renames: TagRenames,
): Change[] {
  const change = (
    key: string,
    before: number | readonly string[],
    after: number | readonly string[],
  ): Change => ({
    subject: 'tag',
    action: 'changed',
    name: newTag.name,
    keys: [key],
    old: { value: jsonValue(before), span: spanOfField(old, oldTag, key) },
    new: { value: jsonValue(after), span: spanOfField(current, newTag, key) },
    hosts: undefined,
    cause: undefined,
  });
  const [before, after] = [
    oldTag.includes.map(({ name }) => renames.get(name) ?? name),
    newTag.includes.map(({ name }) => name),
  ].map((names) => [...new Set(names)].sort(byCodePoint));
  const { priority: oldPriority = 1 } = oldTag;
  const { priority: newPriority = 1 } = newTag;
  return [
    ...(oldTag.order === newTag.order ? [] : [change('order', oldTag.order, newTag.order)]),
    ...(oldPriority === newPriority ? [] : [change('priority', oldPriority, newPriority)]),
    ...(before?.join() === after?.join() ? [] : [change('includes', before ?? [], after ?? [])]),
  ];
}

function spanOfField({ documents }: Side, tag: Tag, key: string): Span {
  return spanAtKeys(documents, tag.source.path, ['tags', tag.name, key]) ?? tag;
}

interface MembershipChange {
  readonly action: 'joined' | 'left' | 'changed';
  readonly tag: Tag;
  readonly through: readonly string[];
  readonly span: Span;
}

function compareMembers(
  old: Side,
  current: Side,
  pairs: readonly HostPair[],
  renames: TagRenames,
): Change[] {
  const newName = (name: string): string => renames.get(name) ?? name;
  const changesOf = memoizePairs((before: readonly Tag[], after: readonly Tag[]) =>
    changedTags(before, after, newName),
  );
  const collector = hostCollector<MembershipChange>();
  for (const pair of pairs) {
    const { joined, left } = changesOf(pair.old.tags, pair.new.tags);
    const chains = {
      joined: chainsOf(pair.new, current.resolved.inventory),
      left: chainsOf(pair.old, old.resolved.inventory),
    };
    const add = (action: 'joined' | 'left', tag: Tag, host: ResolvedHost): void => {
      const chain = chains[action](tag);
      collector.add([action, tag.name, ...chain].join(' '), pair.new, () => ({
        action,
        tag,
        through: chain.slice(0, -1),
        span: spanOfListedTag(host, chain[0]),
      }));
    };
    for (const tag of joined) add('joined', tag, pair.new);
    for (const tag of left) add('left', tag, pair.old);
    for (const { name, isListed } of changedListing(pair, newName)) {
      const tag = current.resolved.inventory.tags.get(name);
      const isOnBothSides =
        tag !== undefined && pair.new.tags.includes(tag) && !joined.includes(tag);
      if (isOnBothSides)
        collector.add(`listed ${String(isListed)} ${name}`, pair.new, () => ({
          action: 'changed',
          tag,
          through: isListed ? [] : chains.joined(tag).slice(0, -1),
          span: pair.new.host.definition.name,
        }));
    }
  }
  return [...collector.entries.values()]
    .map(({ change, hosts }) => memberChange(change, hosts, newName))
    .sort((a, b) => byCodePoint(a.name, b.name));
}

/** Returns a function that finds the chain of includes through which the host gets a tag. */
function chainsOf({ host }: ResolvedHost, { tags }: Inventory): (tag: Tag) => readonly string[] {
  let chains: ReturnType<typeof includeChains> | undefined;
  return (tag) => (chains ??= includeChains(host.definition.tags.names, tags))(tag);
}

function memberChange(
  { action, tag, through, span }: MembershipChange,
  hosts: readonly ResolvedHost[],
  newName: (name: string) => string,
): Change {
  const base = {
    subject: 'tag' as const,
    action,
    name: newName(tag.name),
    hosts: namesOf(hosts),
    cause: undefined,
    ...(through.length === 0 ? {} : { tags: through }),
  };
  if (action !== 'changed')
    return {
      ...base,
      keys: [],
      old: action === 'left' ? { span } : undefined,
      new: action === 'joined' ? { span } : undefined,
    };
  const isListed = through.length === 0;
  return {
    ...base,
    keys: ['listed'],
    old: { value: jsonValue(!isListed), span: undefined },
    new: { value: jsonValue(isListed), span },
  };
}

function changedTags(
  before: readonly Tag[],
  after: readonly Tag[],
  newName: (name: string) => string,
): { readonly joined: readonly Tag[]; readonly left: readonly Tag[] } {
  if (
    before.length === after.length &&
    before.every(({ name }, index) => newName(name) === after[index]?.name)
  )
    return noChange;
  const oldNames = new Set(before.map(({ name }) => newName(name)));
  const newNames = new Set(after.map(({ name }) => name));
  return {
    joined: after.filter(({ name }) => !oldNames.has(name)),
    left: before.filter(({ name }) => !newNames.has(newName(name))),
  };
}

const noChange = { joined: [], left: [] };

/** Finds the tags that a host lists directly on only one side. Their order is ignored. */
function changedListing(
  { old, new: current }: HostPair,
  newName: (name: string) => string,
): readonly { readonly name: string; readonly isListed: boolean }[] {
  const [before, after] = [old.host.definition.tags.names, current.host.definition.tags.names];
  if (
    before.length === after.length &&
    before.every((name, index) => newName(name) === after[index])
  )
    return [];
  const oldNames = new Set(before.map(newName));
  const newNames = new Set(after);
  return [
    ...[...newNames]
      .filter((name) => !oldNames.has(name))
      .map((name) => ({ name, isListed: true })),
    ...[...oldNames]
      .filter((name) => !newNames.has(name))
      .map((name) => ({ name, isListed: false })),
  ];
}

const listedSpans = new WeakMap<ResolvedHost, ReadonlyMap<string, Span>>();

function spanOfListedTag(resolved: ResolvedHost, tag: string | undefined): Span {
  const { definition } = resolved.host;
  const spans = memo(
    listedSpans,
    resolved,
    () => new Map(definition.tags.withSpans().map((mention) => [mention.name, mention])),
  );
  return spans.get(tag ?? '') ?? definition.name;
}
