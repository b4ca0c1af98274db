/**
 * Assignability: A fits B if every value of A is a value of B (`docs/format.md`, "Types and
 * declared variables"). The relation is reflexive, transitive and sound: if A fits B, a literal
 * that is valid for A is also valid for B. User types are nominal, so a plain type fits a named one
 * only if its values can be listed (as in an enum) and all of them are valid for the named type.
 * The unknown type fits in both directions.
 */
import {
  ancestry,
  constraintEntry,
  familiesOf,
  implies,
  intrinsic,
  type ConstraintName,
} from './constraints.js';
import { typeKey } from './data.js';
import { passes } from './find-mismatches.js';
import {
  builtIn,
  isAny,
  type Constraints,
  type Literal,
  type ObjectType,
  type Type,
} from './type.js';

/** Whether every value of `from` can be used where `to` is expected. */
export function fits(from: Type, to: Type): boolean {
  if (from === to || from.kind === 'unknown-type' || to.kind === 'unknown-type' || isAny(to))
    return true;
  if (from.kind === 'union') return from.members.every((member) => fits(member, to));
  if (isAny(from)) return false;
  return (
    fitsTarget(from, to) ||
    fitsByBase(from, to) ||
    (valuesOf(from)?.every((value) => passes(value, to)) ?? false)
  );
}

/** Whether two types have the same names, fields and constraints, in any order. */
export function sameType(left: Type, right: Type): boolean {
  return left === right || typeKey(left) === typeKey(right);
}

/** Applies the rule for the kind of `to`. `from` is not a union. */
function fitsTarget(from: Type, to: Type): boolean {
  switch (to.kind) {
    case 'union':
      return to.members.some((member) => fits(from, member));
    case 'refined':
      return (
        fits(from, to.base) &&
        (Object.keys(to.constraints) as ConstraintName[]).every((name) =>
          fulfils(from, name, to.constraints),
        )
      );
    case 'named':
      return from.kind === 'named' && from.name === to.name && sameType(from, to);
    case 'built-in':
      return from.kind === 'built-in' && ancestry(from.name).includes(to.name);
    case 'list':
      return from.kind === 'list' && fits(from.item, to.item);
    case 'map':
      return from.kind === 'map'
        ? fits(from.value, to.value)
        : from.kind === 'object' && from.fields.every((field) => fits(field.type, to.value));
    case 'object':
      return from.kind === 'object' && fitsObject(from, to);
    case 'enum':
    case 'unknown-type':
      return false;
  }
}

/** A named or refined type fits wherever its base type does. */
function fitsByBase(from: Type, to: Type): boolean {
  return (
    (from.kind === 'named' && fits(from.type, to)) ||
    (from.kind === 'refined' && fits(from.base, to))
  );
}

/** Object types are closed, so `to` must declare every field of `from`. */
function fitsObject(from: ObjectType, to: ObjectType): boolean {
  const sourceFields = new Map(from.fields.map((field) => [field.name, field]));
  const targetFields = new Map(to.fields.map((field) => [field.name, field]));
  return (
    to.fields.every(
      (field) => !field.required || sourceFields.get(field.name)?.required === true,
    ) &&
    from.fields.every((field) => {
      const target = targetFields.get(field.name);
      return target !== undefined && fits(field.type, target.type);
    })
  );
}

/** All values of a type, if they can be listed. */
function valuesOf(type: Type): readonly Literal[] | undefined {
  if (type.kind === 'enum') return type.values;
  if (type.kind === 'refined') return type.constraints.enum;
  if (type.kind !== 'built-in') return undefined;
  if (type.name === 'null') return [{ kind: 'null' }];
  return type.name === 'boolean'
    ? [
        { kind: 'bool', value: false },
        { kind: 'bool', value: true },
      ]
    : undefined;
}

/**
 * Whether all values of `from` satisfy the constraint `name` of `target`, or are exempt from it.
 */
function fulfils(from: Type, name: ConstraintName, target: Constraints): boolean {
  if (from.kind === 'unknown-type') return true;
  if (from.kind === 'union') return from.members.every((member) => fulfils(member, name, target));
  const values = valuesOf(from);
  if (values !== undefined)
    return values.every((value) =>
      passes(value, {
        kind: 'refined',
        base: builtIn('any'),
        constraints: { [name]: target[name] },
      }),
    );
  if (from.kind === 'named') return fulfils(from.type, name, target);
  if (from.kind === 'refined')
    return implies(from.constraints, name, target) || fulfils(from.base, name, target);
  const family = constraintEntry(name)?.family;
  if (family !== undefined && !isAny(from) && !familiesOf(from).includes(family)) return true;
  return implies(intrinsic(from), name, target);
}
