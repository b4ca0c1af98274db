/** The tasks that newly fail under a condition that only a run decides. */
import { hasNeverTag } from '../files/call-parts.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import type { GateWarning } from '../model/gate-warning.js';
import type { Difference } from '../tasks/differences.js';

/** `fail` and `assert` are meant to fail under their conditions, and a task with the tag `never` gets its values from its caller. */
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
