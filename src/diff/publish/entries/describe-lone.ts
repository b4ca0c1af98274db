/**
 * Words the entry for a *lone call*: a use of a module on one host that only one side of the change makes. Usually its
 * task is "added" or "no longer run", and the lines show its arguments, or the edited `when` that starts or stops it.
 *
 * The `Difference` of such a call says what the comparison has found out about it:
 *
 * - `isOfRole`: the host gains or loses the whole role or play.
 * - `editedCondition`: the other side has the task under another `when`.
 * - `fellow`: the other side has the task too, and makes this call for another item of its loop.
 */
import { keyOfValue } from '../../../analysis/playbooks/nodes.js';
import { isPrivate } from '../../../analysis/catalog/make-call.js';
import type { Call } from '../../../analysis/catalog/model.js';
import { entryOf } from '../../../analysis/catalog/stops.js';
import { otherHost } from '../../../analysis/traces/steps.js';
import { findLoop } from '../../../analysis/playbooks/tasks.js';
import { conditionLine, remarkLine, type ChangeLine } from '../../model/change-line.js';
import { publishCall } from '../publish-arguments.js';
import { publishWhen } from '../publish-conditions.js';
import type { HidingRules } from '../hiding-rules.js';
import { publishParameters } from '../publish-role-inputs.js';
import { mayChange, type Finding, mayChangeBecause } from '../../model/task-changes.js';
import type { Difference } from '../../tasks/differences.js';
import { mayBeAnyItem } from '../../tasks/pair/pair-items.js';
import { isStepEdited } from './call-facts.js';
import { hasCondition } from '../../files/call-parts.js';
import { steers } from '../../../analysis/catalog/calls.js';

/** `isInFiles` says that the review shows the files of the call elsewhere. Undefined if nothing else is left to say. */
export function describeLone(
  difference: Difference,
  call: Call,
  isInFiles: boolean,
  hiding: HidingRules,
): Finding | undefined {
  const { calls, editedCondition, isOfRole } = difference;
  // The entry of a file cannot show an edited `when`, nor a `refusal`: a condition that gives no boolean.
  if (isInFiles && editedCondition === undefined && !call.refusal) return undefined;
  // A call with a `gap` stands for a role or file that could not be read, and only "may change". The exception is a
  // missing role that the host gains or loses as a whole.
  if (call.gap && (call.gap.kind !== 'missing-role' || !isOfRole))
    return mayChangeBecause((calls.new ? '' : 'before the change, ') + call.gap.message);
  // An *idle* call stands for a task that fails before Ansible can skip it. If only the old side has it, the failure is
  // gone. A `refusal` gets a remark of its own later, and a role that goes is reported as such.
  if (call.isIdle && !call.refusal && !calls.new && !isOfRole) {
    // `otherHost` is made up for a play without hosts. Too little is known of it to say that the new expression works.
    if (difference.host === otherHost && call.fault?.kind === 'expression') return undefined;
    return {
      status: 'changed',
      lines: [remarkLine('it no longer fails; its condition was false anyway')],
    };
  }
  if (isMendedInclude(difference, call))
    return { status: 'changed', lines: [remarkLine('it no longer fails')] };
  if (difference.hasOtherEntry)
    return mayChangeBecause(
      'the play has its role several times, and the tags of a run decide which entry runs',
    );
  const finding = describeStartOrStop(difference, call, isInFiles, hiding);
  if (!mayEqualOtherItem(difference, call)) return finding;
  const lines = signLines(difference, finding.lines);
  return { ...mayChange, lines, reason: 'only a run knows some items of its loop' };
}

/**
 * An include, like a `set_fact`, makes a call only while it fails. So if only the old side has that call and the task
 * itself stays, it has not stopped running.
 */
function isMendedInclude(difference: Difference, { fault, step }: Call): boolean {
  const { calls, editedCondition, isOfRole } = difference;
  if (!fault || calls.new || isOfRole || !steers(step)) return false;
  return editedCondition !== undefined || !isStepEdited(difference, step);
}

