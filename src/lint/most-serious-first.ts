/**
 * The order in which the findings of `lint` are printed.
 * Loads late: it reads the records of the codes, which bring all rules with them.
 */
import { severityRanks, type Diagnostic } from '../base/diagnostics/diagnostic.js';
import { rankOf } from './records/all-records.js';

/** Sorts by severity, and then by the rank of the code. The findings without a rank keep their order. */
export function mostSeriousFirst<T extends Diagnostic>(findings: readonly T[]): readonly T[] {
  return findings.toSorted(
    (a, b) =>
      severityRanks[a.severity] - severityRanks[b.severity] || rankOf(a.code) - rankOf(b.code),
  );
}
