/**
 * Adds a remark to the entry of a task if Ansible refuses one of its conditions on only one side of the change. From
 * ansible-core 2.19 on, a condition must give a boolean, so `when: packages` fails if that is a list.
 *
 * A *call* is one use of a module on one host, and its `refusal` describes such a condition. If an older Ansible would
 * skip the task, the call exists only to carry the refusal, and has `isIdle`.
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
 * `finding` is what the review would say about the two calls of the `difference` without the refusal. The result has
 * the remark too, and an adjusted status. Undefined if nothing is left to say.
 */
export function withRefusal(
  difference: Difference,
  finding: Finding,
  hiding: HidingRules,
): Finding | undefined {
  const { calls, comparer, failure } = difference;
  const refusedSide = calls.new?.refusal ? 'new' : 'old';
  const call = calls[refusedSide];
  if (call?.refusal === undefined || areRefusedAlike(calls)) return finding;
  const { written, type, isCertain } = call.refusal;
  const code = shorten(publishCondition(written, refusedSide, hiding), 80);
  const remark = `the condition \`${code}\` ${refusedSide === 'new' ? 'gives' : 'gave'} ${type}, ${needsBoolean}`;
  const lines = call.isIdle ? [] : finding.lines;
  // Unedited tasks that only inherit the condition, as from their role, are folded into one entry (`isOfRole`). That
  // entry shows lines but no reason, so the remark becomes a line there.
  const isOfRole = lines.length === 0 && !comparer.isEdited(call.step, refusedSide);
  const withRemark = { lines: [...lines, line(' ', [remark])], isOfRole };
  // The entry gets the status `fails` if the check for failures has decided so (`isShown`).
  const failsOnCondition = refusedSide === 'new' && call.fault?.kind === 'no boolean';
  if (failsOnCondition && failure?.isShown)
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
 * Whether the review says only that the host starts or stops running the task, and leaves out the refusal. That is so
 * if just one side has the call, and either its task really runs or its whole role comes or goes (`isOfRole`).
 */
function isOnlyStartOrStop({ calls, isOfRole }: Difference, { isIdle }: Call): boolean {
  return (calls.old === undefined || calls.new === undefined) && (!isIdle || isOfRole === true);
}
