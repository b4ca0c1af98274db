/**
 * Two steps that many rules take with a diagnostic before they return it: lowering it to a hint, and letting its
 * repeats print as one finding.
 */
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import { asHint } from '../seriousness.js';

/** Lowers a warning to a hint if what it reports may be intended. */
export function hintIf(mayBeIntended: boolean, finding: Diagnostic): Diagnostic {
  return mayBeIntended ? asHint(finding) : finding;
}

/**
 * Makes the findings with the same `key` print as one. The first keeps its message, and points at each of the others
 * with the words "also `name`".
 */
export function foldRepeats(
  diagnostic: Diagnostic,
  repeat: { key: string; name: string },
): Foldable {
  return { diagnostic, fold: { ...repeat, describe: () => diagnostic.message } };
}
