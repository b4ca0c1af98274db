/**
 * Assigns an order to every group so that the winner ranks highest whenever groups compete for a
 * variable. Follows Ansible's precedence as far as possible. Each depth gets one order; extra
 * orders are added only for groups that give the same host different values. If a lower group wins
 * (because files override inline variables), its order is raised unless that creates a cycle.
 */
import { findClashes } from '../../inventory/resolve/unify.js';
import type { GroupValue, Contest, HashBehaviour } from './contests.js';
import type { GroupTree, ImportedGroup } from './group-tree.js';
import { isSameInOrder } from '../../inventory/resolve/key-order.js';

/** Group → the names of its variables that are kept in the result. */
export type Retained = ReadonlyMap<ImportedGroup, ReadonlySet<string>>;

/** The values that reach at least one host, and all values of groups without hosts. */
export function retainedValues(
  { groups, memberships }: GroupTree,
  contests: readonly Contest[],
): Retained {
  const retained = new Map<ImportedGroup, Set<string>>();
  const inhabited = new Set(memberships.flatMap((membership) => membership.groups));
  for (const group of groups)
    retained.set(group, new Set(inhabited.has(group) ? [] : group.vars.keys()));
  for (const { variable, outcomes } of contests) {
    for (const { winners } of outcomes)
      for (const { group } of winners) retained.get(group)?.add(variable);
  }
  return retained;
}

/** Returns the competing values that are kept in the result. */
export function retainedCandidates(
  { candidates, variable }: Contest,
  retained: Retained,
): readonly GroupValue[] {
  return candidates.filter(({ group }) => retained.get(group)?.has(variable) === true);
}

/** A group's rank → the ranks of the groups that must get a higher order. */
type HigherRanks = ReadonlyMap<number, Set<number>>;

/** Group → its order. `all` has none: its variables are the weakest layer. */
export function assignOrders(
  tree: GroupTree,
  contests: readonly Contest[],
  retained: Retained,
  behaviour: HashBehaviour,
): ReadonlyMap<ImportedGroup, number> {
  const higherRanks: HigherRanks = new Map(
    tree.groups.map(({ rank }) => [rank, new Set<number>()]),
  );
  const byName = new Map(tree.groups.map((group) => [group.name, group]));
  for (const group of tree.groups)
    for (const parent of group.parents)
      higherRanks.get(byName.get(parent)?.rank ?? 0)?.add(group.rank);
  const ordering: Ordering = { higherRanks, retained, behaviour };
  const contrary = addWinners(ordering, contests);
  for (const [lower, higher] of contrary)
    if (!reaches(higherRanks, higher, lower)) higherRanks.get(lower)?.add(higher);
  separateOthers(ordering, contests, contrary.length > 0);
  const ranks = inTopologicalOrder(higherRanks);
  for (const step of [10, 100, 1000, 10_000, 100_000]) {
    const orders = ordersWith(tree.groups, ranks, higherRanks, step);
    if (
      step === 100_000 ||
      contrary.length > 0 ||
      tree.groups.every(({ rank, depth }) => (orders[rank] ?? 0) < (depth + 1) * step)
    ) {
      return new Map(tree.groups.slice(1).map((group) => [group, orders[group.rank] ?? 0]));
    }
  }
  throw new Error('no step between depths');
}

/** A tag whose order was raised above the default for its group's depth. */
export interface RaisedTag {
  readonly tag: string;
  /**
   * The tags that it overrides even though they are at least as deep, and the variables involved.
   */
  readonly rivals: Set<string>;
  readonly variables: Set<string>;
}

/** Finds the tags whose order had to be raised, and the reasons. */
export function findRaisedTags(
  contests: readonly Contest[],
  retained: Retained,
  orders: ReadonlyMap<ImportedGroup, number>,
  behaviour: HashBehaviour,
): readonly RaisedTag[] {
  const raised = new Map<string, RaisedTag>();
  const orderOf = ({ group }: GroupValue): number => orders.get(group) ?? 0;
  for (const contest of contests) {
    const candidates = retainedCandidates(contest, retained);
    for (const higher of candidates)
      for (const lower of candidates) {
        if (higher.group.depth > lower.group.depth || orderOf(higher) <= orderOf(lower)) continue;
        if (!mustBeApart(lower, higher, behaviour)) continue;
        const tag = higher.group.name;
        const entry = raised.get(tag) ?? { tag, rivals: new Set(), variables: new Set() };
        entry.rivals.add(lower.group.name);
        entry.variables.add(contest.variable);
        raised.set(tag, entry);
      }
  }
  return [...raised.values()];
}

