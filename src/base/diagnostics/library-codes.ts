/** The table of codes that the library exports, with the names and fields of every release. */
import { summarizeCode } from './catalogue.js';
import { codes, type Code, type Severity } from './codes.js';
import { findCode, formerCodes, type FormerCode } from './former-codes.js';

export interface LibraryCode {
  readonly severity: Severity;
  /** @deprecated Use `describeCode(code).cause`. */
  readonly meaning: string;
  /** Only for a former name: the name that diagnostics carry. */
  readonly renamedTo?: Code;
}

const names = Object.keys({ ...codes, ...formerCodes }) as (Code | FormerCode)[];

export const libraryCodes = Object.fromEntries(
  names.map((name): [string, LibraryCode] => {
    const code = findCode(name);
    const entry = { severity: codes[code].severity, meaning: summarizeCode(code) };
    return [name, code === name ? entry : { ...entry, renamedTo: code }];
  }),
) as Readonly<Record<Code | FormerCode, LibraryCode>>;
