/** Checks references against the types of the fields that receive them. */
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Schema } from '../schema/locate.js';
import type { Node } from '../../formats/yaml/node.js';
import type { Span } from '../../base/source/source.js';
import { checkValue } from '../types/check-value.js';
import { fits } from '../types/fits.js';
import { builtIn, typeText, type Type } from '../types/type.js';
import type { ReferenceResult } from './reference-result.js';

/** The type of a field according to its schema; undefined if it accepts any value. */
export function receiverOf(
  schema: Schema & Readonly<{ maximum?: number; pattern?: string }>,
  field: string,
): Type | undefined {
  if (schema.enum !== undefined)
    return {
      kind: 'enum',
      values: schema.enum.map((value) => ({ kind: 'string', value: String(value) })),
    };
  const types = [schema.type ?? []].flat();
  switch (types.includes('string') ? 'string' : types[0]) {
    case 'string':
      return builtIn(field === 'mode' || field === 'path' ? field : 'string');
    case 'integer':
      return builtIn(schema.maximum === 65535 ? 'port' : 'integer');
    case 'boolean':
      return builtIn('boolean');
    default:
      return undefined;
  }
}

/** A field with the type that it expects. */
interface Receiver {
  readonly field: string;
  readonly type: Type;
}

/**
 * Returns an error if the reference `name` has the wrong type for the field. If the export declares
 * its value and has an unnamed type, it is enough for that value to be valid for the field.
 */
export function checkReceiver(
  name: string,
  result: Exclude<ReferenceResult, { kind: 'failed' }>,
  { field, type: receiver }: Receiver,
  span: Span,
): Diagnostic | undefined {
  if (fits(result.type, receiver)) return undefined;
  if (
    result.kind === 'known' &&
    result.isDeclared &&
    isPlain(result.type) &&
    passes(result.value, receiver)
  )
    return undefined;
  return diagnostic(
    'upstream/wrong-type',
    span,
    `expected \`${typeText(receiver)}\` for \`${field}\`, got ${name} of type \`${typeText(result.type)}\``,
    {
      related:
        result.exported === undefined ? [] : [{ span: result.exported, message: 'exported here' }],
      help:
        result.exported === undefined
          ? 'use a single reference to a value of that type, without other text'
          : `give the export the type \`${typeText(receiver)}\`, or refer to another value`,
    },
  );
}

/** Whether a type is structural. A named type must match by name, whatever its value is. */
export function isPlain(type: Type): boolean {
  switch (type.kind) {
    case 'named':
      return false;
    case 'list':
      return isPlain(type.item);
    case 'map':
      return isPlain(type.value);
    case 'object':
      return type.fields.every((field) => isPlain(field.type));
    case 'union':
      return type.members.every(isPlain);
    case 'built-in':
    case 'enum':
    case 'refined':
    case 'unknown-type':
      return true;
  }
}

/** Whether the type, or a type in it, is unknown because of an error in the upstream. */
export function holdsUnknown(type: Type): boolean {
  switch (type.kind) {
    case 'unknown-type':
      return true;
    case 'named':
      return holdsUnknown(type.type);
    case 'refined':
      return holdsUnknown(type.base);
    case 'list':
      return holdsUnknown(type.item);
    case 'map':
      return holdsUnknown(type.value);
    case 'object':
      return type.fields.some((field) => holdsUnknown(field.type));
    case 'union':
      return type.members.some(holdsUnknown);
    case 'built-in':
    case 'enum':
      return false;
  }
}

function passes(value: Node, receiver: Type): boolean {
  return checkValue(value, receiver).length === 0;
}
