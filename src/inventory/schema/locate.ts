/** Maps a JSON pointer back to its syntax node and schema. */
import type { Span } from '../../base/source/source.js';
import { findEntry, type Node } from '../../formats/yaml/node.js';
import schemaText from './inventory.schema.json' with { type: 'json' };

/** The part of JSON Schema that the inventory's schema uses. */
export interface Schema {
  readonly $ref?: string;
  readonly description?: string;
  readonly type?: string | readonly string[];
  readonly enum?: readonly (string | boolean)[];
  readonly const?: string;
  readonly pattern?: string;
  readonly required?: readonly string[];
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly additionalProperties?: boolean | Schema;
  readonly items?: Schema;
  /** What applies unless a field makes an exception. */
  readonly else?: Schema;
  readonly oneOf?: readonly Schema[];
  readonly definitions?: Readonly<Record<string, Schema>>;
}

/** Which kind of file a schema describes. */
export type FileKind = 'inventory' | 'included_file' | 'service_file';

const root: Schema = schemaText;

/** The schema of a whole file. */
export function schemaOf(kind: FileKind): Schema {
  return kind === 'inventory' ? root : (root.definitions?.[kind] ?? root);
}

/** A node with its schema and, if it is a map value, its key. */
export interface DataLocation {
  readonly node: Node;
  /** The map or list that holds it; undefined for the root. */
  readonly parent: Node | undefined;
  readonly key: Span | undefined;
  readonly name: string | undefined;
  readonly schema: Schema;
}

/** Follows a JSON pointer (as ajv writes it) from the root of a file. */
export function locate(node: Node, kind: FileKind, pointer: string): DataLocation {
  let located: DataLocation = {
    node,
    parent: undefined,
    key: undefined,
    name: undefined,
    schema: deref(schemaOf(kind)),
  };
  for (const escaped of pointer.split('/').slice(1)) {
    const step = escaped.replaceAll('~1', '/').replaceAll('~0', '~');
    const inner = child(located, step);
    if (inner === undefined) return located;
    located = inner;
  }
  return located;
}

/**
 * Returns the fields that `schema` allows in a map. For a union, the map's `type` selects the
 * variant.
 */
export function fieldsOf(schema: Schema, node: Node): readonly string[] {
  const variant = variantOf(schema, node);
  return Object.keys({ ...schema.properties, ...variant.properties });
}

/** The values of a discriminating field, over all variants. */
export function variantNames(schema: Schema): readonly string[] {
  return (schema.oneOf ?? []).flatMap((variant) => variant.properties?.type?.const ?? []);
}

/**
 * Returns the names of the variants that allow all of a map's fields. If no variant does, returns
 * all names.
 */
export function variantsOf(schema: Schema, node: Node): readonly string[] {
  const fields = node.kind === 'map' ? node.entries.map(({ key }) => key) : [];
  const fitting = (schema.oneOf ?? []).filter(({ properties = {} }) =>
    fields.every((field) => Object.hasOwn(properties, field)),
  );
  return variantNames(fitting.length === 0 ? schema : { oneOf: fitting });
}

function child(located: DataLocation, step: string): DataLocation | undefined {
  const { node: parent } = located;
  if (parent.kind === 'list') {
    const node = parent.items[Number(step)];
    const schema = deref(located.schema.items ?? {});
    return node && { node, parent, key: undefined, name: step, schema };
  }
  if (parent.kind !== 'map') return undefined;
  const entry = findEntry(parent, step);
  if (entry === undefined) return undefined;
  const variant = variantOf(located.schema, parent);
  const additional = located.schema.additionalProperties;
  const schema =
    variant.properties?.[step] ??
    located.schema.properties?.[step] ??
    (typeof additional === 'object' ? additional : {});
  return {
    node: entry.value,
    parent,
    key: entry,
    name: step,
    schema: isUnknownVariant(step, located.schema, variant)
      ? { type: 'string', enum: variantNames(located.schema) }
      : deref(schema),
  };
}

/** True for a `type` that names none of the variants. */
function isUnknownVariant(field: string, schema: Schema, variant: Schema): boolean {
  return field === 'type' && schema.oneOf !== undefined && variant === schema;
}

function variantOf(schema: Schema, node: Node): Schema {
  if (schema.oneOf === undefined || node.kind !== 'map') return schema;
  const type = findEntry(node, 'type')?.value;
  if (type !== undefined && type.kind !== 'string') return schema;
  // A map without a `type` takes the variant that has none.
  return schema.oneOf.find((variant) => variant.properties?.type?.const === type?.value) ?? schema;
}

function deref(schema: Schema): Schema {
  if (schema.$ref === undefined) return schema;
  const name = schema.$ref.replace('#/definitions/', '');
  return {
    ...root.definitions?.[name],
    ...(schema.description === undefined ? {} : { description: schema.description }),
  };
}
