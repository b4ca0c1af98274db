/**
 * Converts a type to JSON Schema (draft 7). String formats use the type's name as `format`, which
 * validators may ignore.
 */
import { formats } from './formats.js';
import type { BuiltInName, Constraints, Field, Literal, Type } from './type.js';

export type JsonSchema = Readonly<Record<string, unknown>>;

/** Returns the JSON Schema of `type`. Integers outside the safe range are rounded. */
export function typeToSchema(type: Type): JsonSchema {
  return schemaWith(type, typeToSchema, { number: Number, literal: plainLiteral });
}

/** Converts numbers and literals for a schema, either exactly or with rounding. */
export interface SchemaParts {
  readonly number: (value: number | bigint) => unknown;
  readonly literal: (value: Literal) => unknown;
}

/**
 * Builds one level of a schema. `inner` is called to build the schema of each nested type. If that
 * type belongs to a field, `inner` also receives the field.
 */
export function schemaWith(
  type: Type,
  inner: (type: Type, field?: Field) => JsonSchema,
  parts: SchemaParts,
): JsonSchema {
  switch (type.kind) {
    case 'built-in':
      return builtInSchema(type.name);
    case 'list':
      return { type: 'array', items: inner(type.item) };
    case 'map':
      return { type: 'object', additionalProperties: inner(type.value) };
    case 'object':
      return objectSchema(type.fields, inner);
    case 'union':
      return { anyOf: type.members.map((member) => inner(member)) };
    case 'enum':
      return { enum: type.values.map(parts.literal) };
    case 'refined':
      return { allOf: [inner(type.base)], ...constraintsSchema(type.constraints, parts) };
    case 'named':
      return { title: type.name, allOf: [inner(type.type)] };
    case 'unknown-type':
      return {};
  }
}

function objectSchema(
  fields: readonly Field[],
  inner: (type: Type, field: Field) => JsonSchema,
): JsonSchema {
  return {
    type: 'object',
    properties: Object.fromEntries(fields.map((field) => [field.name, inner(field.type, field)])),
    required: fields.filter((field) => field.required).map((field) => field.name),
    additionalProperties: false,
  };
}

function builtInSchema(name: BuiltInName): JsonSchema {
  if (formats.has(name)) return { type: 'string', format: name };
  switch (name) {
    case 'any':
      return {};
    case 'port':
      return { type: 'integer', minimum: 1, maximum: 65535 };
    default:
      return { type: name };
  }
}

function constraintsSchema(
  { enum: values, ...constraints }: Constraints,
  { number, literal }: SchemaParts,
): JsonSchema {
  const rest = Object.entries(constraints).map(([name, value]): [string, unknown] => [
    name,
    typeof value === 'bigint' || typeof value === 'number' ? number(value) : value,
  ]);
  return {
    ...Object.fromEntries(rest),
    ...(values === undefined ? {} : { enum: values.map(literal) }),
  };
}

function plainLiteral(literal: Literal): string | number | boolean | null {
  if (literal.kind === 'null') return null;
  return typeof literal.value === 'bigint' ? Number(literal.value) : literal.value;
}
