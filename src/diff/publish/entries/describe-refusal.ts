/**
 * Words a *refused* condition that only one side has. From ansible-core 2.19 on, a condition must give a boolean, so
 * `when: packages` fails if that is a list. An *idle* call stands only for that failure: an older Ansible would skip
 * its task.
 */
import { needsBoolean } from '../../../analysis/catalog/faults/describe-fault.js';
import type { Call } from '../../../analysis/catalog/model.js';
import { shorten } from '../../../base/text/shorten.js';
import { line } from '../../model/change-line.js';
import { publishCondition } from '../publish-conditions.js';
import type { HidingRules } from '../hiding-rules.js';
import { mayChange, type Finding } from '../../model/task-changes.js';
import type { Difference } from '../../tasks/differences.js';
import { areRefusedAlike } from '../../files/call-parts.js';
import { wordFailure } from '../word-reasons.js';

/**
 * Adds a remark on the refused condition to a finding, and adjusts its status. Undefined if nothing is left to say.
 */
export function withRefusal(
  difference: Difference,
  finding: Finding,
  hiding: HidingRules,
): Finding | undefined {
  const { calls, comparer, failure } = difference;
  // The side that has the refused condition.
  const key = calls.new?.refusal ? 'new' : 'old';
  const call = calls[key];
  if (call?.refusal === undefined || areRefusedAlike(calls)) return finding;
  const { written, type, isCertain } = call.refusal;
  const code = shorten(publishCondition(written, key, hiding), 80);
  const remark = `the condition \`${code}\` ${key === 'new' ? 'gives' : 'gave'} ${type}, ${needsBoolean}`;
  const lines = call.isIdle ? [] : finding.lines;
  // With `isOfRole`, the tasks that only inherit the condition share one entry. That shows lines but no reason, so the
  // remark becomes a line there.
  const isOfRole = lines.length === 0 && !comparer.isEdited(call.step, key);
  const withRemark = { lines: [...lines, line(' ', [remark])], isOfRole };
  const failsNow = key === 'new' && call.fault?.kind === 'no boolean';
  if (failsNow && failure?.isShown)
    return {
      ...wordFailure(failure),
      ...(isOfRole ? withRemark : { lines, reason: remark }),
    };
  if (isOnlyStartOrStop(difference, call)) return call.isIdle ? undefined : finding;
  // The change is certain if the installed Ansible is known to refuse the condition (`isCertain`), or if the task
  // changes anyway.
  const isChanged = isCertain || (finding.status === 'changed' && !call.isIdle);
  return { ...(isChanged ? { status: 'changed' } : mayChange), ...withRemark };
}

/**
 * Whether the review says only that the host starts or stops running the task or its role, and leaves out the refusal.
 */
function isOnlyStartOrStop({ calls, isOfRole }: Difference, { isIdle }: Call): boolean {
  return (calls.old === undefined || calls.new === undefined) && (!isIdle || isOfRole === true);
}
