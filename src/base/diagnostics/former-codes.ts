/**
 * The names that codes had in an earlier release. They are accepted wherever a code is read, and
 * are never printed or reused.
 */
import { codes, type Code } from './codes.js';

export const formerCodes = {
  'check/marker-place': 'check/misplaced-marker',
  'import/alphabet': 'import/alphabetical-order',
  'import/ansible-warns': 'import/ansible-warning',
  'import/left-out': 'import/unused-value',
  'import/not-equal': 'import/mismatch',
  'import/own-variable': 'import/host-variable',
  'import/printed-otherwise': 'import/printed-differently',
  'import/read-in-part': 'import/skipped-part',
  'import/unread-vars-file': 'import/unused-vars-file',
  'import/vaulted-file': 'import/encrypted-file',
  'lint/value-never-wins': 'lint/overridden-value',
  'lint/value-repeats': 'lint/redundant-value',
  'report/left-out': 'report/omitted',
  'state/misfit': 'state/type-mismatch',
  'syntax/alias-budget': 'syntax/too-many-aliases',
  'syntax/impossible-date': 'syntax/invalid-date',
  'syntax/several-documents': 'syntax/multiple-documents',
  'types/circle': 'types/cycle',
} as const satisfies Record<string, Code>;

export type FormerCode = keyof typeof formerCodes;

/** The code with this current or former name. */
export function findCode(name: Code | FormerCode): Code;
export function findCode(name: string): Code | undefined;
export function findCode(name: string): Code | undefined {
  if (Object.hasOwn(codes, name)) return name as Code;
  return Object.hasOwn(formerCodes, name) ? formerCodes[name as FormerCode] : undefined;
}
