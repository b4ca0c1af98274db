/** Determines which types accept strings. */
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
