/** Finds the type of a part of a value: `.field`, `["key"]` or `[0]`. */
import type { Help } from '../diagnostics/suggestion.js';
import { asStep, unknownNameHelp } from '../syntax/advice.js';
import {
  fieldNames,
  builtIn,
  plainType,
  typeText,
  unionOf,
  unknownType,
  type Type,
} from './type.js';

/** One step into a value. A field and a key mean the same. */
export type TypeStep =
  | { readonly kind: 'field' | 'key'; readonly name: string }
  | { readonly kind: 'index'; readonly index: number };

/** The type of the part, or an error message with help if the type has no such part. */
export type Narrowed =
  | { readonly type: Type }
  | { readonly fault: string; readonly help?: Help | undefined };

/**
 * Returns the type of the part that `step` selects. In a union, all members must have that part.
 */
export function narrow(type: Type, step: TypeStep): Narrowed {
  const plain = plainType(type);
  switch (plain.kind) {
    case 'unknown-type':
      return { type: unknownType };
    case 'union':
      return narrowUnion(plain.members, step);
    case 'list':
      if (step.kind === 'index') return { type: plain.item };
      return {
        fault: `\`${typeText(type)}\` is a list and does not have ${step.kind === 'field' ? 'fields' : 'keys'}`,
        help: 'write `[0]` for its first item',
      };
    case 'map':
      return step.kind === 'index' ? noIndex(type) : { type: plain.value };
    case 'object': {
      if (step.kind === 'index') return noIndex(type);
      const field = plain.fields.find((field) => field.name === step.name);
      return field === undefined
        ? {
            fault: `unknown field \`${step.name}\` in \`${typeText(type)}\``,
            help: unknownNameHelp(step.name, fieldNames(plain), asStep),
          }
        : { type: field.type };
    }
    case 'built-in':
      if (plain.name === 'any') return { type: builtIn('any') };
      return noParts(type);
    case 'enum':
      return noParts(type);
  }
}

function narrowUnion(members: readonly Type[], step: TypeStep): Narrowed {
  const types: Type[] = [];
  for (const member of members) {
    const narrowed = narrow(member, step);
    if ('fault' in narrowed) return narrowed;
    types.push(narrowed.type);
  }
  return { type: unionOf(types) };
}

function noIndex(type: Type): Narrowed {
  return {
    fault: `\`${typeText(type)}\` is a map and does not have numbered items`,
    help: 'write `["key"]` or `.key` for one of its values',
  };
}

function noParts(type: Type): Narrowed {
  return { fault: `\`${typeText(type)}\` does not have fields or items` };
}
