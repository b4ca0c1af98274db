/**
 * A *join* is one group that `group_by` or `add_host` puts a host into, certainly or possibly. This file has the types for
 * the joins of a host, and says what they do to its groups.
 */
import type { Created } from '../playbooks/run-time.js';
import { addLinks, type GroupLinks } from '../../inventory/vars-files/group-ranks.js';
import type { ReadInventory } from '../../ansible/output/read-back.js';
import { memo, oncePerObject } from '../../base/data/memo.js';
import { reachableFrom } from '../../base/data/reachable.js';

/** A group that a task adds the host to. */
export interface Join extends Created {
  /** The name of the group, if it is known. Otherwise `patterns` say what it may be. */
  readonly group?: string;
  /** The groups that the task makes it a child of. */
  readonly parents: readonly string[];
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
  /** The result of the certain ones, with the groups that the pattern of the play implies. */
  readonly joined: Joined;
  readonly possible: readonly Join[];
}

export const noMembership: Membership = {
  joins: [],
  joined: { groups: [], links: [] },
  possible: [],
};

/** What each host has joined while no play has changed a group. */
export const beforeAnyJoin = (): Membership => noMembership;

/** `more` are groups that the host is in besides. */
export function toJoined(joins: readonly Join[], more: readonly string[]): Joined {
  const links = joins.flatMap(({ group, parents }) =>
    group === undefined ? [] : parents.map((name) => ({ name, hosts: [], children: [group] })),
  );
  const groups = joins.flatMap(({ group, parents }) => group ?? parents);
  return { groups: [...new Set([...groups, ...more])], links: addLinks([], links) };
}

/** Equal for joins with the same effect. */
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
