/**
 * Describes one `Difference` in words that may be published. A difference has the old and the new *call* of a task
 * on one host, which is one use of a module with its arguments. The result has a status such as "changed" or
 * "fails", and lines such as `state  present → latest`.
 *
 * `describe-pair.ts` compares the calls that both sides make, and `describe-lone.ts` words those of only one side. This
 * file adds the failures, and what an entry says about the task itself.
 */
import type { Call } from '../../../analysis/catalog/model.js';
import type { HidingRules } from '../hiding-rules.js';
import { hasNeverTag } from '../../files/call-parts.js';
import { remarkLine } from '../../model/change-line.js';
import {
  mayChange,
  type CallDescription,
  type Finding,
  type Subject,
} from '../../model/task-changes.js';
import { publishGuards } from '../publish-conditions.js';
import { otherHost } from '../../../analysis/traces/steps.js';
import { describeMove } from './describe-order.js';
import type { Difference } from '../../tasks/differences.js';
import { withRefusal } from './describe-refusal.js';
import { hasUnread } from '../../../analysis/host-files/unread.js';
import { signLines, describeLone } from './describe-lone.js';
import { wordFailure, wordReason } from '../word-reasons.js';
import { isStepEdited, listNotifiedBy, nameOfCall } from './call-facts.js';
import { actionOf } from '../../model/model.js';
import { someNames } from '../../../base/text/some-names.js';
import { comparePair } from './describe-pair.js';

/**
 * `call` is the new call, or else the old one. `isInFiles` says that the review shows the files of the call
 * elsewhere, so they are left out here. Undefined if nothing else is left to say.
 */
export function describeDifference(
  difference: Difference,
  call: Call,
  isInFiles: boolean,
  hiding: HidingRules,
): CallDescription | undefined {
  const { old, new: current } = difference.calls;
  if (difference.move)
    return toDescription(difference, call, {
      status: 'moved',
      lines: [describeMove(difference.move, call)],
    });
  // A *finding* is the status with its lines. The next steps amend it: for a condition that gives no boolean, for a
  // failure, and for a task that needs `-e`.
  const finding =
    old && current
      ? comparePair(difference, { old, new: current }, isInFiles, hiding)
      : describeLone(difference, call, isInFiles, hiding);
  const findingWithFailure = withFailure(
    difference,
    finding && withRefusal(difference, finding, hiding),
  );
  return (
    findingWithFailure &&
    toDescription(difference, call, withSwitches(difference, call, findingWithFailure))
  );
}

/** Gives the finding of a failing call the status "fails". It keeps its lines. */
function withFailure(
  { failure, calls }: Difference,
  finding: Finding | undefined,
): Finding | undefined {
  if (!failure?.isShown) return finding;
  // `withRefusal` has already worded the failure of a condition that gives no boolean.
  if (calls.new?.fault?.kind === 'no boolean' && finding?.status === 'fails') return finding;
  return {
    ...wordFailure(failure),
    lines: finding?.lines ?? [],
    reason: wordReason(failure.reason),
  };
}

/**
 * A task that runs only if a run sets some variable, as with `-e`, only "may change". Such variables are its
 * *switches*.
 */
function withSwitches(difference: Difference, call: Call, finding: Finding): Finding {
  const remark = describeSwitches(difference, call);
  if (remark === undefined) return finding;
  // "may change" does not say whether a call comes or goes. The remark says so for an edited task. For any other,
  // `signLines` puts `+` or `-` before the lines of a call that only one side makes.
  const lines = isStepEdited(difference, call.step)
    ? finding.lines
    : signLines(difference, finding.lines);
  return { ...mayChange, lines: [...lines, remarkLine(remark)] };
}

/** The remark that names the switches of a task, if it has any. */
export function describeSwitches(difference: Difference, { step }: Call): string | undefined {
  const { switches, calls, host } = difference;
  if (switches === undefined) return undefined;
  const editWord = { added: 'new', removed: 'removed', changed: 'edited' }[
    actionOf(calls.old, calls.new)
  ];
  const state = isStepEdited(difference, step) ? `${editWord}; ` : '';
  const names = someNames(switches);
  return hasUnread(step, host)
    ? `${state}${names} may come from a missing role, an unread file or -e`
    : `${state}nothing in the project sets ${names}, but a run can, as with -e`;
}

/** Adds to a finding all that the entry says about the task itself: its name, place, conditions and handlers. */
function toDescription(difference: Difference, call: Call, finding: Finding): CallDescription {
  const { step, span, role, tags, conditions } = call;
  // Two of the conditions that only a run decides are not shown: the tag `never`, which has the field `onlyWith`, and
  // whether the made-up host of a play without hosts (`otherHost`) is in that play.
  const shownConditions = conditions.filter(
    (condition) =>
      condition.kind !== 'never' && (condition.kind !== 'play' || difference.host !== otherHost),
  );
  // A move that is not certain gets a condition, so that the entry does not count as a certain change.
  const mayHaveMoved = finding.status === 'moved' && difference.hasMoved === 'may';
  return {
    ...classifyCall(call),
    name: nameOfCall(call),
    role,
    // If only an item of a loop is removed, the task is still there. `fellow` is the call for another item on the new
    // side, and has the new place of the task.
    span: difference.calls.new ? span : (difference.fellow?.span ?? span),

    ...publishGuards(shownConditions),

    isHandler: step.isHandler,
    isEdited: step.task !== undefined && isStepEdited(difference, step),
    // The tags that make it run: `[never, debug]` gives `debug`, and `[never]` gives `never` itself.
    onlyWith: hasNeverTag(call)
      ? tags.filter((tag) => tag !== 'never' || tags.length === 1)
      : undefined,
    notifies: listNotifiedBy(call),
    ...finding,
    isOfRole: finding.isOfRole === true,
    ...(mayHaveMoved && conditions.length === 0 && { conditions: ['a task that it passes runs'] }),
  };
}

/** A call with a `gap` stands for a role or file that could not be read. */
function classifyCall({ gap, step, module }: Call): Subject {
  if (gap !== undefined) return { kind: gap.isRole ? 'role' : 'unread' };
  return step.task === undefined && module === 'play' ? { kind: 'play' } : { kind: 'task', module };
}
