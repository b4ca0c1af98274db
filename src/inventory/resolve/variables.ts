/**
 * Merges the layers of a tag set or host into one list of top-level variables, sorted by name. The
 * layers are the inventory's `vars`, the tags by order, and the host's own `vars`. The same layers
 * give the same `Variable` objects, so each needs to be serialized only once.
 */
import type { Inventory, Tag } from '../model/inventory.js';
import type { MapNode, Node } from '../../formats/yaml/node.js';
import { variableName } from '../model/safe-name.js';
import { byCodePoint } from '../../base/data/order.js';
import { overlay, settle, effectOf, type OverlayListener } from './overlay.js';
import { unify, type DuplicateListener } from './unify.js';

/** One top-level variable. `rank` is the index of its name in `VariableMerger.names`. */
export interface Variable {
  readonly name: string;
  readonly rank: number;
  readonly value: Node;
  /**
   * How widely this object is shared: by all hosts that have a given layer, a given pair of layers,
   * or a given tag set.
   */
  readonly scope: 'layer' | 'pair' | 'set';
  /** A small number that is unique within the inventory, or -1 if `scope` is `set`. */
  readonly id: number;
}

/** Merges layers of one inventory. */
export interface VariableMerger {
  /** All variable names as Ansible receives them, in code point order. */
  readonly names: readonly string[];
  /** Merges the `vars` of the inventory and the tags. The result still contains markers. */
  ofTags(tags: readonly Tag[]): readonly Variable[];
  /** Merges the host's own `vars` on top. */
  withOwn(tagVariables: readonly Variable[], hostVars: MapNode | undefined): readonly Variable[];
  /** Removes markers and unset values to give the final variables. */
  settled(variables: readonly Variable[]): readonly Variable[];
}

/** Callbacks for events during a merge. */
interface MergeListener extends OverlayListener {
  readonly duplicate: DuplicateListener;
}

/** Creates a merger for `inventory`. `usesMarkers` is false if no file contains a merge marker. */
export function createMerger(
  inventory: Inventory,
  usesMarkers: boolean,
  listener: MergeListener,
): VariableMerger {
  const { names, ranks } = rankNames(inventory);
  let count = 0;
  const newId = (): number => count++;
  const layerOf = layerReader(ranks, newId);
  const overlayPair = pairwise(newId, (lower, higher) =>
    overlay(lower.value, higher.value, { key: higher.name, parent: undefined }, listener),
  );
  const duplicate = usesMarkers ? listener.duplicate : undefined;
  const unifyPair = pairwise(newId, (first, second) => unify(first.value, second.value, duplicate));
  const slots = new Array<Variable | undefined>(names.length).fill(undefined);
  const final = new Map<Variable, Variable | undefined>();

  const applyLayer = (layer: readonly Variable[]): void => {
    for (const variable of layer) {
      const lowerVariable = slots[variable.rank];
      slots[variable.rank] =
        lowerVariable === undefined || replacesWhole(variable.value)
          ? variable
          : overlayPair(lowerVariable, variable);
    }
  };
  const settledVariable = (variable: Variable): Variable | undefined => {
    if (!final.has(variable)) {
      const value = settle(variable.value);
      final.set(
        variable,
        value === variable.value
          ? variable
          : value && { ...variable, value, id: variable.id < 0 ? -1 : newId() },
      );
    }
    return final.get(variable);
  };
  return {
    names,
    ofTags(tags) {
      const layers = layersOf(inventory, tags, layerOf, unifyPair);
      if (tags.length > maxScannedTags) return mergeMany(layers, overlayPair);
      for (const layer of layers) applyLayer(layer);
      const merged: Variable[] = [];
      for (let rank = 0; rank < slots.length; rank++) {
        const variable = slots[rank];
        if (variable === undefined) continue;
        merged.push(variable);
        slots[rank] = undefined;
      }
      return merged;
    },
    withOwn(tagVariables, hostVars) {
      if (hostVars === undefined || hostVars.entries.length === 0) return tagVariables;
      return mergeSorted(tagVariables, ownVariables(hostVars, ranks), overlayPair);
    },
    settled: (variables) =>
      usesMarkers ? variables.flatMap((variable) => settledVariable(variable) ?? []) : variables,
  };
}

