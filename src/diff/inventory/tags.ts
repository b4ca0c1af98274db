/**
 * Compares the tags of two typed inventories: which were added, removed, renamed or changed, and which hosts gained or
 * lost them. A tag is like a group of Ansible. A host either *lists* a tag itself, or gets it through the `includes` of
 * another tag. If `web` includes `base`, a host with `tags: [web]` has both, and lists only `web`.
 */
import type { Tag } from '../../inventory/model/inventory.js';
import { includeChains } from '../../inventory/resolve/tag-sets.js';
import type { ResolvedHost } from '../../inventory/resolve/resolve.js';
import { once, oncePerObject } from '../../base/data/memo.js';
import { byCodePoint } from '../../base/data/order.js';
import type { Span } from '../../base/source/source.js';
import { memoizePairs, addHost, type SharedChange } from './host-sets.js';
import type { HostPair } from './match-hosts.js';
import type { TagRenames } from './match-tags.js';
import type { Change, Side, SideKey } from '../model/model.js';
import { spanAtKeys } from './span-at-keys.js';
import { jsonValue } from './compared-values.js';
import { mapBoth, type Both, keepUnshared } from '../model/both.js';
import {
  toLabelAspects,
  compareByName,
  createChange,
  createMembershipChange,
  compareLabels,
} from './create-change.js';
import { indexByName, areSameLists } from './pair-lists.js';
import { byText, namesOf, indexBy, unite } from '../model/lists.js';

/** Returns the changes of the definitions, and then those of the members, each sorted by the name of the tag. */
export function compareTags(
  sides: Both<Side>,
  pairs: readonly HostPair[],
  renames: TagRenames,
): Change[] {
  const newName = (name: string): string => renames.get(name) ?? name;
  return [...compareDefinitions(sides, newName), ...compareMembers(sides, pairs, newName)];
}

/** Gives the name that a tag has on the new side. */
type NewName = (name: string) => string;

function compareDefinitions(sides: Both<Side>, newName: NewName): Change[] {
  const byNewName = mapBoth(
    sides,
    ({ resolved }) =>
      new Map([...resolved.inventory.tags].map(([name, tag]) => [newName(name), tag])),
  );
  const hostsByTag = once(() => indexBy(sides.new.resolved.hosts, ({ tags }) => namesOf(tags)));
  return compareByName('tag', byNewName, (name, tags) => {
    const compareField = (key: string, read: (tag: Tag) => number | readonly string[]): Change[] =>
      compareLabels(
        { subject: 'tag', name, keys: [key] },
        mapBoth(tags, (tag) => jsonValue(read(tag))),
        (side) => spanOfField(sides[side], tags[side], key),
      );
    const changes = [
      ...compareField('order', ({ order }) => order),
      ...compareField('priority', ({ priority = 1 }) => priority),
      ...compareField('includes', ({ includes }) =>
        unite(includes, (included) => newName(included.name)).sort(byCodePoint),
      ),
    ];
    if (tags.old.name === name) return changes;
    const changeSides = { old: { name: tags.old.name, span: tags.old }, new: { span: tags.new } };
    const renamed: Change = {
      ...createChange('tag', name, [], changeSides),
      action: 'renamed',
      hosts: (hostsByTag().get(name) ?? []).map(({ host }) => host.name),
    };
    return [renamed, ...changes];
  });
}

function spanOfField({ documents }: Side, tag: Tag, key: string): Span {
  return spanAtKeys(documents, tag.source.path, ['tags', tag.name, key]) ?? tag;
}

const newThenOld = ['new', 'old'] as const;

/**
 * Finds the hosts that gain or lose a tag, and those that keep it, but begin or cease to list it themselves. If `web`
 * includes `base`, these are the two kinds of edits:
 *
 *     tags: []           →  tags: [web]    # it gains `web`, and `base` through the chain `web`, `base`
 *     tags: [web, base]  →  tags: [web]    # it keeps `base`, but no longer lists it
 */
