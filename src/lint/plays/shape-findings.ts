/** The last steps by which many rules make a finding of a diagnostic. */
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import { asHint } from '../seriousness.js';

/** Lowers a warning to a hint if what it reports may be intended. */
export function hintIf(mayBeIntended: boolean, finding: Diagnostic): Diagnostic {
  return mayBeIntended ? asHint(finding) : finding;
}

/**
 * Makes the findings with the same `key` print as one. That one keeps its message, and points at the place of each other
 * finding with "also `name`".
 */
export function foldRepeats(key: string, name: string, diagnostic: Diagnostic): Foldable {
  return { diagnostic, fold: { key, name, describe: () => diagnostic.message } };
}