/** A host's own variables by rank. Uses insertion sort, which is fast for nearly sorted lists. */
function ownVariables({ entries }: MapNode, ranks: ReadonlyMap<string, number>): Variable[] {
  const sorted: Variable[] = [];
  for (const { key: name, value } of entries) {
    const rank = ranks.get(name) ?? -1;
    let index = sorted.push({ name, rank, value, scope: 'set', id: -1 }) - 1;
    for (
      let before = sorted[index - 1];
      before !== undefined && before.rank > rank;
      before = sorted[index - 1]
    ) {
      const moved = sorted[index];
      if (moved === undefined) break;
      sorted[index] = before;
      sorted[--index] = moved;
    }
  }
  return sorted;
}

type Combine = (left: Variable, right: Variable) => Variable;
type LayerOf = (vars: MapNode | undefined) => readonly Variable[];

/** Whether a value replaces the lower value regardless of what that is. */
function replacesWhole(value: Node): boolean {
  return value.kind !== 'map' && effectOf(value) === 'replace';
}

/** Returns a memoized function that converts a `vars` map to variables. */
function layerReader(ranks: ReadonlyMap<string, number>, newId: () => number): LayerOf {
  const layers = new Map<MapNode, readonly Variable[]>();
  return (vars) => {
    if (vars === undefined) return [];
    let layer = layers.get(vars);
    if (layer === undefined) {
      layer = vars.entries.map(({ key: name, value }) => ({
        name,
        rank: ranks.get(name) ?? -1,
        value,
        scope: 'layer',
        id: newId(),
      }));
      layers.set(vars, layer);
    }
    return layer;
  };
}

/** Yields the inventory's layer, then one layer per tag order. `tags` must be sorted by order. */
function* layersOf(
  { vars }: Inventory,
  tags: readonly Tag[],
  layerOf: LayerOf,
  unifyPair: Combine,
): Iterable<readonly Variable[]> {
  yield vars.length > 1
    ? unifyLayers(
        vars.map((fileVars) => ({ vars: fileVars })),
        layerOf,
        unifyPair,
      )
    : layerOf(vars[0]);
  for (let start = 0, end = 0; start < tags.length; start = end) {
    while (end < tags.length && tags[end]?.order === tags[start]?.order) end++;
    yield end - start === 1
      ? layerOf(tags[start]?.vars)
      : unifyLayers(tags.slice(start, end), layerOf, unifyPair);
  }
}

/**
 * Above this many tags, values are combined in pairs to avoid copying a growing map for each tag.
 */
const maxScannedTags = 64;

/** Merges many layers into one list, sorted by rank. */
function mergeMany(layers: Iterable<readonly Variable[]>, combine: Combine): readonly Variable[] {
  const chains = new Map<number, Variable[]>();
  for (const layer of layers) {
    for (const variable of layer) {
      const chain = chains.get(variable.rank);
      if (chain === undefined || replacesWhole(variable.value))
        chains.set(variable.rank, [variable]);
      else chain.push(variable);
    }
  }
  return [...chains]
    .sort(([left], [right]) => left - right)
    .flatMap(([, chain]) => combineInPairs(chain, combine) ?? []);
}

/** Combines adjacent pairs until one variable is left. The result equals that of a left fold. */
function combineInPairs(chain: readonly Variable[], combine: Combine): Variable | undefined {
  let rest = chain;
  while (rest.length > 1) {
    const pairs: Variable[] = [];
    for (let index = 0; index < rest.length; index += 2) {
      const [left, right] = [rest[index], rest[index + 1]];
      if (left !== undefined) pairs.push(right === undefined ? left : combine(left, right));
    }
    rest = pairs;
  }
  return rest[0];
}

/** A layer that has the same precedence as others: a tag within its order, or a file's `vars`. */
type PeerLayer = Pick<Tag, 'vars'>;

