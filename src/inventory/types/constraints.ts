/**
 * The constraints on values, named as in JSON Schema. For each constraint, this module defines the
 * values it applies to, the argument it takes, and when other constraints imply it. Numbers of any
 * size are compared exactly.
 */
import { builtIns, plainType, type BuiltInName, type Constraints, type Type } from './type.js';

export type ConstraintName = keyof Constraints;

/** The kinds of values that constraints apply to. */
export type Family = 'text' | 'number' | 'list' | 'map';

interface ConstraintEntry {
  readonly family: Family | undefined;
  readonly takes: 'pattern' | 'count' | 'number' | 'flag' | 'values';
}

const constraintTable: Readonly<Record<ConstraintName, ConstraintEntry>> = {
  enum: { family: undefined, takes: 'values' },
  pattern: { family: 'text', takes: 'pattern' },
  minLength: { family: 'text', takes: 'count' },
  maxLength: { family: 'text', takes: 'count' },
  minimum: { family: 'number', takes: 'number' },
  maximum: { family: 'number', takes: 'number' },
  exclusiveMinimum: { family: 'number', takes: 'number' },
  exclusiveMaximum: { family: 'number', takes: 'number' },
  multipleOf: { family: 'number', takes: 'number' },
  minItems: { family: 'list', takes: 'count' },
  maxItems: { family: 'list', takes: 'count' },
  uniqueItems: { family: 'list', takes: 'flag' },
  minProperties: { family: 'map', takes: 'count' },
  maxProperties: { family: 'map', takes: 'count' },
};

/** The names of all constraints. */
export const constraintNames = Object.keys(constraintTable) as readonly ConstraintName[];

/** Returns the family and argument of a constraint, or undefined for an unknown name. */
export function constraintEntry(name: string): ConstraintEntry | undefined {
  return Object.hasOwn(constraintTable, name) ? constraintTable[name as ConstraintName] : undefined;
}

/** The name of each family in messages. */
export const familyPhrase: Readonly<Record<Family, string>> = {
  text: 'strings',
  number: 'numbers',
  list: 'lists',
  map: 'maps',
};

/** The families of a type's values. */
export function familiesOf(type: Type): readonly Family[] {
  const plain = plainType(type);
  switch (plain.kind) {
    case 'list':
    case 'map':
      return [plain.kind];
    case 'object':
      return ['map'];
    case 'union':
      return plain.members.flatMap(familiesOf);
    case 'built-in':
      return familyOfBuiltIn(plain.name);
    case 'enum':
    case 'unknown-type':
      return [];
  }
}

/** `name` and the built-in types that it refines. */
export function ancestry(name: BuiltInName): readonly BuiltInName[] {
  const names: BuiltInName[] = [];
  for (
    let current: BuiltInName | undefined = name;
    current !== undefined;
    current = builtIns[current]
  )
    names.push(current);
  return names;
}

function familyOfBuiltIn(name: BuiltInName): readonly Family[] {
  const root = ancestry(name).at(-1);
  if (root === 'string') return ['text'];
  return root === 'number' ? ['number'] : [];
}

/** The constraints that a type implies without declaring them. */
export function intrinsic(type: Type): Constraints {
  if (type.kind === 'built-in' && type.name === 'integer') return { multipleOf: 1 };
  if (type.kind === 'built-in' && type.name === 'port')
    return { multipleOf: 1, minimum: 1, maximum: 65535 };
  if (type.kind === 'object')
    return {
      minProperties: type.fields.filter((field) => field.required).length,
      maxProperties: type.fields.length,
    };
  return {};
}

/** Whether `constraints` imply the constraint `name` of `target`. `enum` is not checked here. */
export function implies(
  constraints: Constraints,
  name: ConstraintName,
  target: Constraints,
): boolean {
  switch (constraintTable[name].takes) {
    case 'values':
      return false;
    case 'pattern':
      return constraints.pattern === target.pattern;
    case 'flag':
      return target.uniqueItems === false || constraints.uniqueItems === true;
    case 'count':
      return impliesCount(
        constraints[name] as number | undefined,
        target[name] as number | undefined,
        name.startsWith('min'),
      );
    case 'number':
      return impliesNumber(constraints, name, target[name] as Limit | undefined);
  }
}

