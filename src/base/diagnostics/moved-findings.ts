/**
 * Findings that a release reported with one code, and that have another today, while the former code is still
 * in use for others. The ignore comments and levels of the former code apply to these findings, and to no others.
 */
import { groupedBy } from '../data/grouped-by.js';
import { positionAt } from '../source/position.js';
import type { Span } from '../source/source.js';
import type { Code } from './codes.js';
import type { Diagnostic } from './diagnostic.js';
import { identify, type Explainable } from './folding.js';

/** For each code, those from which it has taken findings over. Never remove an entry. */
export const takenOver: Readonly<Partial<Record<Code, readonly Code[]>>> = {
  'lint/always-true-condition': ['lint/false-as-string'],
  'lint/broken-file': ['lint/not-checked'],
  'lint/broken-playbook': ['lint/not-checked'],
  'lint/dotted-name': ['import/ansible-warning'],
  'lint/duplicate-host': ['import/unused-value', 'lint/duplicate-key'],
  'lint/local-task-on-host': ['lint/lost-keyword'],
  'lint/missing-prefix': ['import/ansible-warning', 'lint/unread-variable'],
  'lint/misspelled-path': ['lint/missing-file', 'lint/not-checked', 'lint/uncommitted-role'],
  'lint/range-in-pattern': ['lint/unmatched-name'],
  'lint/replaced-by-ansible': ['import/ansible-warning'],
  'lint/unknown-name': ['lint/empty-group', 'resolve/expression-skipped'],
  'resolve/not-a-condition': ['resolve/expression-skipped'],
  'syntax/odd-space': ['check/variable-name'],
};

/** Notes how a release reported the same mistake. Has no effect unless `takenOver` has the two codes. */
export function formerlyAs(
  finding: Diagnostic,
  others: readonly { readonly code: Code; readonly span: Span }[],
): Diagnostic {
  const added = others
    .filter(({ code }) => takenOver[finding.code]?.includes(code) === true)
    .map(({ code, span: { source, start } }) => ({
      code,
      path: source.path,
      line: positionAt(source, start).line,
    }));
  return added.length === 0
    ? finding
    : { ...finding, formerly: [...(finding.formerly ?? []), ...added] };
}

/**
 * Two findings are about the same mistake if one explains the other. Returns a function that notes this
 * for one of `all`.
 */
export function linkMovedFindings(
  all: readonly Explainable[],
): <T extends Explainable>(finding: T) => T {
  const pairs = all.flatMap(({ diagnostic, explainedBy = [] }) =>
    explainedBy.flatMap((cause) => [
      { own: diagnostic, other: cause },
      { own: cause, other: diagnostic },
    ]),
  );
  const moved = pairs.filter(({ own, other }) => takenOver[own.code]?.includes(other.code));
  if (moved.length === 0) return (finding) => finding;
  // A rule may name a cause without knowing whether that is found.
  const present = new Set(all.map(({ diagnostic }) => identify(diagnostic)));
  const byFinding = groupedBy(
    moved.filter(({ other }) => present.has(identify(other))),
    ({ own }) => identify(own),
  );
  return (finding) => {
    const others = byFinding.get(identify(finding.diagnostic))?.map(({ other }) => other);
    return others ? { ...finding, diagnostic: formerlyAs(finding.diagnostic, others) } : finding;
  };
}
