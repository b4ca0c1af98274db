/**
 * Gives findings their configured levels, and only then leaves out those that another finding
 * explains. What is left out therefore never decides the exit code.
 * A certain failure becomes an error only here, so that comments and levels can still accept it.
 */
import { minOf } from '../base/data/arrays.js';
import { groupedBy } from '../base/data/grouped-by.js';
import { severityRanks, type Diagnostic } from '../base/diagnostics/diagnostic.js';
import { identify, type Explainable } from '../base/diagnostics/folding.js';
import type { RuleFinding } from './finding.js';
import { withLintLevel, type LintSettings } from './settings.js';

/** `findings` are not silenced. `others` are printed with them, and have their levels already. */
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
  const byPlace = groupedBy([...others, ...levelled.map(({ diagnostic }) => diagnostic)], identify);
  const mostSevere = new Map(
    [...byPlace].map(([place, same]) => [
      place,
      minOf(same.map(({ severity }) => severityRanks[severity])),
    ]),
  );
  // A silenced cause was meant, so it still explains a hint.
  const rankOf = (cause: Diagnostic): number =>
    mostSevere.get(identify(cause)) ??
    (settings.levelOf(cause.code) === 'off' ? Infinity : severityRanks.hint);
  return levelled.filter(({ diagnostic: { severity }, explainedBy = [], yieldsTo = [] }) => {
    const causes = [...explainedBy, ...yieldsTo.filter((cause) => mostSevere.has(identify(cause)))];
    return severity === 'error' || causes.every((cause) => rankOf(cause) > severityRanks[severity]);
  });
}
