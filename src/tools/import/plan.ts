/**
 * Plans the conversion of Ansible's data to variables, tags and hosts, and collects the facts to
 * report. This module is pure: it neither writes nor verifies anything.
 */
import type { MapNode, Node } from '../../formats/yaml/node.js';
import { settle } from '../../inventory/resolve/overlay.js';
import { memo } from '../../base/data/memo.js';
import {
  noVariables,
  type AnsibleInventory,
  numberSteps,
} from '../../ansible/ask/ansible-document.js';
import { findContests, merged, type Contest, type HashBehaviour } from './contests.js';
import { nowhere } from '../../ansible/ask/exact-json.js';
import {
  directGroups,
  buildGroupTree,
  type GroupTree,
  type GroupCombination,
  type ImportedGroup,
} from './group-tree.js';
import { computeTagLayers, replaces, type TagLayers } from './layers.js';
import { dropUnneededOrders } from './needed-orders.js';
import { orderToFit } from './order-to-fit.js';
import { withLosingValues } from './losing-values.js';
import {
  assignOrders,
  findRaisedTags,
  retainedValues,
  type RaisedTag,
  type Retained,
} from './orders.js';
import { isSameInOrder } from '../../inventory/resolve/key-order.js';

/** A variable to write: its value may have a marker. */
export interface PlannedVariable {
  readonly name: string;
  readonly value: Node;
}

export interface PlannedTag {
  readonly name: string;
  readonly order: number;
  /** Set if it is not the default, and the variables files that it ranks stay in place. */
  readonly priority?: number;
  /** The direct members of its group, in Ansible's order. */
  readonly hosts: readonly string[];
  readonly includes: readonly string[];
  readonly vars: readonly PlannedVariable[];
}

export interface PlannedHost {
  readonly name: string;
  /** The tags that list it. */
  readonly tags: readonly string[];
  /** The host's effective variables, whether set on the host or on a group. Without them, it gets no transport. */
  readonly effective: ReadonlyMap<string, Node> | undefined;
  readonly vars: readonly PlannedVariable[];
}

/** A variable that is set on a host although it came from a group, and the reason. */
interface MovedVariable {
  readonly variable: string;
  readonly host: string;
  /**
   * - `ungrouped`: it was set on the group `ungrouped`.
   * - `no-order`: no order of tags produces the value.
   * - `vanished`: the tags set it, but in Ansible the host does not have it.
   */
  readonly reason: 'ungrouped' | 'no-order' | 'vanished';
}

/** Tags and hosts are in the order in which they are written, which for hosts is that of `groups.all`. */
export interface Plan {
  /** The key under which the `vars` of the plan and of its tags are written. */
  readonly groupKey: 'vars' | 'defaults';
  readonly vars: readonly PlannedVariable[];
  readonly tags: readonly PlannedTag[];
  readonly hosts: readonly PlannedHost[];
  readonly moved: readonly MovedVariable[];
  readonly raisedTags: readonly RaisedTag[];
  readonly tree: GroupTree;
  readonly contests: readonly Contest[];
  readonly retained: Retained;
  /** The part of `retained` that `--drop-losing` keeps. */
  readonly winning: Retained;
}

/**
 * Creates the plan. Values that are overridden on every host are kept, unless `dropsLosing` is set
 * or keeping them would require extra host variables.
 */
export function planImport(
  inventory: AnsibleInventory,
  behaviour: HashBehaviour,
  dropsLosing: boolean,
): Plan {
  const tree = buildGroupTree(inventory);
  const contests = findContests(inventory, tree, behaviour);
  const winning = retainedValues(tree, contests);
  const planWith = (retained: Retained): Plan =>
    planLayers(inventory, behaviour, { tree, contests, winning, retained });
  if (dropsLosing) return planWith(winning);
  const complete = planWith(withLosingValues(winning, contests, new Set()));
  if (complete.moved.length === 0) return complete;
  const minimal = planWith(winning);
  if (complete.moved.length <= minimal.moved.length) return complete;
  const movedNames = new Set(complete.moved.map(({ variable }) => variable));
  const partial = planWith(withLosingValues(winning, contests, movedNames));
  return partial.moved.length <= minimal.moved.length ? partial : minimal;
}

/** The hosts in the order of `groups.all`. */
export function orderHosts({ hosts, plays }: AnsibleInventory): readonly string[] {
  const steps = numberSteps(plays?.members.get('all') ?? []);
  return hosts.toSorted((a, b) => (steps.get(a) ?? 0) - (steps.get(b) ?? 0));
}

/** Sorts tags as the sources have them, as far as each parent keeps the order of its children. */
export function orderTags({ groups }: AnsibleInventory, tags: readonly PlannedTag[]): PlannedTag[] {
  const tagsByName = new Map(tags.map((tag) => [tag.name, tag]));
  const parents = [...groups.values()].filter(({ name }) => name !== 'all');
  return orderToFit(
    [...groups.keys()],
    parents.map(({ children }) => children),
  ).flatMap((name) => tagsByName.get(name) ?? []);
}

