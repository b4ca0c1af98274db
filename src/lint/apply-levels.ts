/**
 * Gives findings the levels that the user has configured, and then drops each finding that another one explains
 * (`explainedBy`). Only a finding that is at least as severe can explain it, so dropping never changes the exit code.
 * A finding with `isCertainFailure` becomes an error only here, so that ignore comments and levels can still accept it.
 */
import { severityRanks, type Diagnostic } from '../base/diagnostics/diagnostic.js';
import { identify, type Explainable } from '../base/diagnostics/folding.js';
import type { RuleFinding } from './finding.js';
import { withLintLevel, type LintSettings } from './settings.js';

/** Ignore comments have been applied to `findings`. `others` are printed with them, and have their levels already. */
export function applyLevels<T extends Explainable & Pick<RuleFinding, 'isCertainFailure'>>(
  findings: readonly T[],
  settings: LintSettings,
  others: readonly Diagnostic[] = [],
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
  const mostSevere = new Map<string, number>();
  for (const printed of [...others, ...levelled.map(({ diagnostic }) => diagnostic)]) {
    const id = identify(printed);
    mostSevere.set(id, Math.min(severityRanks[printed.severity], mostSevere.get(id) ?? Infinity));
  }
  // A lower rank is more severe. A cause in `explainedBy` that is not printed was silenced by a comment, unless its code
  // is off. It is then intended, so it still explains a hint. A cause in `yieldsTo` counts only if it is printed.
  const rankOf = (cause: Diagnostic): number =>
    mostSevere.get(identify(cause)) ??
    (settings.levelOf(cause.code) === 'off' ? Infinity : severityRanks.hint);
  return levelled.filter(({ diagnostic: { severity }, explainedBy = [], yieldsTo = [] }) => {
    const causes = [...explainedBy, ...yieldsTo.filter((cause) => mostSevere.has(identify(cause)))];
    return severity === 'error' || causes.every((cause) => rankOf(cause) > severityRanks[severity]);
  });
}
