/**
 * Value types as plain objects, and their notation (`docs/format.md`, "Types and declared
 * variables"). Built-in types form a tree (`ipv4` refines `ip`, which refines `string`); user types
 * are nominal. Types are never cyclic: `declare.ts` rejects cycles.
 */
import { memo } from '../../base/data/memo.js';
import type { Span } from '../../base/source/source.js';

export type Type =
  | BuiltInType
  | ListType
  | MapType
  | ObjectType
  | UnionType
  | EnumType
  | RefinedType
  | NamedType
  | UnknownType;

/** Each built-in type and its parent. `any` is implicitly the supertype of all of them. */
export const builtIns = {
  any: undefined,
  string: undefined,
  number: undefined,
  boolean: undefined,
  null: undefined,
  integer: 'number',
  port: 'integer',
  ip: 'string',
  ipv4: 'ip',
  ipv6: 'ip',
  cidr: 'string',
  hostname: 'string',
  fqdn: 'hostname',
  url: 'string',
  path: 'string',
  mac: 'string',
  duration: 'string',
  size: 'string',
  email: 'string',
  semver: 'string',
  mode: 'string',
} as const satisfies Record<string, string | undefined>;

export type BuiltInName = keyof typeof builtIns;

interface BuiltInType {
  readonly kind: 'built-in';
  readonly name: BuiltInName;
}

/** `list<T>`. */
interface ListType {
  readonly kind: 'list';
  readonly item: Type;
}

/** `map<T>`: any keys, values of one type. */
interface MapType {
  readonly kind: 'map';
  readonly value: Type;
}

/** `{host: hostname, port?: port}`: exactly these fields. */
export interface ObjectType {
  readonly kind: 'object';
  readonly fields: readonly Field[];
}

export interface Field {
  readonly name: string;
  readonly required: boolean;
  readonly type: Type;
  /** Set if the field is secret in the value of an export. */
  readonly sensitive?: true;
  /** Where the field is declared; undefined for types read from data. */
  readonly span?: Span | undefined;
}

/** `A | B`: at least two members, none of which is a union. */
export interface UnionType {
  readonly kind: 'union';
  readonly members: readonly Type[];
}

/** `enum: [dev, prod]`. */
interface EnumType {
  readonly kind: 'enum';
  readonly values: readonly Literal[];
}

/** An exact scalar: `1`, `1.0` and `"1"` all differ. Scalar nodes can be used as literals. */
export type Literal =
  | { readonly kind: 'string'; readonly value: string }
  | { readonly kind: 'int'; readonly value: number | bigint }
  | { readonly kind: 'float'; readonly value: number }
  | { readonly kind: 'bool'; readonly value: boolean }
  | { readonly kind: 'null' };

/** A base type with additional constraints, which must be applicable to it. */
interface RefinedType {
  readonly kind: 'refined';
  readonly base: Type;
  readonly constraints: Constraints;
}

/** Constraints, named as in JSON Schema. An integer outside the safe range is a `bigint`. */
export interface Constraints {
  /** The allowed values, each of which matches the base type. */
  readonly enum?: readonly Literal[];
  readonly pattern?: string;
  readonly minLength?: number;
  readonly maxLength?: number;
  readonly minimum?: number | bigint;
  readonly maximum?: number | bigint;
  readonly exclusiveMinimum?: number | bigint;
  readonly exclusiveMaximum?: number | bigint;
  readonly multipleOf?: number | bigint;
  readonly minItems?: number;
  readonly maxItems?: number;
  readonly uniqueItems?: boolean;
  readonly minProperties?: number;
  readonly maxProperties?: number;
}

/** A user-defined type. Two of them are the same type if their names and definitions are equal. */
interface NamedType {
  readonly kind: 'named';
  /** Its own name, e.g. `VpcId`. */
  readonly name: string;
  /** The name at the point of use: `VpcId` or `network.VpcId`. */
  readonly shown: string;
  /** Its definition. */
  readonly type: Type;
  /** Where it is declared; undefined for types read from data. */
  readonly span?: Span | undefined;
}

/**
 * A placeholder for an invalid type that was already reported. It is compatible with every type.
 */
interface UnknownType {
  readonly kind: 'unknown-type';
}

export const unknownType: UnknownType = { kind: 'unknown-type' };

