/**
 * Compares the order of the hosts in each group. That order decides which host `groups.web[0]` is, and in which order a
 * play runs. It follows from the order of the hosts that the group lists, and from that of its children.
 */
import { readBack } from '../../ansible/output/read-back.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { mapBoth, type Both } from '../model/both.js';
import { groupRenamer } from './group-settings.js';
import type { HostPair } from './match-hosts.js';
import type { TagRenames } from './match-tags.js';
import { locateGroups } from './memberships.js';
import type { Change } from '../model/model.js';
import { findRepeatedGroups } from '../../ansible/output/repeated-groups.js';
import { toLabelAspects, createChange } from './create-change.js';
import { findNewOrder } from './pair-lists.js';
import { byText } from '../model/lists.js';

/**
 * Reports the groups whose hosts are in another order. A group that only inherits the new order from a child is left
 * out. `listedChanges` are the changes of hosts and groups that are reported already.
 */
export function compareMemberOrder(
  sides: Both<ResolvedInventory>,
  pairs: readonly HostPair[],
  listedChanges: readonly Change[],
  renames: TagRenames,
): readonly Change[] {
  // The members only have an order of their own in an ordinary or merged inventory, or if a tag lists hosts. Otherwise
  // it follows from the order of the hosts and tags, which is compared elsewhere.
  const hasOwnOrder = [sides.old, sides.new].some(
    (side) => side.ordinaryGroups ?? side.merged ?? side.inventory.listedHosts,
  );
  if (!hasOwnOrder) return [];
  // The groups of each side, as Ansible sees them.
  const read = mapBoth(sides, (side) => readBack(side));
  const newNames = new Map(pairs.map((pair) => [pair.old.host.name, pair.new.host.name]));
  const rename = (hosts: readonly string[]): readonly string[] =>
    hosts.flatMap((host) => newNames.get(host) ?? []);
  const renameGroup = groupRenamer(sides, renames);
  const oldGroups = new Map([...read.old.groups.keys()].map((name) => [renameGroup(name), name]));
  const oldNameOf = (group: string): string => oldGroups.get(group) ?? group;
  const reordered = new Map(
    [...read.new.groups.keys()].flatMap((name) => {
      const order = findNewOrder(
        rename(read.old.membersOf(oldNameOf(name))),
        read.new.membersOf(name),
      );
      return order === undefined ? [] : [[name, order] as const];
    }),
  );
  /** False if the new order of a group only follows from that of a child. */
  const isReorderedItself = (name: string): boolean => {
    const [before, after] = [read.old.groups.get(oldNameOf(name)), read.new.groups.get(name)];
    if (before === undefined || after === undefined) return false;
    // Nearly every change of a group also moves a host in `all`.
    if (name === 'all' && (listedChanges.length > 0 || reordered.size > 1)) return false;
    return (
      !after.children.some((child) => reordered.has(child)) ||
      findNewOrder(rename(before.hosts), after.hosts) !== undefined ||
      findNewOrder(before.children.map(renameGroup), after.children) !== undefined
    );
  };
  const locate = locateGroups(sides.new);
  // A tag may have a second group under another name. This maps such a name to the main one, which is reported instead.
  const repeated = findRepeatedGroups(read.new, sides.new.inventory);
  return [...reordered]
    .filter(([name]) => !reordered.has(repeated.get(name) ?? '') && isReorderedItself(name))
    .sort(byText(([name]) => name))
    .map(([name, order]): Change => ({
      ...createChange('group', name, ['hosts'], toLabelAspects(order, locate(name))),
      action: 'moved',
      hosts: order.new.filter((host, index) => host !== order.old[index]),
    }));
}
