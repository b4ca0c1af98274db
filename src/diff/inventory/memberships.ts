/**
 * Compares which hosts are in which groups, as Ansible sees them, and reports changes such as "`web2` joins `web`".
 * This is needed where the definitions of the groups cannot be compared: if a typed inventory, which is this tool's own
 * format, replaces an ordinary one, or is merged with other sources.
 */
import { basename } from 'node:path';
import { readBack, type ReadInventory } from '../../ansible/output/read-back.js';
import { memo } from '../../base/data/memo.js';
import { startOf, type Span } from '../../base/source/source.js';
import { indexTagsByGroup } from '../../inventory/model/tag-groups.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { mapBoth, type Both, keepUnshared } from '../model/both.js';
import type { HostPair } from './match-hosts.js';
import type { Change } from '../model/model.js';
import { createMembershipChange, addedOrRemoved } from './create-change.js';
import { pairByName, isOnBothSides } from './pair-lists.js';

/** Finds the changes of groups that come from the other sources which Ansible merges with a typed inventory. */
export function compareMergedGroups(
  sides: Both<ResolvedInventory>,
  pairs: readonly HostPair[],
): readonly Change[] {
  if (sides.old.merged === undefined && sides.new.merged === undefined) return [];
  const typed = mapBoth(sides, (side) => side.merged?.typed ?? side);
  return compareMemberships(sides, pairs, typed);
}

/**
 * Reports the groups that are added or removed, and the hosts that join or leave a group. `pairs` has the hosts that
 * both sides have. If the sides are merged from several sources, `typedParts` are their typed inventories alone.
 * Whatever also differs between those has been reported, and is left out.
 */
export function compareMemberships(
  sides: Both<ResolvedInventory>,
  pairs: readonly HostPair[],
  typedParts?: Both<ResolvedInventory>,
): readonly Change[] {
  // `readBack` gives the groups and their members as Ansible sees them.
  const ansibleViews = mapBoth(sides, (side) => readBack(side));
  const typedViews = typedParts && mapBoth(typedParts, (part) => readBack(part));
  const locators = mapBoth(sides, locateGroups);
  const pairsByHost = mapBoth(
    sides,
    (_side, key) => new Map(pairs.map((pair) => [pair[key].host.name, pair])),
  );
  /** For each side, the hosts that are in the group only there. */
  const listMoved = (inventories: Both<ReadInventory>, group: string): Both<readonly HostPair[]> =>
    keepUnshared(
      mapBoth(inventories, (inventory, side) =>
        inventory.membersOf(group).flatMap((host) => pairsByHost[side].get(host) ?? []),
      ),
    );
  return pairByName(mapBoth(ansibleViews, ({ groups }) => groups)).flatMap(([name, groups]) => {
    if (name === 'all' || name === 'ungrouped') return [];
    const span = mapBoth(groups, (group, side) => group && locators[side](name));
    const moved = listMoved(ansibleViews, name);
    const movedInTyped = typedViews && listMoved(typedViews, name);
    // One change for the hosts that join the group, and one for those that leave it.
    const moves = (['new', 'old'] as const).flatMap((side) => {
      const reported = new Set(movedInTyped?.[side]);
      const hosts = moved[side].flatMap((pair) => (reported.has(pair) ? [] : pair.new.host.name));
      return hosts.length === 0
        ? []
        : { ...createMembershipChange('group', name, side, span[side]), hosts };
    });
    // True if only one of the typed parts has the group. Its addition or removal has then been reported.
    const differsInTyped = typedViews?.old.groups.has(name) !== typedViews?.new.groups.has(name);
    if (isOnBothSides(groups) || differsInTyped) return moves;
    return [addedOrRemoved('group', name, span), ...moves];
  });
}

/** Returns a function that gives the position of the tag behind a group, or else the start of the inventory. */
export function locateGroups(resolved: ResolvedInventory): (group: string) => Span {
  const spans = new Map<string, Span>();
  // The first tag that gives a group wins.
  for (const { inventory } of [resolved, resolved.merged?.whole ?? resolved])
    for (const [group, tag] of indexTagsByGroup(inventory)) memo(spans, group, () => tag);
  const { path } = resolved.inventory;
  return (group) => spans.get(group) ?? startOf({ path, name: basename(path), text: '' });
}
