/**
 * Warns of the tasks that newly fail under a condition which only a run decides, such as an undefined variable under
 * `when: result.changed`. They do not stop `diff --fail-on failure`, since a run may never get to them.
 */
import { hasNeverTag } from '../files/call-parts.js';
import type { GateWarning } from '../model/gate-warning.js';
import type { Difference } from '../tasks/differences.js';
import type { Span } from '../../base/source/source.js';
import { memo } from '../../base/data/memo.js';

/**
 * One warning for each task. `fail` and `assert` get none, since they are meant to fail under their conditions. Neither
 * does a task with the tag `never`, whose caller may give it values.
 */
export function listConditionalFailures(
  differences: readonly Difference[],
): readonly GateWarning[] {
  const bySpan = new Map<Span, GateWarning>();
  for (const { failure, calls } of differences) {
    const call = calls.new;
    if (
      !call ||
      !failure?.isNewIfReached ||
      /^(?:fail|assert)$/.test(call.module) ||
      hasNeverTag(call)
    )
      continue;
    memo(bySpan, call.span, (span): GateWarning => ({
      code: 'lint/conditional-failure',
      span,
      cause: call.fault?.span,
      subject: failure.missingName?.name,
      reason: failure.reason,
    }));
  }
  return [...bySpan.values()];
}
