/**
 * Gives findings the levels that the user has configured, and then drops each finding that another one explains
 * (`explainedBy`). Only a finding that is at least as severe can explain it, so dropping never changes the exit code.
 * A finding with `isCertainFailure` becomes an error only here, so that ignore comments and levels can still accept it.
 */
import type { Severity } from '../base/diagnostics/codes.js';
import { severityRanks, type Diagnostic } from '../base/diagnostics/diagnostic.js';
import { identify, type Explainable } from '../base/diagnostics/folding.js';
import type { RuleFinding } from './finding.js';
import { withLintLevel, type LintSettings } from './settings.js';

/** Ignore comments have been applied to `findings`. `others` are printed with them, and have their levels already. */
export function applyLevels<T extends Explainable & Pick<RuleFinding, 'isCertainFailure'>>(
  findings: readonly T[],
  settings: LintSettings,
  others: readonly Diagnostic[],
): T[] {
  const levelled = findings.flatMap((finding) => {
    const diagnostic = withLintLevel(finding.diagnostic, settings);
    if (diagnostic === undefined) return [];
    const isError =
      finding.isCertainFailure === true &&
      diagnostic.severity === 'warning' &&
      settings.levelOf(diagnostic.code) === undefined;
    return { ...finding, diagnostic: isError ? { ...diagnostic, severity: 'error' } : diagnostic };
  });
  return dropExplained(levelled, others, settings);
}

/** Drops the warnings and hints that another finding, their *cause*, makes needless. Errors always stay. */
function dropExplained<T extends Explainable>(
  findings: readonly T[],
  others: readonly Diagnostic[],
  settings: LintSettings,
): T[] {
  // The rank of each printed finding; a lower rank is more severe. Of two equal findings, the more severe one counts.
  const printedRanks = new Map<string, number>();
  for (const printed of [...others, ...findings.map(({ diagnostic }) => diagnostic)]) {
    const id = identify(printed);
    const rank = severityRanks[printed.severity];
    printedRanks.set(id, Math.min(rank, printedRanks.get(id) ?? rank));
  }
  const isPrinted = (cause: Diagnostic): boolean => printedRanks.has(identify(cause));
  const canExplain = (cause: Diagnostic, severity: Severity): boolean => {
    const rank = printedRanks.get(identify(cause));
    if (rank !== undefined) return rank <= severityRanks[severity];
    // The cause is not printed. If its code is turned off, it explains nothing. Otherwise an ignore comment has silenced
    // it, so the user has accepted the cause, and needs no hint about what follows from it. A warning is still shown.
    return settings.levelOf(cause.code) !== 'off' && severity === 'hint';
  };
  return findings.filter(({ diagnostic: { severity }, explainedBy = [], yieldsTo = [] }) => {
    // A cause in `yieldsTo` may not exist at all, so it counts only if it is printed.
    const causes = [...explainedBy, ...yieldsTo.filter(isPrinted)];
    return severity === 'error' || !causes.some((cause) => canExplain(cause, severity));
  });
}
