/**
 * Converts a type to JSON Schema (draft 7). String formats use the type's name as `format`, which
 * validators may ignore.
 */
import { formats } from './formats.js';
import type { BuiltInName, Constraints, Field, Literal, Type } from './type.js';

export type JsonSchema = Readonly<Record<string, unknown>>;

/** Returns the JSON Schema of `type`. Integers outside the safe range are rounded. */
export function typeToSchema(type: Type): JsonSchema {
  switch (type.kind) {
    case 'built-in':
      return builtInSchema(type.name);
    case 'list':
      return { type: 'array', items: typeToSchema(type.item) };
    case 'map':
      return { type: 'object', additionalProperties: typeToSchema(type.value) };
    case 'object':
      return objectSchema(type.fields);
    case 'union':
      return { anyOf: type.members.map(typeToSchema) };
    case 'enum':
      return { enum: type.values.map(plainLiteral) };
    case 'refined':
      return { allOf: [typeToSchema(type.base)], ...constraintsSchema(type.constraints) };
    case 'named':
      return { title: type.name, allOf: [typeToSchema(type.type)] };
    case 'unknown-type':
      return {};
  }
}

function objectSchema(fields: readonly Field[]): JsonSchema {
  return {
    type: 'object',
    properties: Object.fromEntries(fields.map((field) => [field.name, typeToSchema(field.type)])),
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

function constraintsSchema({ enum: values, ...constraints }: Constraints): JsonSchema {
  const rest = Object.entries(constraints).map(([name, value]): [string, unknown] => [
    name,
    typeof value === 'bigint' ? Number(value) : value,
  ]);
  return {
    ...Object.fromEntries(rest),
    ...(values === undefined ? {} : { enum: values.map(plainLiteral) }),
  };
}

function plainLiteral(literal: Literal): string | number | boolean | null {
  if (literal.kind === 'null') return null;
  return typeof literal.value === 'bigint' ? Number(literal.value) : literal.value;
}
