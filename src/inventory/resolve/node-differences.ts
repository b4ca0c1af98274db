/**
 * Compares two values and returns the paths at which they differ. Maps are compared key by key, regardless of their
 * order. Lists and scalars are compared as a whole; `1`, `1.0` and `"1"` all differ, also as keys. Identical nodes are
 * skipped at no cost.
 */
import { keyIndexer } from './overlay.js';
import { identical } from './unify.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import { pathText } from '../../base/text/path-text.js';
import type { Entry, MapNode, Node } from '../../formats/yaml/node.js';
import { pushAll } from '../../base/data/arrays.js';

/** A path in the compared values, with the value of each side. */
export interface Difference {
  readonly keys: readonly string[];
  readonly old: Node | undefined;
  readonly new: Node | undefined;
  /** Set if only the order of keys differs: of the map at the path, or of one somewhere inside the value. */
  readonly reorders?: 'keys' | 'inside';
  /** Set below a key that the other side has with another type: its place in `keys`, and whether it is a string here. */
  readonly retyped?: { readonly depth: number; readonly isString: boolean };
}

/** The path as text. A key whose type has changed is written as in a template: `vlans[10]` or `vlans["10"]`. */
export function nameOfDifference({ keys, retyped }: Difference, start = ''): string {
  const append = (text: string, key: string, depth: number): string => {
    if (depth === retyped?.depth) return `${text}[${retyped.isString ? JSON.stringify(key) : key}]`;
    return text === '' ? pathText([key]) : text + pathText(['_', key]).slice(1);
  };
  return keys.reduce(append, start);
}

/**
 * Returns all differences at or under `keys`, in the key order of the newer value. Removed keys
 * come last.
 */
export function differences(
  old: Node | undefined,
  current: Node | undefined,
  keys: readonly string[] = [],
): Difference[] {
  const result: Difference[] = [];
  compare(old, current, keys, result);
  return result;
}

function compare(
  old: Node | undefined,
  current: Node | undefined,
  keys: readonly string[],
  differences: Difference[],
): void {
  if (old === current) return;
  if (isSecret(old) || isSecret(current)) {
    compareSecrets(old, current, keys, differences);
    return;
  }
  const [before, after] = [mapOf(old, current), mapOf(current, old)];
  if (
    before !== undefined &&
    after !== undefined &&
    before.entries.length + after.entries.length > 0
  )
    compareMaps(before, after, keys, differences);
  else if (old === undefined || current === undefined || !sameValue(old, current))
    differences.push({ keys, old, new: current });
}

/**
 * Compares values that contain secrets. A changed secret is reported as a change to the whole
 * value; only non-secret changes are reported by key.
 */
function compareSecrets(
  old: Node | undefined,
  current: Node | undefined,
  keys: readonly string[],
  differences: Difference[],
): void {
  if (old !== undefined && current !== undefined && sameValue(old, current)) return;
  const nested: Difference[] = [];
  if (old?.kind === 'map' && current?.kind === 'map') compareMaps(old, current, keys, nested);
  const plain = nested.filter(
    (difference) => !isSecret(difference.old) && !isSecret(difference.new),
  );
  if (plain.length === 0 || plain.length < nested.length)
    differences.push({ keys, old, new: current });
  pushAll(differences, plain);
}

function isSecret(node: Node | undefined): boolean {
  return node !== undefined && isSensitive(node);
}

/**
 * Compares values as hosts receive them: merge markers are ignored, since they have already been
 * applied.
 */
export function sameValue(left: Node, right: Node): boolean {
  if (left === right) return true;
  if (left.kind === 'list')
    return (
      right.kind === 'list' &&
      left.items.length === right.items.length &&
      left.items.every((item, index) => isSameItem(item, right.items[index]))
    );
  if (left.kind !== 'map' || right.kind !== 'map') return identical(left, right);
  const indexOf = keyIndexer(right.entries);
  return (
    left.entries.length === right.entries.length &&
    left.entries.every(({ key, keyType, value }) => {
      const other = right.entries[indexOf(key) ?? -1];
      return keyType === other?.keyType && isSameItem(value, other?.value);
    })
  );
}

function isSameItem(left: Node, right: Node | undefined): boolean {
  return right !== undefined && sameValue(left, right);
}

const emptyMap = { kind: 'map', entries: [], marker: undefined } as const;

/**
 * Returns the value as a map. A missing value counts as an empty map, so that every leaf on the
 * other side is reported.
 */
function mapOf(
  node: Node | undefined,
  counterpart: Node | undefined,
): Pick<MapNode, 'entries'> | undefined {
  if (node === undefined) return counterpart?.kind === 'map' ? emptyMap : undefined;
  return node.kind === 'map' ? node : undefined;
}

/** For Python, `10` and `"10"` are two keys, so one is removed and the other added. */
function compareRetyped(old: Entry, current: Entry, keys: readonly string[]): Difference[] {
  const path = [...keys, current.key];
  const mark = ({ keyType }: Entry, leaves: readonly Difference[]): Difference[] =>
    leaves.map((difference) => ({
      ...difference,
      retyped: { depth: keys.length, isString: keyType === undefined },
    }));
  return [
    ...mark(old, differences(old.value, undefined, path)),
    ...mark(current, differences(undefined, current.value, path)),
  ];
}

function compareMaps(
  old: Pick<MapNode, 'entries'>,
  current: Pick<MapNode, 'entries'>,
  keys: readonly string[],
  differences: Difference[],
): void {
  const indexOf = keyIndexer(old.entries);
  for (const entry of current.entries) {
    const earlier = old.entries[indexOf(entry.key) ?? -1];
    if (earlier === undefined || earlier.keyType === entry.keyType)
      compare(earlier?.value, entry.value, [...keys, entry.key], differences);
    else pushAll(differences, compareRetyped(earlier, entry, keys));
  }
  const newIndexOf = keyIndexer(current.entries);
  for (const entry of old.entries)
    if (newIndexOf(entry.key) === undefined)
      compare(entry.value, undefined, [...keys, entry.key], differences);
}
