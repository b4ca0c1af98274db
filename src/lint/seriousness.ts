/**
 * How serious a finding is. A warning is almost surely a mistake; what may be intended is a hint. For an error, a rule
 * sets `isCertainFailure` (`finding.ts`).
 */
import type { Diagnostic } from '../base/diagnostics/diagnostic.js';
import type { Foldable } from '../base/diagnostics/folding.js';

export function asHint(finding: Diagnostic): Diagnostic {
  return { ...finding, severity: 'hint' };
}

/**
 * Turns a finding into a hint if a source of the inventory that was not read could prove it wrong. `unread` names that
 * source, if there is one. The message then starts like "unless `aws_ec2.yml` adds hosts or groups, …".
 */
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
