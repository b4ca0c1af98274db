/**
 * Describes the groups that a host gets while a playbook runs. A *join* is one group that `group_by` or `add_host` puts
 * a host into, certainly or possibly:
 *
 *     - group_by: {key: web, parents: [servers]}    # joins `web`, and makes it a child of `servers`
 */
import type { Created } from '../playbooks/run-time.js';
import { addLinks, type GroupLinks } from '../../inventory/vars-files/group-ranks.js';
import type { ReadInventory } from '../../ansible/output/read-back.js';
import { memo, oncePerObject } from '../../base/data/memo.js';
import { reachableFrom } from '../../base/data/reachable.js';

/** A group that a task adds the host to. */
export interface Join extends Created {
  /** The name of the group, if it is known. Otherwise the inherited field `patterns` says what it may be. */
  readonly group?: string;
  /** The `parents` that the task gives the group. */
  readonly parents: readonly string[];
  /** False if only a run decides whether the host joins. */
  readonly isCertain: boolean;
}

/** What joins do to the groups of one host. */
export interface Joined {
  readonly groups: readonly string[];
  /** The parents that these groups get. */
  readonly links: readonly GroupLinks[];
}

/** A host's joins at one place of a run. Hosts with the same joins share one object. */
export interface Membership {
  readonly joins: readonly Join[];
  /** The result of the certain joins, with the groups that the host must be in for the play to apply to it. */
  readonly joined: Joined;
  /** The joins that are not certain. */
  readonly possible: readonly Join[];
}

export const noMembership: Membership = {
  joins: [],
  joined: { groups: [], links: [] },
  possible: [],
};

/** What each host has joined while no play has changed a group. */
export const beforeAnyJoin = (): Membership => noMembership;

/** The groups and the links to parents that joins give a host. `otherGroups` are groups that the host is in besides. */
export function toJoined(joins: readonly Join[], otherGroups: readonly string[]): Joined {
  const links = joins.flatMap(({ group, parents }) =>
    group === undefined ? [] : parents.map((name) => ({ name, hosts: [], children: [group] })),
  );
  // If the name of a group is not known, the host is still in its parents.
  const groups = joins.flatMap(({ group, parents }) => group ?? parents);
  return { groups: [...new Set([...groups, ...otherGroups])], links: addLinks([], links) };
}

/**
 * A key that is equal for joins with the same effect. For a group without a known name, it has all that limits the
 * name.
 */
export const keyOfJoin = oncePerObject(
  ({ how, group, patterns, isOpen, isOfFacts, parents }: Join): string =>
    JSON.stringify([group ?? [how, patterns, isOpen, isOfFacts], parents]),
);

const descendants = oncePerObject(
  (_inventory: ReadInventory) => new Map<string, readonly string[]>(),
);

/** A group of the inventory, and all groups below it. */
export function listGroupsBelow(inventory: ReadInventory, group: string): readonly string[] {
  return memo(descendants(inventory), group, () => [
    ...reachableFrom([group], (name) => inventory.groups.get(name)?.children),
  ]);
}
