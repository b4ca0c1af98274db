/**
 * Computes the values that each combination of tags produces under this format's merge rules, and
 * finds the maps that need `!replace` to behave as they do in Ansible. Values of the same order are
 * always identical, or are compatible maps.
 */
import type { Node } from '../../formats/yaml/node.js';
import { settle } from '../../inventory/resolve/overlay.js';
import { unify } from '../../inventory/resolve/unify.js';
import { memo } from '../../base/data/memo.js';
import { merged, type GroupValue, type Contest, type HashBehaviour } from './contests.js';
import type { GroupCombination, ImportedGroup } from './group-tree.js';
import { retainedCandidates, type Retained } from './orders.js';
import { isSameInOrder } from '../../inventory/resolve/key-order.js';

/** The layers that a host's own variables override. */
export interface TagLayers {
  /** The value from the tags; undefined if there is none. */
  valueOf(membership: GroupCombination, variable: string): Node | undefined;
  /** Whether a map must be written with `!replace`. */
  isMarked(group: ImportedGroup, variable: string): boolean;
}

type Orders = ReadonlyMap<ImportedGroup, number>;

export function computeTagLayers(
  contests: readonly Contest[],
  retained: Retained,
  orders: Orders,
  behaviour: HashBehaviour,
): TagLayers {
  const marks = new Set<string>();
  const values = new Map<GroupCombination, Map<string, Node>>();
  const duplicates: (readonly string[])[] = [];
  for (const contest of contests) {
    const { membership, variable } = contest;
    let value: Node | undefined;
    for (const layer of layersOf(retainedCandidates(contest, retained), orders)) {
      const higher = unifyLayer(layer);
      if (higher === undefined) continue;
      if (behaviour === 'replace' && !replaces(value, higher))
        for (const { group } of layer) marks.add(markOf(group, variable));
      value = behaviour === 'replace' ? higher : settle(merged(value, higher));
      if (layer.length > 1 && higher.kind === 'map')
        duplicates.push(layer.map(({ group }) => markOf(group, variable)));
    }
    if (value === undefined) continue;
    const membershipValues = values.get(membership);
    if (membershipValues === undefined) values.set(membership, new Map([[variable, value]]));
    else membershipValues.set(variable, value);
  }
  alignMarks(marks, duplicates);
  return {
    valueOf: (membership, variable) => values.get(membership)?.get(variable),
    isMarked: (group, variable) => marks.has(markOf(group, variable)),
  };
}

/**
 * Whether a plain merge of `higher` over `lower` yields exactly `higher`. If not, the map needs
 * `!replace`.
 */
export function replaces(lower: Node | undefined, higher: Node): boolean {
  if (lower?.kind !== 'map' || higher.kind !== 'map') return true;
  return isSameInOrder(merged(lower, higher), higher);
}

/** Groups the candidates by their `order`, lowest first. `all` is the lowest. */
function layersOf(
  candidates: readonly GroupValue[],
  orders: Orders,
): readonly (readonly GroupValue[])[] {
  const layers = new Map<number, GroupValue[]>();
  for (const candidate of candidates) {
    const order = orders.get(candidate.group) ?? -Infinity;
    memo(layers, order, () => []).push(candidate);
  }
  return [...layers].sort(([left], [right]) => left - right).map(([, layer]) => layer);
}

function unifyLayer([first, ...rest]: readonly GroupValue[]): Node | undefined {
  return first && rest.reduce((merged, candidate) => unify(merged, candidate.value), first.value);
}

/** Identical maps of the same order get the same marker. */
function alignMarks(marks: Set<string>, duplicates: readonly (readonly string[])[]): void {
  for (let before = -1; before < marks.size;) {
    before = marks.size;
    for (const names of duplicates)
      if (names.some((name) => marks.has(name))) for (const name of names) marks.add(name);
  }
}

function markOf({ rank }: ImportedGroup, variable: string): string {
  return `${rank} ${variable}`;
}
