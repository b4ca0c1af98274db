/**
 * Merges values of equal order, where neither wins: maps merge, identical values count once, and
 * anything else is a clash (`docs/format.md`, "How variables merge"). `unify` is associative, and
 * commutative apart from key order and source locations. On a clash it keeps the first value;
 * `findClashes` lists the clashes. A marked value unifies only with an identical one. For unknown
 * values, see `unknown.ts`.
 */
import { isSensitive, sensitiveOf } from '../../base/secrecy/secrecy.js';
import {
  markerOf,
  type Entry,
  type MapNode,
  type Node,
  type StringNode,
} from '../../formats/yaml/node.js';
import { keyIndexer, withValue, type Path } from './overlay.js';
import { agreesWithUnknown, isSameUnknown, unifyUnknown } from './unknown.js';

/** Two values of equal order that contradict each other, and the path at which they do. */
interface Clash {
  readonly path: Path;
  readonly first: Node;
  readonly second: Node;
}

/** Called when a marked value is dropped in favour of an identical one. */
export type DuplicateListener = (survivor: Node, dropped: Node) => void;

/** Merges two values. `first` wins any clash, and its keys come first. */
export function unify(first: Node, second: Node, duplicate?: DuplicateListener): Node {
  if (first.kind === 'unknown' || second.kind === 'unknown') return unifyUnknown(first, second);
  const firstMap = plainMap(first);
  const secondMap = plainMap(second);
  if (firstMap === undefined || secondMap === undefined) {
    if (duplicate !== undefined && markerOf(second) !== undefined && identical(first, second))
      duplicate(first, second);
    return first;
  }
  const entries: Entry[] = [...firstMap.entries];
  const indexOf = keyIndexer(entries);
  for (const entry of secondMap.entries) {
    const index = indexOf(entry.key);
    const existing = index === undefined ? undefined : entries[index];
    if (index === undefined || existing === undefined) entries.push(entry);
    else entries[index] = withValue(existing, unify(existing.value, entry.value, duplicate));
  }
  const { source, start, end } = first;
  return { kind: 'map', entries, source, start, end, sensitive: sensitiveOf(first, second) };
}

/**
 * Returns every clash between two values at `path`, in the key order of `second`. A clash inside
 * two sensitive maps is reported on the maps themselves: the key appears in no file and must stay
 * hidden.
 */
export function findClashes(first: Node, second: Node, path: Path): Clash[] {
  if (contradicts(first, second)) return [{ path, first, second }];
  const firstMap = plainMap(first);
  const secondMap = plainMap(second);
  if (firstMap === undefined || secondMap === undefined) return [];
  const indexOf = keyIndexer(firstMap.entries);
  const clashes = secondMap.entries.flatMap((entry) => {
    const index = indexOf(entry.key);
    const existing = index === undefined ? undefined : firstMap.entries[index];
    return existing === undefined
      ? []
      : findClashes(existing.value, entry.value, { key: entry.key, parent: path });
  });
  return clashes.length > 0 && isSensitive(firstMap) && isSensitive(secondMap)
    ? [{ path, first, second }]
    : clashes;
}

/** Whether two values clash at their own path. Unmarked maps never do, whatever they contain. */
export function contradicts(first: Node, second: Node): boolean {
  if (first.kind === 'unknown' || second.kind === 'unknown')
    return !agreesWithUnknown(first, second);
  if (plainMap(first) !== undefined && plainMap(second) !== undefined) return false;
  return !identical(first, second);
}

/** Equal in kind, value and marker; the order of keys does not matter. `1`, `1.0` and `"1"` all differ. */
export function identical(left: Node, right: Node): boolean {
  if (left === right) return true;
  switch (left.kind) {
    case 'null':
    case 'unset':
      return left.kind === right.kind;
    case 'list':
      return (
        right.kind === 'list' &&
        left.marker === right.marker &&
        left.items.length === right.items.length &&
        left.items.every((item, index) => identicalTo(item, right.items[index]))
      );
    case 'map':
      return right.kind === 'map' && left.marker === right.marker && identicalEntries(left, right);
    case 'string':
      return identicalStrings(left, right);
    case 'int':
    case 'float':
    case 'bool':
    case 'vault':
    case 'unsafe':
      return left.kind === right.kind && Object.is(left.value, right.value);
    case 'unknown':
      return right.kind === 'unknown' && isSameUnknown(left, right);
  }
}

/** Equal templates still differ if they embed different secrets. */
function identicalStrings({ value: text, variables }: StringNode, right: Node): boolean {
  if (right.kind !== 'string' || text !== right.value) return false;
  if (variables === undefined) return right.variables === undefined;
  return [...variables].every(([name, value]) => identicalTo(value, right.variables?.get(name)));
}

function identicalEntries(left: MapNode, right: MapNode): boolean {
  if (left.entries.length !== right.entries.length) return false;
  const indexOf = keyIndexer(right.entries);
  return left.entries.every((entry) => {
    const index = indexOf(entry.key);
    return index !== undefined && identicalTo(entry.value, right.entries[index]?.value);
  });
}

function identicalTo(left: Node, right: Node | undefined): boolean {
  return right !== undefined && identical(left, right);
}

/** Returns the node if it is a map without a marker. Only such maps unify with others. */
export function plainMap(node: Node): MapNode | undefined {
  return node.kind === 'map' && node.marker === undefined ? node : undefined;
}
