/**
 * Merges unknown values so that the laws of `unify` and `overlay` still hold. An unknown value that
 * could be a map can be merged with a map. The result is still unknown, but must be a map. Merging
 * anything with a failed value gives a failed value, since the error was already reported.
 */
import { sensitiveOf } from '../../base/secrecy/secrecy.js';
import type { Node, UnknownNode } from '../../formats/yaml/node.js';

/** Unifies two values of which at least one is unknown. Returns `first` if they clash. */
export function unifyUnknown(first: Node, second: Node): Node {
  if (!agreesWithUnknown(first, second)) return first;
  if (first.kind === 'unknown' && second.kind === 'unknown')
    return isSameUnknown(first, second) ? first : joined(first, second);
  const unknown = first.kind === 'unknown' ? first : second;
  return unknown.kind !== 'unknown' || unknown.isFailed ? unknown : asUnknownMap(unknown);
}

/** Whether an unknown value is compatible with another value of the same order. */
export function agreesWithUnknown(first: Node, second: Node): boolean {
  if (first.kind === 'unknown' && second.kind === 'unknown') {
    return (
      first.isFailed ||
      second.isFailed ||
      first.text === second.text ||
      (first.mayBeMap && second.mayBeMap)
    );
  }
  const [unknown, counterpart] = first.kind === 'unknown' ? [first, second] : [second, first];
  if (unknown.kind !== 'unknown') return false;
  return (
    unknown.isFailed ||
    (unknown.mayBeMap && counterpart.kind === 'map' && counterpart.marker === undefined)
  );
}

/** Whether both nodes represent the same unknown value with the same constraints. */
export function isSameUnknown(left: UnknownNode, right: UnknownNode): boolean {
  return (
    left.text === right.text &&
    left.mayBeMap === right.mayBeMap &&
    left.mayBeList === right.mayBeList &&
    left.isFailed === right.isFailed
  );
}

export function asUnknownMap(node: UnknownNode): UnknownNode {
  return node.mayBeList ? { ...node, mayBeList: false } : node;
}

export function asUnknownList(node: UnknownNode): UnknownNode {
  return node.mayBeMap ? { ...node, mayBeMap: false } : node;
}

const separator = '\u0000';

/** Combines two unknown values, regardless of the order of the arguments. */
function joined(first: UnknownNode, second: UnknownNode): UnknownNode {
  const isFailed = first.isFailed || second.isFailed;
  const texts = new Set([...first.text.split(separator), ...second.text.split(separator)]);
  const named = new Map(
    [...first.references, ...second.references].map((reference) => [reference.name, reference]),
  );
  const { type, typeName } = first.text < second.text ? first : second;
  return {
    ...first,
    text: [...texts].sort().join(separator),
    references: [...named.keys()].sort().flatMap((name) => named.get(name) ?? []),
    type,
    typeName,
    isFailed,
    mayBeMap: isFailed || (first.mayBeMap && second.mayBeMap),
    mayBeList: isFailed || (first.mayBeList && second.mayBeList),
    sensitive: sensitiveOf(first, second),
  };
}