function impliesCount(
  limit: number | undefined,
  target: number | undefined,
  isMinimum: boolean,
): boolean {
  return isMinimum ? (target ?? 0) <= (limit ?? 0) : (target ?? Infinity) >= (limit ?? Infinity);
}

function impliesNumber(
  constraints: Constraints,
  name: ConstraintName,
  target: Limit | undefined,
): boolean {
  if (target === undefined) return true;
  if (name === 'multipleOf')
    return constraints.multipleOf !== undefined && isMultiple(constraints.multipleOf, target);
  if (name === 'minimum' || name === 'exclusiveMinimum')
    return impliesBound(
      { closed: constraints.minimum, open: constraints.exclusiveMinimum },
      target,
      name !== 'minimum',
      (a, b) => a > b,
    );
  return impliesBound(
    { closed: constraints.maximum, open: constraints.exclusiveMaximum },
    target,
    name !== 'maximum',
    (a, b) => a < b,
  );
}

type Limit = number | bigint;

/** The inclusive (`closed`) and exclusive (`open`) bounds on one side. */
interface Bounds {
  readonly closed: Limit | undefined;
  readonly open: Limit | undefined;
}

/** Whether the bounds are at least as strict as `target`, which is exclusive if `isOpen`. */
function impliesBound(
  { closed, open }: Bounds,
  target: Limit,
  isOpen: boolean,
  isStricter: (a: Limit, b: Limit) => boolean,
): boolean {
  if (open !== undefined && !isStricter(target, open)) return true;
  return (
    closed !== undefined && (isStricter(closed, target) || (!isOpen && !isStricter(target, closed)))
  );
}

/**
 * Whether `value` is a multiple of `step`. Uses decimal arithmetic, so 0.3 is a multiple of 0.1.
 */
export function isMultiple(value: Limit, step: Limit): boolean {
  const [dividend, divisor] = [decimal(value), decimal(step)];
  const scale = Math.max(dividend.scale, divisor.scale);
  return (
    (dividend.digits * 10n ** BigInt(scale - dividend.scale)) %
      (divisor.digits * 10n ** BigInt(scale - divisor.scale)) ===
    0n
  );
}

/** Splits a number into its digits and the count of decimal places. */
function decimal(value: Limit): { readonly digits: bigint; readonly scale: number } {
  if (typeof value === 'bigint') return { digits: value, scale: 0 };
  const [mantissa = '0', exponent = '0'] = value.toExponential().split('e');
  const [integerPart = '0', fraction = ''] = mantissa.split('.');
  const scale = fraction.length - Number(exponent);
  const digits = BigInt(integerPart + fraction);
  return scale >= 0 ? { digits, scale } : { digits: digits * 10n ** BigInt(-scale), scale: 0 };
}

/** Finds the first pair of bounds that no value can satisfy, e.g. `minimum` above `maximum`. */
export function contradiction(
  constraints: Constraints,
): readonly [ConstraintName, ConstraintName] | undefined {
  const pairs: readonly (readonly [ConstraintName, ConstraintName, boolean])[] = [
    ['minLength', 'maxLength', false],
    ['minItems', 'maxItems', false],
    ['minProperties', 'maxProperties', false],
    ['minimum', 'maximum', false],
    ['minimum', 'exclusiveMaximum', true],
    ['exclusiveMinimum', 'maximum', true],
    ['exclusiveMinimum', 'exclusiveMaximum', true],
  ];
  for (const [low, high, open] of pairs) {
    const [from, to] = [constraints[low], constraints[high]] as readonly (Limit | undefined)[];
    if (from !== undefined && to !== undefined && (from > to || (open && from >= to)))
      return [low, high];
  }
  return undefined;
}