/** Unifies tags of equal order into one layer. */
function unifyLayers(
  tags: readonly PeerLayer[],
  layerOf: LayerOf,
  unifyPair: Combine,
): readonly Variable[] {
  if (tags.length > maxScannedTags) return unifyManyLayers(tags, layerOf, unifyPair);
  const layer = new Map<number, Variable>();
  for (const tag of tags) {
    for (const variable of layerOf(tag.vars)) {
      const first = layer.get(variable.rank);
      layer.set(variable.rank, first === undefined ? variable : unifyPair(first, variable));
    }
  }
  return [...layer.values()];
}

function unifyManyLayers(
  tags: readonly PeerLayer[],
  layerOf: LayerOf,
  unifyPair: Combine,
): readonly Variable[] {
  const chains = new Map<number, Variable[]>();
  for (const tag of tags) {
    for (const variable of layerOf(tag.vars)) {
      const chain = chains.get(variable.rank);
      if (chain === undefined) chains.set(variable.rank, [variable]);
      else chain.push(variable);
    }
  }
  return [...chains.values()].flatMap((chain) => combineInPairs(chain, unifyPair) ?? []);
}

/** Merges two lists sorted by rank, combining variables that occur in both. */
function mergeSorted(
  lower: readonly Variable[],
  higher: readonly Variable[],
  combine: Combine,
): Variable[] {
  const merged: Variable[] = [];
  let index = 0;
  for (const variable of higher) {
    for (
      let lowerVariable = lower[index];
      lowerVariable !== undefined && lowerVariable.rank < variable.rank;
      lowerVariable = lower[++index]
    )
      merged.push(lowerVariable);
    const counterpart = lower[index];
    if (counterpart?.rank === variable.rank) {
      merged.push(combine(counterpart, variable));
      index++;
    } else merged.push(variable);
  }
  for (
    let lowerVariable = lower[index];
    lowerVariable !== undefined;
    lowerVariable = lower[++index]
  )
    merged.push(lowerVariable);
  return merged;
}

/**
 * Wraps `combine`, caching results for pairs of layers. If one side wins entirely, it is reused.
 */
function pairwise(
  newId: () => number,
  combine: (left: Variable, right: Variable) => Node,
): Combine {
  const resultsByPair = new Map<Variable, Map<Variable, Variable>>();
  const compute = (left: Variable, right: Variable, scope: Variable['scope']): Variable => {
    const value = combine(left, right);
    if (value === right.value) return right;
    if (value === left.value) return left;
    return { name: right.name, rank: right.rank, value, scope, id: scope === 'set' ? -1 : newId() };
  };
  return (left, right) => {
    if (left.scope !== 'layer' || right.scope !== 'layer') return compute(left, right, 'set');
    let row = resultsByPair.get(left);
    if (row === undefined) {
      row = new Map<Variable, Variable>();
      resultsByPair.set(left, row);
    }
    let result = row.get(right);
    if (result === undefined) row.set(right, (result = compute(left, right, 'pair')));
    return result;
  };
}

/**
 * Collects all top-level variables. Returns their names for Ansible in code point order, and the
 * index of each original name in that list.
 */
function rankNames({ vars, tags, hosts, ansible }: Inventory): {
  readonly names: readonly string[];
  readonly ranks: ReadonlyMap<string, number>;
} {
  const originalNames = new Set<string>();
  const add = (map: MapNode | undefined): void => {
    for (const entry of map?.entries ?? []) originalNames.add(entry.key);
  };
  vars.forEach(add);
  for (const tag of tags.values()) add(tag.vars);
  for (const host of hosts) if (host.definition.vars !== undefined) add(host.definition.vars);
  const sorted = [...originalNames]
    .map((name) => ({ name, safe: variableName(name, ansible) }))
    .sort((a, b) => byCodePoint(a.safe, b.safe));
  return {
    names: sorted.map((variable) => variable.safe),
    ranks: new Map(sorted.map(({ name }, rank) => [name, rank])),
  };
}