function compareMembers(sides: Both<Side>, pairs: readonly HostPair[], newName: NewName): Change[] {
  const tags = mapBoth(sides, ({ resolved }) => resolved.inventory.tags);
  const listUnsharedTags = memoizePairs((old: readonly Tag[], current: readonly Tag[]) =>
    keepChanged({ old, new: current }, ({ name }) => newName(name)),
  );
  const changes = new Map<string, SharedChange>();
  for (const pair of pairs) {
    const tagsOnOneSide = listUnsharedTags(pair.old.tags, pair.new.tags);
    // The names of the tags that the host lists itself.
    const listed = mapBoth(pair, ({ host }) => host.definition.tags.names);
    // A *chain* leads from a tag that the host lists, through `includes`, to a given tag. Few hosts need one, so the
    // function that finds them is built at its first use.
    const chainFinders = mapBoth(listed, (names, side) =>
      once(() => includeChains(names, tags[side])),
    );
    const findChain = (side: SideKey, tag: Tag): readonly string[] => chainFinders[side]()(tag);
    // The host gains or loses these tags. `addHost` gives all hosts with the same key one shared change.
    for (const side of newThenOld)
      for (const tag of tagsOnOneSide[side]) {
        const chain = findChain(side, tag);
        addHost(changes, [side, tag.name, ...chain].join(' '), pair.new, () =>
          createJoinedOrLeft(newName(tag.name), side, pair[side], chain),
        );
      }
    // The host keeps these tags, but lists them on one side only. The other side has them through `includes`.
    const listedOnOneSide = keepChanged(listed, newName);
    for (const side of newThenOld)
      for (const name of new Set(listedOnOneSide[side].map(newName))) {
        const tag = tags.new.get(name);
        const isKept =
          tag !== undefined && pair.new.tags.includes(tag) && !tagsOnOneSide.new.includes(tag);
        if (!isKept) continue;
        addHost(changes, `listed ${side} ${name}`, pair.new, () =>
          createListingChange(
            name,
            pair.new,
            side === 'new' ? undefined : listIncluders(findChain('new', tag)),
          ),
        );
      }
  }
  return [...changes.values()].sort(byText(({ name }) => name));
}

/** Keeps the items that only one side has. This runs for each host, so it starts with a fast check for equal lists. */
function keepChanged<Item>(
  lists: Both<readonly Item[]>,
  nameOf: (item: Item) => string,
): Both<readonly Item[]> {
  const areEqual = areSameLists(
    lists.old,
    lists.new,
    (old, current) => nameOf(old) === nameOf(current),
  );
  return areEqual ? { old: [], new: [] } : keepUnshared(lists, nameOf);
}

/** The tags through which a host gets the last one of a chain; undefined if it lists that one itself. */
function listIncluders(chain: readonly string[]): readonly string[] | undefined {
  return chain.length > 1 ? chain.slice(0, -1) : undefined;
}

/**
 * The change for a host that has a tag only on this `side`. It points to where the host lists the first tag of the
 * `chain`, or else to the host's name.
 */
function createJoinedOrLeft(
  name: string,
  side: SideKey,
  resolved: ResolvedHost,
  chain: readonly string[],
): Change {
  const span = indexListedTags(resolved).get(chain[0] ?? '') ?? resolved.host.definition.name;
  return { ...createMembershipChange('tag', name, side, span), tags: listIncluders(chain) };
}

const indexListedTags = /* @__PURE__ */ oncePerObject(({ host }: ResolvedHost) =>
  indexByName(host.definition.tags.withSpans()),
);

/**
 * The change for a host that keeps a tag, but begins or ceases to list it. `includers` are the tags through which it
 * gets the tag on the new side, or undefined if it now lists the tag itself.
 */
function createListingChange(
  name: string,
  { host }: ResolvedHost,
  includers: readonly string[] | undefined,
): Change {
  const isListed = includers === undefined;
  const changeSides = toLabelAspects({ old: !isListed, new: isListed }, host.definition.name);
  return { ...createChange('tag', name, ['listed'], changeSides), tags: includers };
}
