/** Finds the variables in which two lists of layers can differ. An unchanged file is one object in both. */
import type { PlayLayers } from '../../ansible/layers/play-view.js';
import { memo } from '../../base/data/memo.js';
import { mapBoth, type Both } from '../model/both.js';
import type { MapNode, Node } from '../../formats/yaml/node.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import { isSameInOrder } from '../inventory/key-order.js';

/** The layers that only one list has; all of them if the others are in another order. */
function listUnshared(left: readonly Layer[], right: readonly Layer[]): readonly Layer[] {
  const inLeft = new Set(left.map(({ vars }) => vars));
  const shared = right.map(({ vars }) => vars).filter((vars) => inLeft.has(vars));
  const inBoth = new Set(shared);
  const own = left.filter(({ vars }) => inBoth.has(vars));
  const isInOrder =
    own.length === shared.length && own.every(({ vars }, index) => vars === shared[index]);
  return [...left, ...right].filter(({ vars }) => !isInOrder || !inBoth.has(vars));
}

function listNames(layers: readonly Layer[]): Set<string> {
  const names = new Set<string>();
  for (const vars of new Set(layers.map((layer) => layer.vars)))
    for (const { key } of vars.entries) names.add(key);
  return names;
}

/** Like `findChangedNames`, for maps that are applied in this order. */
export function findChangedInMaps(maps: Both<readonly MapNode[]>): readonly string[] {
  const { old, new: current } = mapBoth(maps, (list) => ({
    below: list.map((vars): Layer => ({
      kind: 'task vars',
      name: undefined,
      order: undefined,
      vars,
    })),
    above: [],
  }));
  return findChangedNames(old, current);
}

/** The variables whose values, in the order of their layers, are not the same. */
export function findChangedNames(old: PlayLayers, current: PlayLayers): readonly string[] {
  const names = listNames([
    ...listUnshared(old.below, current.below),
    ...listUnshared(old.above, current.above),
  ]);
  if (names.size === 0) return [];
  const valuesOf = ({
    below,
    above,
  }: PlayLayers): ReadonlyMap<string, readonly (Node | undefined)[]> => {
    const values = new Map<string, (Node | undefined)[]>();
    for (const { vars } of below)
      for (const { key, value } of vars.entries)
        if (names.has(key)) memo(values, key, () => []).push(value);
    // An undefined item marks a value that is above the inventory.
    for (const { vars } of above)
      for (const { key, value } of vars.entries)
        if (names.has(key)) memo(values, key, () => []).push(undefined, value);
    return values;
  };
  const [before, after] = [valuesOf(old), valuesOf(current)];
  const isSame = (left: Node | undefined, right: Node | undefined): boolean =>
    left && right ? left === right || isSameInOrder(left, right) : left === right;
  return [...names].filter((name) => {
    const [left = [], right = []] = [before.get(name), after.get(name)];
    return (
      left.length !== right.length || left.some((value, index) => !isSame(value, right[index]))
    );
  });
}
