/**
 * Turns substituted values back into references, so that type checking works the same way whether
 * or not a value is known yet. A value of a named type matches only that type, even if it would be
 * valid for another.
 *
 * Two kinds of values are checked directly instead:
 * - values that the export itself declares with an unnamed type;
 * - values whose type is partly unknown, since such a type proves nothing.
 */
import type { Node } from '../../formats/yaml/node.js';
import type { Span } from '../../base/source/source.js';
import type { Type } from '../types/type.js';
import { unknownAt } from './reference-result.js';
import { holdsUnknown, isPlain } from './receivers.js';
import { mapped, withEntries } from './substitute.js';

/** The type of a value that came from a reference, as far as it is known. */
export interface ReferenceType {
  /** The reference. */
  readonly name: string;
  readonly type: Type;
  /** True for a value that the export declares. */
  readonly isLiteral: boolean;
  readonly exported: Span | undefined;
}

export type ReferenceTypeOf = (node: Node) => ReferenceType | undefined;

/** The value to check against a type; the value itself if it contains no references. */
export function asReferences(node: Node, referenceTypeOf: ReferenceTypeOf): Node {
  const referenceType = referenceTypeOf(node);
  if (referenceType !== undefined) {
    const { name, type, isLiteral } = referenceType;
    return node.kind === 'unknown' || (isLiteral && isPlain(type)) || holdsUnknown(type)
      ? node
      : unknownAt(node, name, [{ name, reason: '' }], { type, sensitive: false });
  }
  if (node.kind === 'map')
    return withEntries(node, (entry) => asReferences(entry.value, referenceTypeOf));
  if (node.kind !== 'list') return node;
  const items = mapped(node.items, (item) => asReferences(item, referenceTypeOf));
  const { source, start, end, marker, sensitive } = node;
  return items === node.items
    ? node
    : { kind: 'list', items, marker, source, start, end, sensitive };
}
