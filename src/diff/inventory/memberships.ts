/**
 * Compares which hosts Ansible has in which groups. That is what remains to be compared if the sides
 * define their groups in different ways, as before and after a conversion.
 */
import { basename } from 'node:path';
import { readBack, type ReadInventory } from '../../ansible/output/read-back.js';
import { memo } from '../../base/data/memo.js';
import { byCodePoint } from '../../base/data/order.js';
import { startOf, type Span } from '../../base/source/source.js';
import { indexTagsByGroup } from '../../inventory/model/tag-groups.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { mapBoth, otherOf, type Both } from '../model/both.js';
import type { HostPair } from './match-hosts.js';
import { addedOrRemoved, type Change } from '../model/model.js';

/** What the other sources beside a typed inventory change about its groups and their own. */
export function compareMergedGroups(
  sides: Both<ResolvedInventory>,
  pairs: readonly HostPair[],
): readonly Change[] {
  if (sides.old.merged === undefined && sides.new.merged === undefined) return [];
  const typed = mapBoth(sides, (side) => side.merged?.typed ?? side);
  return compareMemberships(sides, pairs, typed);
}

/** What also differs between the `parts` of the sides has been reported, and is left out. */
export function compareMemberships(
  sides: Both<ResolvedInventory>,
  pairs: readonly HostPair[],
  parts?: Both<ResolvedInventory>,
): readonly Change[] {
  const read = mapBoth(sides, (side) => readBack(side));
  const inParts = parts && mapBoth(parts, (part) => readBack(part));
  const spans = mapBoth(sides, locateGroups);
  const byName = mapBoth(
    sides,
    (_side, key) => new Map(pairs.map((pair) => [pair[key].host.name, pair])),
  );
  const listOwn = (both: Both<ReadInventory>, group: string): Both<readonly HostPair[]> => {
    const members = mapBoth(both, (own, key) =>
      own.membersOf(group).flatMap((host) => byName[key].get(host) ?? []),
    );
    return mapBoth(members, (own, key) => {
      const others = new Set(members[otherOf(key)]);
      return own.filter((pair) => !others.has(pair));
    });
  };
  const groups = new Set([...read.old.groups.keys(), ...read.new.groups.keys()]);
  return [...groups]
    .filter((name) => name !== 'all' && name !== 'ungrouped')
    .sort(byCodePoint)
    .flatMap((name) => {
      const span = mapBoth(read, (own, key) =>
        own.groups.has(name) ? spans[key](name) : undefined,
      );
      const [own, reported] = [listOwn(read, name), inParts && listOwn(inParts, name)];
      const moves = (['new', 'old'] as const).flatMap((key): Change | [] => {
        const skipped = new Set(reported?.[key]);
        const hosts = own[key].flatMap((pair) => (skipped.has(pair) ? [] : pair.new.host.name));
        const aspects = { old: undefined, new: undefined, [key]: { span: span[key] } };
        const action = key === 'new' ? 'joined' : 'left';
        return hosts.length === 0
          ? []
          : { subject: 'group', action, name, keys: [], ...aspects, hosts, cause: undefined };
      });
      const isOnOneSide = (both: Both<ReadInventory> | undefined): boolean =>
        both?.old.groups.has(name) !== both?.new.groups.has(name);
      return isOnOneSide(read) && !isOnOneSide(inParts)
        ? [addedOrRemoved('group', name, span.old, span.new), ...moves]
        : moves;
    });
}

/** A group that no tag defines gets the start of the inventory. */
export function locateGroups(resolved: ResolvedInventory): (group: string) => Span {
  const spans = new Map<string, Span>();
  for (const { inventory } of [resolved, resolved.merged?.whole ?? resolved])
    for (const [group, tag] of indexTagsByGroup(inventory)) memo(spans, group, () => tag);
  const { path } = resolved.inventory;
  return (group) => spans.get(group) ?? startOf({ path, name: basename(path), text: '' });
}
