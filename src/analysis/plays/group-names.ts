/**
 * Gives the value of `group_names` for a host that tasks such as `group_by` have put, or may have put, into groups. Its
 * `Membership` has the groups that it has certainly `joined`, and the `possible` joins. After
 *
 *     - {group_by: {key: slow}, when: probe.failed}
 *
 * a host of `web` has a value with two options, `[web]` and `[slow, web]`.
 */
import { memo, once, oncePerObject } from '../../base/data/memo.js';
import { byCodePoint } from '../../base/data/order.js';
import { nowhere } from '../../base/source/source.js';
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import { listAt } from '../playbooks/nodes.js';
import { knownValue, oneOf, unknownValue, type Value } from '../playbooks/value.js';
import { addLinks, rankGroups } from '../../inventory/vars-files/group-ranks.js';
import { listJoinings } from './joinable-layers.js';
import type { Joined, Membership } from './joins.js';

/** `listGroups` gives the groups of a host in the inventory. Hosts with equal groups and joins share one value. */
export function groupNameLister(
  inventory: OpenInventory,
  listGroups: (host: string) => readonly string[],
): (host: string, membership: Membership) => Value {
  const groupTree = once(() => inventory.listGroups().map((group) => ({ ...group, hosts: [] })));
  // The groups of a host that the inventory has in `listed`, after it has joined more, with all their parents.
  const listGroupsAfter = (listed: readonly string[], joined: Joined): readonly string[] => {
    if (joined.groups.length === 0) return listed;
    const direct = [...listed.filter((name) => name !== 'ungrouped'), ...joined.groups];
    // The tree has no hosts, so any name of a host, here the empty one, gets just `direct` and the parents of these.
    const groupsOf = rankGroups(addLinks(groupTree(), joined.links), () => direct);
    return groupsOf('').map(({ name }) => name);
  };
  const values = oncePerObject((_membership: Membership) => new Map<string, Value>());
  return (host, membership) => {
    const listed = listGroups(host);
    return memo(values(membership), listed.join('\n'), () => {
      const certainGroups = listGroupsAfter(listed, membership.joined);
      // A possible join changes nothing if the host is in its groups anyway.
      const hasOneOutcome = membership.possible.every(({ group = '', parents }) =>
        [group, ...parents].every((name) => certainGroups.includes(name)),
      );
      // `listJoinings` gives each subset of the possible joins, or nothing if they are too many or a name is unknown.
      const lists = hasOneOutcome
        ? [certainGroups]
        : listJoinings(membership).map((joined) => listGroupsAfter(listed, joined));
      const options = lists.map((list) => knownValue(listAt(nowhere, list.toSorted(byCodePoint))));
      return options.length === 0 ? unknownValue('fact', nowhere) : oneOf(options, nowhere);
    });
  };
}
