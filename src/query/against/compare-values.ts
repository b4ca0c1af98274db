/** Compares two values as `diff` does, except that a secret or unknown part is never equal to anything. */
import { isRedacted, isSensitive } from '../../base/secrecy/secrecy.js';
import { spanOf } from '../../base/source/source.js';
import { pathText } from '../../base/text/path-text.js';
import type { Node } from '../../formats/yaml/node.js';
import { mapParts } from '../../formats/yaml/walk.js';
import {
  differences,
  nameOfDifference,
  sameValue,
  type Difference,
} from '../../inventory/resolve/node-differences.js';
import type { Pair } from './model.js';
import { childOf, haveAlikeParts } from '../../analysis/playbooks/fields.js';

export interface ValueDifference {
  readonly path: string;
  readonly keys: readonly string[];
  readonly values: Pair<Node | undefined>;
  /** False if the values may be equal after all. */
  readonly isCertain: boolean;
}

/** The values are those at `keys`. A map that only one has is one difference. */
export function compareValues(
  [first, second]: Pair<Node | undefined>,
  keys: readonly string[],
): readonly ValueDifference[] {
  const originals = new Map<Node, Node>();
  const mask = (node: Node): Node => {
    const masked: Node = isOpaque(node)
      ? { ...spanOf(node), kind: 'vault', value: String(originals.size) }
      : mapParts(node, mask);
    originals.set(masked, node);
    return masked;
  };
  const roots: Pair<Node | undefined> = [first && mask(first), second && mask(second)];
  const byPath = new Map<string, ValueDifference>();
  for (const leaf of differences(roots[0], roots[1], keys)) {
    const difference = widen(leaf, roots, keys.length);
    const { old: left, new: right } = difference;
    const path = difference.retyped ? nameOfDifference(difference) : pathText(difference.keys);
    byPath.set(path, {
      path,
      keys: difference.keys,
      values: [left && originals.get(left), right && originals.get(right)],
      isCertain: left === undefined || right === undefined || !mayBeEqual(left, right),
    });
  }
  return [...byPath.values()];
}

/** A string with `variables` joins secrets when a play runs. */
function isOpaque(node: Node): boolean {
  return (
    isRedacted(node) ||
    isSensitive(node) ||
    node.kind === 'unknown' ||
    (node.kind === 'string' && node.variables !== undefined)
  );
}

/** Moves a difference up to the first key that one side lacks. `roots` are the values at `depth`. */
function widen(leaf: Difference, roots: Pair<Node | undefined>, depth: number): Difference {
  const [left, right] = roots;
  if (left === undefined || right === undefined)
    return { keys: leaf.keys.slice(0, depth), old: left, new: right };
  const key = leaf.keys[depth];
  return key === undefined || leaf.retyped?.depth === depth
    ? leaf
    : widen(leaf, [childOf(left, key), childOf(right, key)], depth + 1);
}

/** Takes masked values, in which each `vault` node may be anything. */
function mayBeEqual(left: Node, right: Node | undefined): boolean {
  if (right === undefined) return false;
  if (left.kind === 'vault' || right.kind === 'vault') return true;
  if (left.kind === 'list' || left.kind === 'map') return haveAlikeParts(left, right, mayBeEqual);
  return sameValue(left, right);
}

/** Whether one path leads to the other, or they are the same. */
export function overlaps(
  left: readonly (string | number)[],
  right: readonly (string | number)[],
): boolean {
  return left.every((key, depth) => String(key) === String(right[depth] ?? key));
}