function planLayers(
  inventory: AnsibleInventory,
  behaviour: HashBehaviour,
  values: Pick<Plan, 'tree' | 'contests' | 'winning' | 'retained'>,
): Plan {
  const { tree, contests, retained } = values;
  const orders = assignOrders(tree, contests, retained, behaviour);
  const layers = computeTagLayers(contests, retained, orders, behaviour);
  const [allGroup, ...tags] = tree.groups.map((group): PlannedTag => ({
    name: group.name,
    order: orders.get(group) ?? 0,
    hosts: inventory.groups.get(group.name)?.hosts ?? [],
    includes: group.parents,
    vars: retainedVariables(group, retained, layers),
  }));
  const direct = directGroups(inventory);
  const moved: MovedVariable[] = [];
  const hostVariablesOf = ownVariables(inventory, layers, behaviour, moved);
  return {
    ...values,
    groupKey: 'vars',
    vars: allGroup?.vars ?? [],
    tags: dropUnneededOrders(orderTags(inventory, tags)),
    hosts: orderHosts(inventory).map((name) => ({
      name,
      tags: direct.get(name) ?? [],
      effective: inventory.final.get(name),
      vars: hostVariablesOf(name, tree.membershipOf.get(name)),
    })),
    moved,
    raisedTags: findRaisedTags(contests, retained, orders, behaviour),
  };
}

function retainedVariables(
  group: ImportedGroup,
  retained: Retained,
  layers: TagLayers,
): PlannedVariable[] {
  const names = retained.get(group);
  return [...group.vars].flatMap(([name, value]) => {
    if (names?.has(name) !== true) return [];
    return [
      {
        name,
        value: value.kind === 'map' && layers.isMarked(group, name) ? replacing(value) : value,
      },
    ];
  });
}

/** The variables to set on a host: its own, and those that its tags do not produce. */
function ownVariables(
  inventory: AnsibleInventory,
  layers: TagLayers,
  behaviour: HashBehaviour,
  moved: MovedVariable[],
): (host: string, membership: GroupCombination | undefined) => readonly PlannedVariable[] {
  const { groups, groupVars } = inventory;
  const ungrouped = groupVars.get('ungrouped') ?? noVariables;
  const isUngrouped = new Set(groups.get('ungrouped')?.hosts);
  const fromTags = new Map<GroupCombination, readonly string[]>();
  return (host, membership) => {
    const hostVariables = inventory.hostVars.get(host) ?? noVariables;
    const final = inventory.final.get(host) ?? noVariables;
    const names = new Set([...hostVariables.keys(), ...final.keys()]);
    if (membership !== undefined)
      for (const name of tagVariables(membership, fromTags)) names.add(name);
    const planned: PlannedVariable[] = [];
    for (const name of names) {
      const tagValue = membership && layers.valueOf(membership, name);
      const value = ownValue(
        { hostValue: hostVariables.get(name), final: final.get(name), tagValue },
        behaviour,
      );
      if (value === undefined) continue;
      planned.push({ name, value });
      if (hostVariables.has(name)) continue;
      const before = isUngrouped.has(host) ? ungrouped.get(name) : undefined;
      const isUngroupedValue = before !== undefined && isSameInOrder(before, value);
      const reason = isUngroupedValue ? 'ungrouped' : 'no-order';
      moved.push({
        variable: name,
        host,
        reason: value.kind === 'unset' ? 'vanished' : reason,
      });
    }
    return planned;
  };
}

/** Returns the name of every variable set by a group in the membership. */
function tagVariables(
  membership: GroupCombination,
  namesByMembership: Map<GroupCombination, readonly string[]>,
): readonly string[] {
  return memo(namesByMembership, membership, () => [
    ...new Set(membership.groups.flatMap((group) => [...group.vars.keys()])),
  ]);
}

/** The values of one variable on a host: its own, those of its groups, and Ansible's result. */
interface HostValues {
  readonly hostValue: Node | undefined;
  readonly tagValue: Node | undefined;
  readonly final: Node | undefined;
}

/** Returns the value that a host must set to end up with `final`, or undefined if it needs none. */
function ownValue(
  { hostValue, tagValue, final }: HostValues,
  behaviour: HashBehaviour,
): Node | undefined {
  if (final === undefined)
    return tagValue === undefined ? undefined : { kind: 'unset', ...nowhere };
  if (
    hostValue !== undefined &&
    behaviour === 'merge' &&
    isResult(settle(merged(tagValue, hostValue)), final)
  )
    return hostValue;
  if (hostValue === undefined && isResult(tagValue, final)) return undefined;
  return final.kind === 'map' && !replaces(tagValue, final) ? replacing(final) : final;
}

function isResult(value: Node | undefined, final: Node): boolean {
  return value !== undefined && isSameInOrder(value, final);
}

function replacing(map: MapNode): Node {
  return { ...map, marker: 'replace' };
}
