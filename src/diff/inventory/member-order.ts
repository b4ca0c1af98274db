/**
 * Compares the order of the hosts in each group, which decides `groups[NAME][0]` and the order of a
 * play. It follows from the order of the group's own hosts, and from that of its children.
 */
import { readBack, type ReadInventory } from '../../ansible/output/read-back.js';
import { byCodePoint } from '../../base/data/order.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { mapBoth, type Both } from '../model/both.js';
import { jsonValue } from './compared-values.js';
import { groupRenamer } from './group-settings.js';
import type { HostPair } from './match-hosts.js';
import type { TagRenames } from './match-tags.js';
import { locateGroups } from './memberships.js';
import type { Change } from '../model/model.js';
import { findRepeatedGroups } from '../../ansible/output/repeated-groups.js';

/**
 * Names the groups in which a new order begins, but not their parents. A typed inventory in which no tag
 * lists hosts needs none of this: its order follows from that of its hosts and tags. `others` are the
 * changes of hosts and groups that are listed already.
 */
export function compareMemberOrder(
  sides: Both<ResolvedInventory>,
  pairs: readonly HostPair[],
  others: readonly Change[],
  renames: TagRenames,
): readonly Change[] {
  const hasOwnOrder = [sides.old, sides.new].some(
    (side) => side.ordinaryGroups ?? side.merged ?? side.inventory.listedHosts,
  );
  if (!hasOwnOrder) return [];
  const read = mapBoth(sides, (side) => readBack(side));
  const newNames = new Map(pairs.map((pair) => [pair.old.host.name, pair.new.host.name]));
  const rename = (hosts: readonly string[]): readonly string[] =>
    hosts.flatMap((host) => newNames.get(host) ?? []);
  const renameGroup = groupRenamer(sides.old, sides.new, renames);
  const oldGroups = new Map([...read.old.groups.keys()].map((name) => [renameGroup(name), name]));
  const findOld = (group: string): string => oldGroups.get(group) ?? group;
  const reordered = new Map(
    [...read.new.groups.keys()].flatMap((name) => {
      const order = findNewOrder(
        rename(read.old.membersOf(findOld(name))),
        read.new.membersOf(name),
      );
      return order === undefined ? [] : [[name, order] as const];
    }),
  );
  const beginsIn = (name: string): boolean => {
    const [before, after] = [read.old.groups.get(findOld(name)), read.new.groups.get(name)];
    if (before === undefined || after === undefined) return false;
    // Nearly every change of a group also moves a host in `all`.
    if (name === 'all' && (others.length > 0 || reordered.size > 1)) return false;
    return (
      !hasReorderedChild(read.new, name, reordered) ||
      findNewOrder(rename(before.hosts), after.hosts) !== undefined ||
      findNewOrder(before.children.map(renameGroup), after.children) !== undefined
    );
  };
  const locate = locateGroups(sides.new);
  const repeated = findRepeatedGroups(read.new, sides.new.inventory);
  return [...reordered]
    .filter(([name]) => !reordered.has(repeated.get(name) ?? '') && beginsIn(name))
    .sort(([left], [right]) => byCodePoint(left, right))
    .map(([name, order]) => {
      const values = mapBoth(order, (hosts) => jsonValue(hosts));
      return {
        subject: 'group',
        action: 'moved',
        name,
        keys: ['hosts'],
        old: { value: values.old, span: undefined },
        new: { value: values.new, span: locate(name) },
        hosts: order.new.filter((host, index) => host !== order.old[index]),
        cause: undefined,
      };
    });
}

function hasReorderedChild(
  { groups }: ReadInventory,
  name: string,
  reordered: ReadonlyMap<string, unknown>,
): boolean {
  return groups.get(name)?.children.some((child) => reordered.has(child)) === true;
}

/** The names that both lists have, in the order of each; undefined if that is the same. */
function findNewOrder(
  before: readonly string[],
  after: readonly string[],
): Both<readonly string[]> | undefined {
  const [inBefore, inAfter] = [new Set(before), new Set(after)];
  const old = before.filter((name) => inAfter.has(name));
  const current = after.filter((name) => inBefore.has(name));
  return old.every((name, index) => name === current[index]) ? undefined : { old, new: current };
}
