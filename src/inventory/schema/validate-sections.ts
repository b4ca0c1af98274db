/**
 * Checks the sections of a file that most inventories do not have (all but `commonSections` in
 * `scripts/build/validators.mjs`).
 * Loads late: most inventories have none of these sections.
 */
import type { ErrorObject } from 'ajv';
import type { Plain } from './plain.js';
import { sections as validate } from './sections-validator.generated.js';

/** Returns the schema errors in these sections, with JSON pointers relative to the file's root. */
export function validateSections(
  sections: Readonly<Record<string, Plain>>,
): readonly ErrorObject[] {
  return validate(sections) ? [] : (validate.errors ?? []);
}
