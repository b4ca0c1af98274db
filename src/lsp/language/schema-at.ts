/** Looks up the schema at a path of keys, whether or not the text contains anything there. */
import { schemaOf, type FileKind, type Schema } from '../../inventory/schema/locate.js';
import type { CursorStep } from '../complete/completion-target.js';

/** Returns the schemas at a path. There are several if the schema depends on a `type` field. */
export function schemasAt(kind: FileKind, path: readonly CursorStep[]): readonly Schema[] {
  let schemas: readonly Schema[] = [deref(schemaOf(kind))];
  for (const step of path) schemas = schemas.flatMap((schema) => childSchemas(schema, step));
  return schemas;
}

/** The fields of a map, each with its schema. If there are variants, the map's `type` selects one. */
export function fieldsAt(
  schemas: readonly Schema[],
  type: string | undefined,
): ReadonlyMap<string, Schema> {
  const fields = new Map<string, Schema>();
  for (const schema of schemas) {
    const variants = schema.oneOf ?? [];
    const chosen = variants.filter((variant) => variant.properties?.type?.const === type);
    for (const variant of [schema, ...(chosen.length > 0 ? chosen : variants)]) {
      for (const [name, field] of Object.entries(variant.properties ?? {}))
        if (!fields.has(name) || fields.get(name)?.description === undefined)
          fields.set(name, deref(field));
    }
  }
  return fields;
}

/** The allowed values of an enum. */
export function wordsAt(
  schemas: readonly Schema[],
  field: string | undefined,
  parents: readonly Schema[],
): readonly string[] {
  const variants =
    field === 'type'
      ? parents.flatMap((schema) =>
          (schema.oneOf ?? []).flatMap((variant) => variant.properties?.type?.const ?? []),
        )
      : [];
  const words = schemas.flatMap((schema) => [
    ...(schema.enum ?? []).filter((value) => typeof value === 'string'),
    ...(schema.const === undefined ? [] : [schema.const]),
    ...(takes(schema, 'boolean') ? ['true', 'false'] : []),
  ]);
  return [...new Set([...variants, ...words])];
}

/** Whether a value of this JSON type is allowed. */
export function takes({ type }: Schema, name: string): boolean {
  return type === name || (Array.isArray(type) && type.includes(name));
}

function childSchemas(schema: Schema, step: CursorStep): readonly Schema[] {
  if (typeof step === 'number') return schema.items === undefined ? [] : [deref(schema.items)];
  const schemas = [schema, ...(schema.oneOf ?? [])].flatMap((variant) => {
    const property = Object.hasOwn(variant.properties ?? {}, step)
      ? variant.properties?.[step]
      : undefined;
    return property === undefined ? [] : [deref(property)];
  });
  if (schemas.length > 0) return schemas;
  return typeof schema.additionalProperties === 'object'
    ? [deref(schema.additionalProperties)]
    : [];
}

function deref(schema: Schema): Schema {
  if (schema.$ref === undefined) return schema;
  const definition =
    schemaOf('inventory').definitions?.[schema.$ref.replace('#/definitions/', '')] ?? {};
  return schema.description === undefined
    ? definition
    : { ...definition, description: schema.description };
}