const builtInTypes: ReadonlyMap<BuiltInName, BuiltInType> = new Map(
  (Object.keys(builtIns) as BuiltInName[]).map((name) => [name, { kind: 'built-in', name }]),
);

export function isAny(type: Type): boolean {
  return type.kind === 'built-in' && type.name === 'any';
}

/** Returns the single instance of a built-in type, so that caches keyed by type work. */
export function builtIn(name: BuiltInName): BuiltInType {
  return builtInTypes.get(name) ?? { kind: 'built-in', name };
}

/** True for the name of a built-in type. */
export function isBuiltIn(name: string): name is BuiltInName {
  return Object.hasOwn(builtIns, name);
}

/**
 * Builds a flat union without duplicates. `any` absorbs other members; a single member is returned
 * as is.
 */
export function unionOf(types: readonly Type[]): Type {
  const byText = new Map<string, Type>();
  for (const type of types)
    for (const member of type.kind === 'union' ? type.members : [type])
      byText.set(typeText(member), member);
  const members = [...byText.values()];
  const absorbing =
    members.find((member) => member.kind === 'unknown-type') ??
    members.find((member) => member.kind === 'built-in' && member.name === 'any');
  if (absorbing !== undefined) return absorbing;
  const [first, second] = members;
  if (first === undefined) return unknownType;
  return second === undefined ? first : { kind: 'union', members };
}

/** The type without names and constraints. */
export function plainType(type: Type): Exclude<Type, NamedType | RefinedType> {
  let plain = type;
  while (plain.kind === 'named' || plain.kind === 'refined')
    plain = plain.kind === 'named' ? plain.type : plain.base;
  return plain;
}

/** Formats a type: `list<ip>`, `VpcId`, `{host: hostname, port?: port}`. */
export function typeText(type: Type): string {
  switch (type.kind) {
    case 'built-in':
      return type.name;
    case 'list':
      return `list<${typeText(type.item)}>`;
    case 'map':
      return `map<${typeText(type.value)}>`;
    case 'object':
      return `{${type.fields.map((field) => `${wordText(field.name)}${field.required ? '' : '?'}: ${fieldTypeText(field)}`).join(', ')}}`;
    case 'union':
      return type.members.map(typeText).join(' | ');
    case 'enum':
      return `{${valuesText(type.values)}}`;
    case 'refined': {
      const { enum: values, ...constraints } = type.constraints;
      const rest = Object.entries(constraints).map(
        ([name, value]) =>
          `${name}: ${typeof value === 'string' ? JSON.stringify(value) : String(value)}`,
      );
      return `{${[`type: ${typeText(type.base)}`, ...(values === undefined ? [] : [valuesText(values)]), ...rest].join(', ')}}`;
    }
    case 'named':
      return type.shown;
    case 'unknown-type':
      return 'unknown';
  }
}

/** Formats a scalar for a YAML flow list. Plain words are not quoted. */
export function literalText(literal: Literal): string {
  switch (literal.kind) {
    case 'string':
      return wordText(literal.value);
    case 'float':
      return Number.isInteger(literal.value) ? `${String(literal.value)}.0` : String(literal.value);
    case 'int':
    case 'bool':
      return String(literal.value);
    case 'null':
      return 'null';
  }
}

function fieldTypeText({ type, sensitive }: Field): string {
  return sensitive ? `{type: ${typeText(type)}, sensitive: true}` : typeText(type);
}

function valuesText(values: readonly Literal[]): string {
  return `enum: [${values.map(literalText).join(', ')}]`;
}

function wordText(text: string): string {
  return /^[A-Za-z_][\w./-]*$/.test(text) && !/^(?:true|false|null|yes|no|on|off|y|n)$/i.test(text)
    ? text
    : JSON.stringify(text);
}

const namesByFields = new WeakMap<readonly Field[], readonly string[]>();

/** The names of an object type's fields; the same list each time. */
export function fieldNames({ fields }: ObjectType): readonly string[] {
  return memo(namesByFields, fields, () => fields.map((field) => field.name));
}

const textsByValues = new WeakMap<readonly Literal[], readonly string[]>();

/** The strings among the values of an enum; the same list each time. */
export function enumTexts({ values }: EnumType): readonly string[] {
  return memo(textsByValues, values, () =>
    values.flatMap((literal) => (literal.kind === 'string' ? literal.value : [])),
  );
}
