/**
 * Warns of the tasks that newly fail under a condition which only a run decides, such as an undefined variable under
 * `when: result.changed`. They do not stop `diff --fail-on failure`, since a run may never get to them.
 */
import { hasNeverTag } from '../files/call-parts.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import type { GateWarning } from '../model/gate-warning.js';
import type { Difference } from '../tasks/differences.js';

/**
 * One warning for each task. `fail` and `assert` get none, since they are meant to fail under their conditions. Neither
 * does a task with the tag `never`, whose caller may give it values.
 */
export function listConditionalFailures(
  differences: readonly Difference[],
): readonly GateWarning[] {
  const failing = differences.flatMap(({ failure, calls: { new: call } }) =>
    failure?.isNewIfReached && call && !/^(?:fail|assert)$/.test(call.module) && !hasNeverTag(call)
      ? { failure, span: call.span, cause: call.fault?.span }
      : [],
  );
  return Array.from(
    groupedBy(failing, ({ span }) => span).values(),
    ([{ failure, span, cause }]) => ({
      code: 'lint/conditional-failure',
      span,
      cause,
      subject: failure.missingName?.name,
      reason: failure.reason,
    }),
  );
}
