/** What `lint` has found in one inventory, and the words for it. */
import { groupedBy } from '../../base/data/grouped-by.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { counted } from '../../base/text/counted.js';
import { withSeverity, type InventoryReport } from '../terminal/check-result.js';

/** The lines are written last, because other inventories can refute a finding. */
export interface LintReport extends Omit<InventoryReport, 'lines' | 'fields'> {
  readonly describe: (diagnostics: readonly Diagnostic[]) => readonly string[];
  /** Undefined without `--fix`. */
  readonly fixed?: number;
  /** The paths of the variables files that its hosts get. */
  readonly varsFiles?: readonly string[];
}

export function finishReport({ describe, fixed, ...report }: LintReport): InventoryReport {
  return { ...report, lines: describe(report.diagnostics), fields: { fixed } };
}

/** `isLinted` is false if errors have kept the rules from running. */
export function summarize(isLinted: boolean, diagnostics: readonly Diagnostic[]): string {
  const parts = (['error', 'warning', 'hint'] as const).flatMap((severity) => {
    const { length } = withSeverity(diagnostics, severity);
    return length === 0 ? [] : [counted(length, severity)];
  });
  if (!isLinted) return `${parts.join(', ')}; fix the errors before linting`;
  return parts.length === 0 ? 'no findings' : parts.join(', ');
}

/** Hints stay hints; to fail on one, set its level in `ansible.lint`. */
export function applyStrict(
  diagnostics: readonly Diagnostic[],
  isStrict: boolean,
): readonly Diagnostic[] {
  return diagnostics.map((diagnostic) =>
    isStrict && diagnostic.severity === 'warning'
      ? { ...diagnostic, severity: 'error' }
      : diagnostic,
  );
}

/** Drops the findings that repeat an earlier one. */
export function distinctFindings(findings: readonly Diagnostic[]): readonly Diagnostic[] {
  const identify = ({ code, span, message }: Diagnostic): string =>
    [code, span.source.path, span.start, message].join('\n');
  return [...groupedBy(findings, identify).values()].map(([first]) => first);
}
