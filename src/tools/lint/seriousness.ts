/** How serious a finding is. A warning is certain; what may be intended, or is not certain, is a hint. */
import type { Code, Severity } from '../../base/diagnostics/codes.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../base/diagnostics/folding.js';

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

const severities: readonly Severity[] = ['error', 'warning', 'hint'];

/** Lost hosts come first, then wrong values, lost values, and values that are right by chance. */
const seriousCodes: readonly Code[] = [
  'import/skipped-part',
  'import/skipped-file',
  'lint/broken-playbook',
  'lint/broken-file',
  'lint/refused-file',
  'lint/unknown-module',
  'lint/unknown-argument',
  'lint/unknown-choice',
  'lint/unknown-filter',
  'lint/unloaded-vars',
  'lint/impossible-name',
  'lint/host-in-vars',
  'lint/ignored-port',
  'lint/merged-group',
  'lint/range-in-pattern',
  'lint/local-task-on-host',
  'lint/disabled-host',
  'lint/impossible-address',
  'lint/misspelled-setting',
  'lint/alias-wins',
  'lint/ignored-by-jump',
  'lint/unmatched-name',
  'lint/missing-group',
  'lint/self-reference',
  'lint/undefined-variable',
  'lint/never-set',
  'lint/missing-file',
  'lint/missing-handler',
  'lint/read-without-host',
  'lint/unlisted-host',
  'lint/overwritten-result',
  'lint/misspelled-key',
  'lint/wrong-fact-key',
  'lint/list-as-text',
  'lint/decimal-mode',
  'lint/dotted-name',
  'lint/duplicate-host',
  'lint/duplicate-key',
  'lint/vault-in-ini',
  'lint/lost-text',
  'lint/comment-in-value',
  'lint/false-as-string',
  'lint/missing-vars-file',
  'lint/replaced-by-ansible',
  'lint/missing-prefix',
  'lint/always-true-condition',
  'lint/overridden-by-play',
  'lint/ineffective-priority',
  'import/unused-value',
  'lint/unread-variable',
  'lint/broken-condition',
  'import/unused-vars-file',
  'ansible/unfixed-order',
  'import/alphabetical-order',
  'import/replaced-map',
];

/** Sorts by severity, and then by what is lost. Other findings keep their order. */
export function mostSeriousFirst<T extends Diagnostic>(findings: readonly T[]): readonly T[] {
  const rank = ({ code }: Diagnostic): number =>
    seriousCodes.includes(code) ? seriousCodes.indexOf(code) : seriousCodes.length;
  return findings.toSorted(
    (a, b) => severities.indexOf(a.severity) - severities.indexOf(b.severity) || rank(a) - rank(b),
  );
}