/**
 * Puts `+` or `-` before the arguments of a lone call. An entry that only "may change" needs that, since its status
 * does not say whether the call comes or goes. The line of an edited `when`, which has a `key`, stays as it is, and so
 * do the lines of a call that both sides make.
 */
export function signLines(
  { calls }: Difference,
  lines: readonly ChangeLine[],
): readonly ChangeLine[] {
  if (calls.old && calls.new) return lines;
  return lines.map((shown) => (shown.key ? shown : { ...shown, sign: calls.new ? '+' : '-' }));
}

/**
 * Whether an item of a loop that only one side has may equal an item of the other side. If `loop: [alice]` becomes
 * `loop: "{{ result.users }}"`, the call for `alice` may still be made.
 */
function mayEqualOtherItem({ fellow }: Difference, call: Call): boolean {
  if (fellow === undefined) return false;
  // `mayBeAnyItem` is true in two cases: only a run knows the list of the loop, which gives the call a `loop`
  // condition, or only a run knows its subject, such as `dest`. A lone call with an unknown list may equal any item of
  // the other side. A lone call with a known list and an unknown subject counts as added or removed.
  if (mayBeAnyItem(call)) return hasCondition(call, 'loop');
  // The lone call is a known item, like `alice`. The other side may still have it among its unknown items.
  return mayBeAnyItem(fellow);
}

/**
 * Whether the change edits the task of a call, or the entry that names its missing role. A call that has neither counts
 * as edited only if its module is `meta`.
 */
function isCallEdited(difference: Difference, { gap, step, module }: Call): boolean {
  const node = (gap && entryOf(gap, step)) ?? step.task?.node;
  return node ? isStepEdited(difference, { ...step, node }) : module === 'meta';
}

/** The usual entry, with the status "added" or "no longer run". */
function describeStartOrStop(
  difference: Difference,
  call: Call,
  isInFiles: boolean,
  hiding: HidingRules,
): Finding {
  const { calls, editedCondition, fellow, isOfRole = false } = difference;
  const key = calls.new ? 'new' : 'old';
  const condition = editedCondition && publishWhen(editedCondition, hiding);
  const isEdited = isCallEdited(difference, call);
  const publishArguments = (): Finding['lines'] =>
    call.gap
      ? publishParameters(call, key, hiding)
      : publishCall(call, key, { isEdited, fellow }, hiding);
  // The unedited tasks of a role that comes or goes are only named.
  const isOnlyNamed = !isEdited && (isOfRole || call.gap !== undefined);
  // `isPrivate` is true for a task with `no_log` or `diff: false`.
  const showsArguments =
    !isInFiles &&
    !isOnlyNamed &&
    !isPrivate(call.keywords) &&
    !isExplainedByWhen(call, editedCondition);
  const lines = [
    ...(condition === undefined ? [] : [conditionLine(condition)]),
    ...(showsArguments ? publishArguments() : []),
  ];
  return {
    status: calls.new ? 'added' : 'no longer run',
    lines,
    // By the next five fields, the page folds similar entries and finds the tasks that have moved.
    isOfRole: isOfRole && !call.gap,
    inheritedCondition: editedCondition?.isInherited && !isEdited ? condition : undefined,
    isRepeat: difference.isRepeat === true,
    isOfItems: fellow !== undefined,
    textDigest: call.step.task && difference.comparer.digests.ofText(keyOfValue(call.step.node)),
    reason: call.gap?.message,
  };
}

/**
 * Whether the edited `when` explains a call fully, so that its arguments need not be shown. A loop needs them, since
 * they say which items are concerned.
 */
function isExplainedByWhen(
  { step: { task } }: Call,
  condition: Difference['editedCondition'],
): boolean {
  return condition?.isOnlyEdit === true && task !== undefined && !findLoop(task);
}
