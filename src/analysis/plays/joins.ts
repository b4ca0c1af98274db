/** The groups that `group_by` and `add_host` have put a host into, certainly or possibly. */
import type { Created } from '../playbooks/run-time.js';
import { addLinks, type GroupLinks } from '../../inventory/vars-files/group-ranks.js';

/** A group that a task adds the host to. */
export interface Join extends Created {
  /** Set if the name is known. */
  readonly group?: string;
  /** The groups that the task makes it a child of. */
  readonly parents: readonly string[];
  readonly isCertain: boolean;
}

/** What joins do to the groups of one host. */
export interface Joined {
  readonly groups: readonly string[];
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

export function toJoined(joins: readonly Join[], more: readonly string[]): Joined {
  const links = joins.flatMap(({ group, parents }) =>
    group === undefined ? [] : parents.map((name) => ({ name, hosts: [], children: [group] })),
  );
  const groups = joins.flatMap(({ group, parents }) => group ?? parents);
  return { groups: [...new Set([...groups, ...more])], links: addLinks([], links) };
}

/** Equal for joins with the same effect. */
export function keyOfJoin({ how, group, patterns, isOpen, isOfFacts, parents }: Join): string {
  return JSON.stringify([group ?? [how, patterns, isOpen, isOfFacts], parents]);
}
