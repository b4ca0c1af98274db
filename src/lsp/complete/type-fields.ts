/**
 * The keys allowed in a type refinement, with their descriptions. They are listed here because the
 * schema accepts any key in a refinement.
 */
import type { FileKind } from '../../inventory/schema/locate.js';
import type { ConstraintName } from '../../inventory/types/constraints.js';
import type { CursorStep } from './completion-target.js';

const constraints: Readonly<Record<ConstraintName, string>> = {
  enum: 'The allowed values.',
  pattern: 'A regular expression that must match part of the text.',
  minLength: 'The minimum number of characters.',
  maxLength: 'The maximum number of characters.',
  minimum: 'The minimum value.',
  maximum: 'The maximum value.',
  exclusiveMinimum: 'The value must be greater than this.',
  exclusiveMaximum: 'The value must be less than this.',
  multipleOf: 'The value must be a multiple of this.',
  minItems: 'The minimum number of items.',
  maxItems: 'The maximum number of items.',
  uniqueItems: 'Whether all items must be different.',
  minProperties: 'The minimum number of keys.',
  maxProperties: 'The maximum number of keys.',
};

const refinement: ReadonlyMap<string, string> = new Map([
  [
    'type',
    'The type to refine: a built-in type, `list<…>`, `map<…>`, a union `A | B`, or a named type.',
  ],
  ...Object.entries(constraints),
  ['description', 'What the values mean.'],
  [
    'fields',
    'The fields of an object that has a field named `type` or `enum`. Must be the only key of its map.',
  ],
]);
const declaration: ReadonlyMap<string, string> = new Map([
  ...refinement,
  ['required', 'Whether every host must have the variable.'],
]);
const objectField: ReadonlyMap<string, string> = new Map([
  ...refinement,
  ['sensitive', 'Whether this field of an export is encrypted in the state and never shown.'],
]);
const sourceField: ReadonlyMap<string, string> = new Map([
  ...refinement,
  ['from', "An expression over the record; by default the key with the field's name."],
  [
    'separator',
    'The character between the items of a list in a CSV cell, or a list of such characters.',
  ],
]);
const noFields: ReadonlyMap<string, string> = new Map();

/** Returns the keys allowed in the type definition at `path`; empty if it is not one. */
export function typeFieldsAt(
  kind: FileKind,
  path: readonly CursorStep[],
): ReadonlyMap<string, string> {
  const [section, name, field] = path;
  if (kind === 'service_file' || name === undefined || path.length > 12) return noFields;
  if (section === 'variables' && path.length === 2) return declaration;
  if (section === 'host_sources' && field === 'fields' && path.length === 4) return sourceField;
  const isType =
    section === 'types' ||
    (section === 'variables' && field === 'type') ||
    (section === 'exports' && field === 'type');
  if (!isType) return noFields;
  return section !== 'variables' && path.length > 2 && path.at(-1) !== 'type'
    ? objectField
    : refinement;
}
