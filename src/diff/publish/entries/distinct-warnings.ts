/**
 * Drops the warnings that repeat something, so that one mistake is listed once. A warning is dropped if a failure, or a
 * more exact warning, is about the same line or the same name. If `port` is misspelled as `prot` and a task now fails
 * for lack of `port`, the review needs no warning that nothing reads `prot`.
 */
import type { Code } from '../../../base/diagnostics/codes.js';
import { overlapTest } from '../../../base/source/ranges.js';
import type { Span } from '../../../base/source/source.js';
import { areTwins } from '../../../base/text/twins.js';
import type { GateWarning } from '../../model/gate-warning.js';
import type { SideLinter } from '../../lint/side-linter.js';
import { findMissingName } from '../../model/task-changes.js';
import { isNewFailure } from '../../model/verdict.js';
import type { WordedComparison } from '../../model/comparison.js';
import { namesOf } from '../../model/lists.js';

type Failures = Pick<WordedComparison, 'tasks' | 'files' | 'loadFailures'> &
  Pick<SideLinter, 'isAboutUnreadableFile'>;

/**
 * These codes name only the effect of a mistake. Such a warning is dropped if one about the same line or name has a
 * code outside this list, or a code that comes earlier in it.
 */
const effectCodes: readonly Code[] = ['lint/left-undefined', 'lint/conditional-failure'];

export function keepDistinct(
  warnings: readonly GateWarning[],
  failures: Failures,
): readonly GateWarning[] {
  const isCoveredByFailure = createFailureTest(failures);
  // A misspelled role is not in Git either, which needs no second warning.
  const misspelled = new Set(
    warnings.flatMap(({ code, subject }) =>
      code === 'lint/misspelled-path' ? (subject ?? []) : [],
    ),
  );
  const remaining = warnings
    .filter(
      ({ code, subject = '' }) => code !== 'lint/uncommitted-role' || !misspelled.has(subject),
    )
    .filter((warning) => !isCoveredByFailure(warning));
  let kept = remaining.filter(({ code }) => !effectCodes.includes(code));
  for (const code of effectCodes) {
    const isListed = createListedTest(
      kept.map(({ span }) => widenToLines(span)),
      kept.flatMap(({ subject, suggestion }) => [subject, suggestion]),
    );
    kept = [...kept, ...remaining.filter((warning) => warning.code === code && !isListed(warning))];
  }
  return kept;
}

/** Two findings in one line are most likely one mistake, such as a syntax error and a word of it that looks like a name. */
function widenToLines({ source, start, end }: Span): Span {
  const lineEnd = source.text.indexOf('\n', end);
  return {
    source,
    start: source.text.lastIndexOf('\n', start - 1) + 1,
    end: lineEnd < 0 ? source.text.length : lineEnd,
  };
}

/** Returns a test for the warnings that a failure covers. Only new failures count, which make `--fail-on` fail anyway. */
function createFailureTest({
  tasks,
  files,
  loadFailures,
  isAboutUnreadableFile,
}: Failures): (warning: GateWarning) => boolean {
  const failingEntries = [...tasks, ...files].filter(isNewFailure);
  const isListed = createListedTest(
    [...failingEntries, ...loadFailures].map(({ span }) => span),
    [...failingEntries.map((entry) => findMissingName(entry)?.name), ...namesOf(loadFailures)],
  );
  const failingTemplates = new Set(files.filter(isNewFailure).map(({ source }) => source));
  const unloadableFiles = new Set(loadFailures.map(({ span }) => span.source.path));
  // The playbooks that Ansible refuses, as for a misspelled keyword. What they set below that keyword looks undefined,
  // so the warnings with `effectCodes` are dropped in them.
  const refusedPlaybooks = new Set(
    tasks
      .filter((task) => task.kind === 'playbook' && isNewFailure(task))
      .map(({ span }) => span.source.path),
  );
  return (warning) => {
    const { name, path } = warning.span.source;
    return (
      isListed(warning) ||
      failingTemplates.has(name) ||
      (effectCodes.includes(warning.code) && refusedPlaybooks.has(path)) ||
      (isAboutUnreadableFile(warning.code) && unloadableFiles.has(path))
    );
  };
}

/**
 * Returns a test for the warnings about one of these places or names. The `subject` of a warning is the name that it is
 * about, and its `cause` is the place of the mistake, if that lies elsewhere. An unread variable also counts if it is
 * one typo away from one of the names (`areTwins`).
 */
function createListedTest(
  spans: readonly Span[],
  names: readonly (string | undefined)[],
): (warning: GateWarning) => boolean {
  const overlaps = overlapTest(spans);
  const listed = new Set(names.filter((name) => name !== undefined));
  return ({ code, span, cause, subject = '' }) =>
    overlaps(span) ||
    (cause !== undefined && overlaps(widenToLines(cause))) ||
    listed.has(subject) ||
    (code === 'lint/unread-variable' && [...listed].some((name) => areTwins(name, subject)));
}
