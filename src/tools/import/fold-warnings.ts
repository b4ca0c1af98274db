/** Folds warnings that differ only in their place, such as the one that Ansible repeats for each source. */
import { groupedBy } from '../../base/data/grouped-by.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { counted } from '../../base/text/counted.js';

/** The first of equal warnings stays, and counts the others. Errors stay as they are. */
export function foldWarnings(diagnostics: readonly Diagnostic[]): readonly Diagnostic[] {
  const alike = groupedBy(diagnostics.entries(), ([index, { severity, code, message, help }]) =>
    severity === 'error' ? index : JSON.stringify([code, message, help]),
  );
  return [...alike.values()].map(([[, first], ...others]) =>
    others.length === 0
      ? first
      : { ...first, message: `${first.message} (also in ${counted(others.length, 'more place')})` },
  );
}
