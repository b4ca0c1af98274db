/** Determines which types accept strings. */
import type { SopsType } from '../../formats/yaml/node.js';
import { ancestry } from './constraints.js';
import { isAny, type Literal, type Type } from './type.js';

/**
 * Whether `type` accepts at least some strings. Used for strings whose content is not known yet.
 */
export function takesText(type: Type): boolean {
  switch (type.kind) {
    case 'named':
      return takesText(type.type);
    case 'refined':
      return takesText(type.base) && (type.constraints.enum?.some(isText) ?? true);
    case 'union':
      return type.members.some(takesText);
    case 'enum':
      return type.values.some(isText);
    case 'built-in':
      return isAny(type) || ancestry(type.name).includes('string');
    case 'unknown-type':
      return true;
    case 'list':
    case 'map':
    case 'object':
      return false;
  }
}

function isText(value: Literal): boolean {
  return value.kind === 'string';
}

/** Whether a type accepts some value of the kind that an encrypted value has once it is decrypted. */
export function takesDecrypted(type: Type, kind: SopsType): boolean {
  if (kind === 'string') return takesText(type);
  if (kind === 'other' || type.kind === 'unknown-type' || isAny(type)) return true;
  if (type.kind === 'named') return takesDecrypted(type.type, kind);
  if (type.kind === 'refined') return takesDecrypted(type.base, kind);
  if (type.kind === 'union') return type.members.some((member) => takesDecrypted(member, kind));
  if (type.kind === 'enum') return !type.values.every(isText);
  if (type.kind !== 'built-in') return false;
  if (kind === 'int') return ancestry(type.name).includes('number');
  return type.name === (kind === 'bool' ? 'boolean' : 'number');
}
