/**
 * How serious a finding is. A warning is almost surely a mistake; what may be intended is a hint. For an error, a rule
 * sets `isCertainFailure` (`finding.ts`).
 */
import type { Diagnostic } from '../base/diagnostics/diagnostic.js';
import type { Foldable } from '../base/diagnostics/folding.js';

export function asHint(finding: Diagnostic): Diagnostic {
  return { ...finding, severity: 'hint' };
}

/** Makes a hint of a finding that an unread source could refute. `unread` names it, if there is one. */
export function unlessRefuted(finding: Foldable, unread: string | undefined): Foldable {
  if (unread === undefined) return finding;
  const { diagnostic, fold } = finding;
  const doubt = (message: string): string => `unless ${unread} adds hosts or groups, ${message}`;
  return {
    ...finding,
    diagnostic: { ...asHint(diagnostic), message: doubt(diagnostic.message) },
    ...(fold && {
      fold: {
        ...fold,
        key: `${fold.key}\n${unread}`,
        describe: (names, hosts) => doubt(fold.describe(names, hosts)),
      },
    }),
  };
}

export function asWarning(finding: Diagnostic): Diagnostic {
  return { ...finding, severity: 'warning' };
}
