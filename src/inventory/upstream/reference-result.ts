/** The results of references, and the nodes that replace them. */
import { mayBecomeTemplate } from '@inventory-script/jinja/template-markers';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import type { Entry, Node, UnknownNode } from '../../formats/yaml/node.js';
import type { Span } from '../../base/source/source.js';
import { plainType, typeText, unknownType, type Type } from '../types/type.js';

/** A known value, a value that is not known yet, or a failure that was already reported. */
export type ReferenceResult =
  | (ExportedValue & {
      readonly kind: 'known';
      readonly value: Node;
      /** True if the export declares the value. */
      readonly isDeclared: boolean;
    })
  | (ExportedValue & { readonly kind: 'unknown'; readonly reason: string })
  | { readonly kind: 'failed' };

interface ExportedValue {
  readonly type: Type;
  readonly sensitive: boolean;
  /**
   * The span of the export's name in its declaration; undefined for a string that embeds
   * references.
   */
  readonly exported: Span | undefined;
}

/**
 * Copies an upstream's value to `span`. Strings that Ansible could evaluate as templates become
 * unsafe, so that an upstream cannot run templates in the plays of other inventories.
 */
export function copyToSpan(value: Node, span: Span, sensitive: boolean): Node {
  const { source, start, end } = span;
  const base = {
    source,
    start,
    end,
    ...(sensitive || isSensitive(value) ? { sensitive: true } : {}),
  };
  switch (value.kind) {
    case 'string':
      return {
        kind: mayBecomeTemplate(value.value) ? 'unsafe' : 'string',
        value: value.value,
        ...base,
      };
    case 'int':
      return { kind: 'int', value: value.value, ...base };
    case 'float':
      return { kind: 'float', value: value.value, ...base };
    case 'bool':
      return { kind: 'bool', value: value.value, ...base };
    case 'vault':
    case 'unsafe':
      return { kind: value.kind, value: value.value, ...base };
    case 'null':
    case 'unset':
      return { kind: 'null', ...base };
    case 'list':
      return {
        kind: 'list',
        items: value.items.map((item) => copyToSpan(item, span, sensitive)),
        marker: undefined,
        ...base,
      };
    case 'map':
      return {
        kind: 'map',
        entries: value.entries.map((entry): Entry => ({
          key: entry.key,
          value: copyToSpan(entry.value, span, sensitive),
          source,
          start,
          end,
        })),
        marker: undefined,
        ...base,
      };
    case 'unknown':
      return { ...value, ...base };
  }
}

/** Creates an unknown value at `span` for `text`, which depends on the references in `waiting`. */
export function unknownAt(
  span: Span,
  text: string,
  waiting: readonly { readonly name: string; readonly reason: string }[],
  { type, sensitive }: { readonly type: Type; readonly sensitive: boolean },
): UnknownNode {
  const { source, start, end } = span;
  const shapes = shapesOf(type);
  return {
    kind: 'unknown',
    references: [...new Map(waiting.map((reference) => [reference.name, reference])).values()],
    text,
    type,
    typeName: typeText(type),
    isText: false,
    mayBeMap: shapes.has('map'),
    mayBeList: shapes.has('list'),
    isFailed: false,
    source,
    start,
    end,
    ...(sensitive ? { sensitive: true } : {}),
  };
}

/** Creates the placeholder for an invalid reference. */
export function failedAt(span: Span, text: string): UnknownNode {
  return {
    ...unknownAt(span, text, [{ name: text, reason: 'the reference has an error' }], {
      type: unknownType,
      sensitive: false,
    }),
    mayBeMap: true,
    mayBeList: true,
    isFailed: true,
  };
}

/** The type of an unknown value. */
export function typeOfUnknown(node: UnknownNode): Type {
  return node.type as Type;
}

/** The shapes that values of a type may have. */
export function shapesOf(type: Type): ReadonlySet<'map' | 'list' | 'scalar'> {
  const plain = plainType(type);
  switch (plain.kind) {
    case 'map':
    case 'object':
      return new Set(['map'] as const);
    case 'list':
      return new Set(['list'] as const);
    case 'union':
      return new Set(plain.members.flatMap((member) => [...shapesOf(member)]));
    case 'unknown-type':
      return new Set(['map', 'list', 'scalar'] as const);
    case 'built-in':
      return plain.name === 'any'
        ? new Set(['map', 'list', 'scalar'] as const)
        : new Set(['scalar'] as const);
    case 'enum':
      return new Set(['scalar'] as const);
  }
}
