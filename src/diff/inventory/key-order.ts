/**
 * Compares two values of a variable, including the order of the keys in their maps. A *reorder* is a map whose keys
 * have moved, as from `{http: 80, https: 443}` to `{https: 443, http: 80}`. It matters only if the result of a template
 * depends on it: `{{ ports | first }}` does, and `{{ ports.http }}` does not. Such a change has the field `reorders`,
 * and is only reported if `derived/` finds a template that it affects.
 */
import { pushAll } from '../../base/data/arrays.js';
import { asSensitive, isSensitive } from '../../base/secrecy/secrecy.js';
import { spanOf } from '../../base/source/source.js';
import type { MapNode, Node } from '../../formats/yaml/node.js';
import { keyIndexer } from '../../inventory/resolve/overlay.js';
import { identical } from '../../inventory/resolve/unify.js';
import type { Change } from '../model/model.js';
import {
  differences,
  sameValue,
  type Difference,
} from '../../inventory/resolve/node-differences.js';

/** Maps an old list or map to a new one that has proved equal, because many hosts may have the same large value. */
const equalValues = new WeakMap<Node, Node>();

/** The differences of two values, followed by their reorders. `keys` is the path at which the values stand. */
export function compareValues(
  old: Node | undefined,
  current: Node | undefined,
  keys: readonly string[],
): readonly Difference[] {
  if (old && current && equalValues.get(old) === current) return [];
  const changed = differences(old, current, keys);
  const reorders = listReorders(old, current, keys);
  // A scalar, which has a `value`, is quick to compare and is not cached.
  if (old && current && !('value' in old) && changed.length + reorders.length === 0)
    equalValues.set(old, current);
  if (reorders.length === 0) return changed;
  // A list that differs is shown whole, so a new order inside it needs no change of its own.
  const changedPaths = new Set(changed.map((difference) => difference.keys.join('\n')));
  return [
    ...changed,
    ...reorders.filter((difference) => !changedPaths.has(difference.keys.join('\n'))),
  ];
}

/** Like `identical`, but the order and the types of keys count. For Ansible, `10` and `"10"` are two keys. */
export function isSameInOrder(old: Node, current: Node): boolean {
  return (
    identical(old, current) && sameValue(old, current) && listReorders(old, current).length === 0
  );
}

/**
 * Finds the maps whose keys have moved. The old and new value of each result is the list of the keys that both maps
 * have. A path cannot lead into a list or a secret, so the first reordered map inside one is reported for all of it.
 */
function listReorders(
  old: Node | undefined,
  current: Node | undefined,
  keys: readonly string[] = [],
): readonly Difference[] {
  if (old === current || old === undefined || current === undefined) return [];
  const reorders = listReordersOfCollections(old, current, keys);
  const [first] = reorders;
  if (first === undefined) return reorders;
  const isSecret = isSensitive(old) || isSensitive(current);
  // The reorders in a plain map keep their own paths. Of those in a list or a secret, only the first is kept.
  if (old.kind === 'map' && !isSecret) return reorders;
  const keepSecret = (node: Node | undefined): Node | undefined =>
    isSecret ? node && asSensitive(node) : node;
  return [{ keys, old: keepSecret(first.old), new: keepSecret(first.new), reorders: 'inside' }];
}

/** The reorders in the items of two lists, or those in the keys and values of two maps. */
function listReordersOfCollections(
  old: Node,
  current: Node,
  keys: readonly string[],
): readonly Difference[] {
  if (old.kind === 'list' && current.kind === 'list')
    return current.items.flatMap((item, index) => listReorders(old.items[index], item, keys));
  if (old.kind !== 'map' || current.kind !== 'map') return [];
  const indexOf = keyIndexer(old.entries);
  const reorders: Difference[] = [];
  // The order is unchanged if the old positions of the shared keys rise along the new map.
  let previousIndex = -1;
  let isInOrder = true;
  for (const { key, value } of current.entries) {
    const index = indexOf(key);
    if (index === undefined) continue;
    isInOrder &&= index > previousIndex;
    previousIndex = index;
    if (value.kind === 'map' || value.kind === 'list')
      pushAll(reorders, listReorders(old.entries[index]?.value, value, [...keys, key]));
  }
  if (isInOrder) return reorders;
  return [
    {
      keys,
      old: listSharedKeys(old, current),
      new: listSharedKeys(current, old),
      reorders: 'keys',
    },
    ...reorders,
  ];
}

/** The keys of `map` that `other` has too, as a list. */
function listSharedKeys(map: MapNode, other: MapNode): Node {
  const indexOf = keyIndexer(other.entries);
  const items = map.entries
    .filter(({ key }) => indexOf(key) !== undefined)
    .map((entry): Node => ({ kind: 'string', value: entry.key, ...spanOf(entry) }));
  return { kind: 'list', items, ...spanOf(map) };
}

/** Separates the reorders that affect no template, and so have no `derived` values, from the other changes. */
export function splitReorders(all: readonly Change[]): {
  readonly changes: readonly Change[];
  readonly reordered: readonly Change[];
} {
  const isIdleReorder = ({ reorders, derived }: Change): boolean =>
    reorders !== undefined && derived === undefined;
  return {
    changes: all.filter((change) => !isIdleReorder(change)),
    reordered: all.filter(isIdleReorder),
  };
}

/**
 * Whether a template that reads the value at `path` can see the new order of a change. It must read the reordered map
 * or something around it, and not just one of its entries. If the map is somewhere `inside` a list or a secret, any
 * read within that value counts.
 */
export function showsOrder(
  { keys, reorders }: Change,
  path: readonly (string | number)[],
): boolean {
  return (reorders === 'inside' || path.length <= keys.length) && overlaps(keys, path);
}

/**
 * Whether one of two paths into the same variable begins with the other, as `ports` and `ports.http` do. The first key
 * of each is the name of the variable, and is ignored.
 */
export function overlaps(keys: readonly string[], path: readonly (string | number)[]): boolean {
  // Beyond the end of `path`, a key is compared with itself.
  return keys.every((key, depth) => depth === 0 || key === String(path[depth] ?? key));
}