/** The constraints between groups so far, and the data that they are derived from. */
interface Ordering {
  readonly higherRanks: HigherRanks;
  readonly retained: Retained;
  readonly behaviour: HashBehaviour;
}

/**
 * Adds a constraint that puts each winner above its rivals, if that agrees with Ansible's group
 * precedence. Returns the pairs that disagree, starting with those that affect the most hosts.
 */
function addWinners(
  { higherRanks, retained, behaviour }: Ordering,
  contests: readonly Contest[],
): (readonly [number, number])[] {
  const contrary = new Map<string, { readonly edge: readonly [number, number]; hosts: number }>();
  for (const contest of contests) {
    const candidates = retainedCandidates(contest, retained);
    for (const { winners, hosts } of contest.outcomes) {
      const winner = winners.at(-1);
      if (winner === undefined || winner.group.rank === 0) continue;
      for (const candidate of candidates) {
        if (candidate.group.rank === 0 || !mustBeApart(candidate, winner, behaviour)) continue;
        const edge = [candidate.group.rank, winner.group.rank] as const;
        if (edge[0] < edge[1]) {
          higherRanks.get(edge[0])?.add(edge[1]);
          continue;
        }
        const entry = contrary.get(edge.join());
        if (entry === undefined) contrary.set(edge.join(), { edge, hosts: hosts.length });
        else entry.hosts += hosts.length;
      }
    }
  }
  return [...contrary.values()].sort((a, b) => b.hosts - a.hosts).map(({ edge }) => edge);
}

/** Gives different orders to groups that set different values on the same host, even if another group wins there. */
function separateOthers(
  { higherRanks, retained, behaviour }: Ordering,
  contests: readonly Contest[],
  hasContrary: boolean,
): void {
  for (const contest of contests) {
    const candidates = retainedCandidates(contest, retained).filter(({ group }) => group.rank > 0);
    for (const [index, lower] of candidates.entries()) {
      for (const higher of candidates.slice(index + 1)) {
        if (!mustBeApart(lower, higher, behaviour)) continue;
        if (hasContrary && reaches(higherRanks, higher.group.rank, lower.group.rank)) continue;
        higherRanks.get(lower.group.rank)?.add(higher.group.rank);
      }
    }
  }
}

/**
 * Whether two values need different orders. Maps of the same order are merged, which is only
 * correct for `hash_behaviour=merge`.
 */
function mustBeApart(left: GroupValue, right: GroupValue, behaviour: HashBehaviour): boolean {
  if (left.group === right.group) return false;
  if (behaviour === 'replace') return !isSameInOrder(left.value, right.value);
  return findClashes(left.value, right.value, { key: '', parent: undefined }).length > 0;
}

function reaches(higherRanks: HigherRanks, from: number, to: number): boolean {
  const reached = new Set([from]);
  for (const rank of reached) {
    if (rank === to) return true;
    for (const higher of higherRanks.get(rank) ?? []) reached.add(higher);
  }
  return false;
}

/** Sorts the ranks topologically, so that each one follows those that need a lower order. */
function inTopologicalOrder(higherRanks: HigherRanks): readonly number[] {
  const lowerCounts = new Map([...higherRanks.keys()].map((rank) => [rank, 0]));
  for (const higher of higherRanks.values())
    for (const rank of higher) lowerCounts.set(rank, (lowerCounts.get(rank) ?? 0) + 1);
  const ready = [...lowerCounts].filter(([, count]) => count === 0).map(([rank]) => rank);
  for (const rank of ready) {
    for (const higher of higherRanks.get(rank) ?? []) {
      const remaining = (lowerCounts.get(higher) ?? 0) - 1;
      lowerCounts.set(higher, remaining);
      if (remaining === 0) ready.push(higher);
    }
  }
  return ready;
}

function ordersWith(
  groups: readonly ImportedGroup[],
  ranks: readonly number[],
  higherRanks: HigherRanks,
  step: number,
): readonly number[] {
  const orders = groups.map(({ depth }) => depth * step);
  for (const rank of ranks) {
    for (const higher of higherRanks.get(rank) ?? [])
      orders[higher] = Math.max(orders[higher] ?? 0, (orders[rank] ?? 0) + 1);
  }
  return orders;
}
