/**
 * Decides whether a value has a type, by walking both. The rules are those of JSON Schema, except
 * that numbers are exact: `1.0` is not an integer, and integers can have any size.
 */
import { nowhere, type Span } from '../../base/source/source.js';
import type { MapNode, Node } from '../../formats/yaml/node.js';
import { isMultiple, type ConstraintName } from './constraints.js';
import { isAmong, repeatedItem } from './exact-values.js';
import { formats } from './formats.js';
import { compilePattern } from './pattern/pattern.js';
import type { BuiltInName, Constraints, Literal, ObjectType, Type } from './type.js';

/** The location of a type declaration, and its description in messages. */
export interface DeclarationSite {
  readonly label: string;
  readonly span: Span;
}

export interface TypeMismatch {
  /** The innermost value that is wrong, and the type that it should have. */
  readonly node: Node;
  readonly type: Type;
  /** The rule that it breaks. */
  readonly keyword: ConstraintName | 'type' | 'required' | 'additionalProperties';
  /** The field that is missing or unknown. */
  readonly field?: string;
  /** Keys and indexes from the checked value down to it. */
  readonly steps: readonly (string | number)[];
  /** Its key, if it is in a map. */
  readonly key?: Span | undefined;
  /** The nearest declaration around its type. */
  readonly declared?: DeclarationSite | undefined;
}

/** Whether a value whose content is not known yet can have a type; undefined for a known value. */
type JudgeUnknown = (node: Node, type: Type) => boolean | undefined;

type Mismatches = readonly TypeMismatch[];

const none: Mismatches = [];

/** Whether a value, taken literally, has the type. */
export function passes(value: Literal | Node, type: Type): boolean {
  return findMismatches('source' in value ? value : { ...value, ...nowhere }, type).length === 0;
}

/** Returns every way in which `node` does not match `type`. A failed union counts as one. */
export function findMismatches(node: Node, type: Type, judge?: JudgeUnknown): Mismatches {
  const unless = (holds: boolean): Mismatches =>
    holds ? none : [{ node, type, keyword: 'type', steps: [] }];
  const verdict = judge?.(node, type);
  if (type.kind === 'named') {
    const mismatches =
      verdict === undefined ? findMismatches(node, type.type, judge) : unless(verdict);
    return mismatches.length === 0 ? none : declaredAt(mismatches, `\`${type.shown}\``, type.span);
  }
  if (verdict !== undefined) return unless(verdict);
  switch (type.kind) {
    case 'built-in':
      return unless(isOfBuiltIn(node, type.name));
    case 'enum':
      return unless(isAmong(node, type.values));
    case 'union':
      return unless(
        type.members.some((member) => findMismatches(node, member, judge).length === 0),
      );
    case 'refined':
      return findMismatches(node, type.base, judge).concat(
        listBroken(node, type.constraints).map((keyword) => ({ node, type, keyword, steps: [] })),
      );
    case 'list':
      if (node.kind !== 'list') return unless(false);
      return node.items.flatMap((item, index) =>
        below(index, findMismatches(item, type.item, judge)),
      );
    case 'map':
      if (node.kind !== 'map') return unless(false);
      return node.entries.flatMap((entry) =>
        below(entry.key, findMismatches(entry.value, type.value, judge), entry),
      );
    case 'object':
      return node.kind === 'map' ? findInFields(node, type, judge) : unless(false);
    case 'unknown-type':
      return none;
  }
}

function findInFields(node: MapNode, type: ObjectType, judge?: JudgeUnknown): Mismatches {
  const missing: TypeMismatch[] = [];
  const others = new Map(node.entries.map((entry) => [entry.key, entry]));
  const wrong = type.fields.flatMap(({ name, required, type: fieldType, span }) => {
    const entry = others.get(name);
    others.delete(name);
    if (!entry && required)
      missing.push({ node, type, keyword: 'required', field: name, steps: [] });
    const mismatches = entry
      ? below(name, findMismatches(entry.value, fieldType, judge), entry)
      : none;
    return declaredAt(mismatches, `the field \`${name}\``, span);
  });
  const keyword = 'additionalProperties';
  const unknown = [...others.keys()].map(
    (field) => ({ node, type, keyword, field, steps: [] }) as const,
  );
  return [...missing, ...unknown, ...wrong];
}

function below(step: string | number, mismatches: Mismatches, key?: Span): Mismatches {
  return mismatches.map((mismatch) => ({
    ...mismatch,
    steps: [step, ...mismatch.steps],
    key: mismatch.steps.length === 0 ? key : mismatch.key,
  }));
}

function declaredAt(mismatches: Mismatches, label: string, span: Span | undefined): Mismatches {
  return span === undefined
    ? mismatches
    : mismatches.map((each) => ({ declared: { label, span }, ...each }));
}

function isOfBuiltIn(node: Node, name: BuiltInName): boolean {
  switch (node.kind) {
    case 'string':
    case 'unsafe':
    case 'vault':
      return name === 'any' || name === 'string' || formats.get(name)?.accepts(node.value) === true;
    case 'int':
      if (name === 'port') return node.value >= 1 && node.value <= 65_535;
      return name === 'any' || name === 'integer' || name === 'number';
    case 'float':
      return name === 'any' || name === 'number';
    default:
      return name === 'any' || name === (node.kind === 'bool' ? 'boolean' : node.kind);
  }
}

/** The constraints that a value breaks. Each applies only to its own kind of value. */
function listBroken(node: Node, limits: Constraints): ConstraintName[] {
  const broken: ConstraintName[] = [];
  const demand = <Name extends ConstraintName>(
    name: Name,
    holds: (limit: NonNullable<Constraints[Name]>) => boolean,
  ): void => {
    const limit = limits[name];
    if (limit !== undefined && !holds(limit)) broken.push(name);
  };
  demand('enum', (values) => isAmong(node, values));
  if (node.kind === 'int' || node.kind === 'float') {
    demand('minimum', (limit) => node.value >= limit);
    demand('maximum', (limit) => node.value <= limit);
    demand('exclusiveMinimum', (limit) => node.value > limit);
    demand('exclusiveMaximum', (limit) => node.value < limit);
    demand('multipleOf', (step) => isMultiple(node.value, step));
  } else if (node.kind === 'string' || node.kind === 'unsafe' || node.kind === 'vault') {
    demand('maxLength', (limit) => Array.from(node.value).length <= limit);
    demand('minLength', (limit) => Array.from(node.value).length >= limit);
    demand('pattern', (pattern) => compilePattern(pattern).test(node.value));
  } else if (node.kind === 'list') {
    demand('maxItems', (limit) => node.items.length <= limit);
    demand('minItems', (limit) => node.items.length >= limit);
    demand('uniqueItems', (isRequired) => !isRequired || repeatedItem(node) === undefined);
  } else if (node.kind === 'map') {
    demand('maxProperties', (limit) => node.entries.length <= limit);
    demand('minProperties', (limit) => node.entries.length >= limit);
  }
  return broken;
}
