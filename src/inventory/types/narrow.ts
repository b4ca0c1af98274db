/** Finds the type of a part of a value: `.field`, `["key"]` or `[0]`. */
import type { Help } from '../../base/diagnostics/suggestion.js';
import { asStep, unknownNameHelp } from '../../formats/yaml/advice.js';
import {
  fieldNames,
  builtIn,
  plainType,
  typeText,
  unionOf,
  unknownType,
  type Type,
} from './type.js';
import { fail, ok, type Result } from '../../base/data/result.js';

/** One step into a value. A field and a key mean the same. */
export type TypeStep =
  | { readonly kind: 'field' | 'key'; readonly name: string }
  | { readonly kind: 'index'; readonly index: number };

/** The type of the part, or an error message with help if the type has no such part. */
type Narrowed = Result<Type, { readonly message: string; readonly help?: Help | undefined }>;

/**
 * Returns the type of the part that `step` selects. In a union, all members must have that part.
 */
export function narrow(type: Type, step: TypeStep): Narrowed {
  const plain = plainType(type);
  switch (plain.kind) {
    case 'unknown-type':
      return ok(unknownType);
    case 'union':
      return narrowUnion(plain.members, step);
    case 'list':
      if (step.kind === 'index') return ok(plain.item);
      return fail({
        message: `\`${typeText(type)}\` is a list and does not have ${step.kind === 'field' ? 'fields' : 'keys'}`,
        help: 'write `[0]` for its first item',
      });
    case 'map':
      return step.kind === 'index' ? noIndex(type) : ok(plain.value);
    case 'object': {
      if (step.kind === 'index') return noIndex(type);
      const field = plain.fields.find((field) => field.name === step.name);
      return field === undefined
        ? fail({
            message: `unknown field \`${step.name}\` in \`${typeText(type)}\``,
            help: unknownNameHelp(step.name, fieldNames(plain), asStep),
          })
        : ok(field.type);
    }
    case 'built-in':
      if (plain.name === 'any') return ok(builtIn('any'));
      return noParts(type);
    case 'enum':
      return noParts(type);
  }
}

function narrowUnion(members: readonly Type[], step: TypeStep): Narrowed {
  const types: Type[] = [];
  for (const member of members) {
    const narrowed = narrow(member, step);
    if (!narrowed.ok) return narrowed;
    types.push(narrowed.value);
  }
  return ok(unionOf(types));
}

function noIndex(type: Type): Narrowed {
  return fail({
    message: `\`${typeText(type)}\` is a map and does not have numbered items`,
    help: 'write `["key"]` or `.key` for one of its values',
  });
}

function noParts(type: Type): Narrowed {
  return fail({ message: `\`${typeText(type)}\` does not have fields or items` });
}
