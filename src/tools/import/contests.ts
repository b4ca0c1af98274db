/**
 * Finds which groups determine each variable's value. Hosts in the same groups are handled
 * together. This module does not reimplement Ansible's rules for files and inline values. Instead,
 * it attributes a host's final value to the group that sets an equal value. If several groups do,
 * it picks the one with the highest precedence.
 */
import type { Node } from '../../formats/yaml/node.js';
import { overlayAlone } from '../../inventory/resolve/overlay.js';
import { memo } from '../../base/data/memo.js';
import { noVariables, type AnsibleInventory } from '../../ansible/ask/ansible-document.js';
import type { GroupTree, GroupCombination, ImportedGroup } from './group-tree.js';
import { foldValue } from '../../ansible/layers/fold.js';
import { spanOf } from '../../base/source/source.js';
import { isSameInOrder } from '../../inventory/resolve/key-order.js';
import type { Layer } from '../../inventory/resolve/layer.js';

/** A group's value of the variable. */
export interface GroupValue {
  readonly group: ImportedGroup;
  readonly value: Node;
}

/**
 * Hosts that get the same value. `winners` are the groups whose values produce it, by ascending
 * precedence; it is empty if no group explains the value.
 */
interface ContestOutcome {
  /** Undefined if the variable is absent although a group sets it. */
  readonly target: Node | undefined;
  readonly hosts: string[];
  readonly winners: readonly GroupValue[];
}

/** The competing values of one variable, for a set of hosts that are in the same groups. */
export interface Contest {
  readonly membership: GroupCombination;
  readonly variable: string;
  /** By ascending rank. */
  readonly candidates: readonly GroupValue[];
  /** Only covers hosts that do not set the variable themselves. */
  readonly outcomes: readonly ContestOutcome[];
}

export type HashBehaviour = 'replace' | 'merge';

export function findContests(
  inventory: AnsibleInventory,
  { memberships }: GroupTree,
  behaviour: HashBehaviour,
): Contest[] {
  return memberships.flatMap((membership) =>
    [...candidatesOf(membership)].map(([variable, candidates]) => ({
      membership,
      variable,
      candidates,
      outcomes: outcomesOf(inventory, membership, { variable, candidates }, behaviour),
    })),
  );
}

/** Merges `higher` over `lower` by the rules of this format. */
export function merged(lower: Node | undefined, higher: Node): Node {
  return lower === undefined ? higher : overlayAlone(lower, higher);
}

function candidatesOf({ groups }: GroupCombination): ReadonlyMap<string, GroupValue[]> {
  const candidatesByVariable = new Map<string, GroupValue[]>();
  for (const group of groups) {
    for (const [variable, value] of group.vars) {
      memo(candidatesByVariable, variable, () => []).push({ group, value });
    }
  }
  return candidatesByVariable;
}

function outcomesOf(
  inventory: AnsibleInventory,
  { hosts }: GroupCombination,
  { variable, candidates }: Pick<Contest, 'variable' | 'candidates'>,
  behaviour: HashBehaviour,
): ContestOutcome[] {
  const outcomes: ContestOutcome[] = [];
  for (const host of hosts) {
    if (inventory.hostVars.get(host)?.has(variable) === true) continue;
    const target = (inventory.final.get(host) ?? noVariables).get(variable);
    const outcome = outcomes.find((outcome) => isSameInOrder(outcome.target, target));
    if (outcome !== undefined) outcome.hosts.push(host);
    else
      outcomes.push({
        target,
        hosts: [host],
        winners: winnersOf(target, variable, candidates, behaviour),
      });
  }
  return outcomes;
}

function winnersOf(
  target: Node | undefined,
  variable: string,
  candidates: readonly GroupValue[],
  behaviour: HashBehaviour,
): readonly GroupValue[] {
  if (target === undefined) return [];
  if (behaviour === 'merge' && target.kind === 'map') {
    const layers = candidates.slice(
      candidates.findLastIndex(({ value }) => value.kind !== 'map') + 1,
    );
    const stack = layers.map(({ group, value }) => toLayer(group.name, variable, value, behaviour));
    if (isSameInOrder(foldValue(stack, variable), target)) return layers;
  }
  const winner = candidates.findLast(({ value }) => isSameInOrder(value, target));
  return winner === undefined ? [] : [winner];
}

/** One value of a group, as the fold takes it. */
export function toLayer(
  group: string | undefined,
  variable: string,
  value: Node,
  combines: HashBehaviour,
): Layer {
  const entries = [{ ...spanOf(value), key: variable, value }];
  const vars = { ...spanOf(value), kind: 'map', entries } as const;
  return { kind: 'group', name: group, order: undefined, vars, combines };
}
