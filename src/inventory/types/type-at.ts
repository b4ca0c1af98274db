/** Looks up the declared type of a part of a variable. */
import type { DeclaredVariable } from './declared-variables.js';
import { narrow } from './narrow.js';
import { plainType, unionOf, type Literal, type Type } from './type.js';

/** A key of a map; anything else is an item of a list. */
type Key = string | number | null;

/** Returns a variable path's type from its most specific declaration, if any covers it. */
export function declaredTypeAt(
  variables: readonly DeclaredVariable[],
  path: readonly Key[],
): Type | undefined {
  const [variable] = variables
    .filter(({ keys }) => keys.every((key, index) => path[index] === key))
    .sort((a, b) => b.keys.length - a.keys.length);
  return variable && typeBelow(variable.type, path.slice(variable.keys.length));
}

/** The type of a part of a value. For a union, only members that have this part are used. */
export function typeBelow(type: Type, [key, ...rest]: readonly Key[]): Type | undefined {
  if (key === undefined) return type;
  const partTypes = membersOf(type).flatMap((member) => {
    const narrowed = narrow(
      member,
      typeof key === 'string' ? { kind: 'key', name: key } : { kind: 'index', index: 0 },
    );
    return narrowed.ok ? [narrowed.value] : [];
  });
  return partTypes.length === 0 ? undefined : typeBelow(unionOf(partTypes), rest);
}

/** The members of a union, or else the type itself. */
export function membersOf(type: Type): readonly Type[] {
  const plain = plainType(type);
  return plain.kind === 'union' ? plain.members.flatMap(membersOf) : [type];
}

/** All values of a type; undefined if it does not list them. */
export function literalsOf(type: Type): readonly Literal[] | undefined {
  if (type.kind === 'enum') return type.values;
  if (type.kind === 'named') return literalsOf(type.type);
  if (type.kind === 'refined') return type.constraints.enum ?? literalsOf(type.base);
  if (type.kind === 'union') {
    const lists = type.members.map(literalsOf);
    return lists.every((list) => list !== undefined) ? lists.flat() : undefined;
  }
  if (type.kind !== 'built-in') return undefined;
  if (type.name === 'boolean') return [true, false].map((value) => ({ kind: 'bool', value }));
  return type.name === 'null' ? [{ kind: 'null' }] : undefined;
}

/** The strings among the listed values of a type; undefined if it does not list its values. */
export function listedStrings(type: Type | undefined): readonly string[] | undefined {
  return (
    type && literalsOf(type)?.flatMap((literal) => (literal.kind === 'string' ? literal.value : []))
  );
}
