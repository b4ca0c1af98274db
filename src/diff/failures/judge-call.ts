/**
 * Decides whether a change is to blame for a task that fails on the new side, whether the review shows the failure, and
 * whether it stops `diff --fail-on` (the *gate*). If the change deletes `port`, a task that reads `{{ port }}` is a new
 * failure. If the task lacked `port` before too, it is not.
 *
 * A *call* is the task on one host, and its *fault* is what goes wrong. A fault `isConditional` if only a run decides
 * whether the task is reached, and `isCaught` if `ignore_errors`, a `rescue` or `failed_when` may let the host go on.
 */
import { missesFact } from '../../analysis/catalog/compared-calls.js';
import { endsRun } from '../../analysis/catalog/faults/model.js';
import type { OpenCondition } from '../../analysis/host-files/model.js';
import { asksFor } from '../../analysis/names/expectations.js';
import { isGuest } from '../../analysis/traces/steps.js';
import type { JudgedRefusal } from '../../analysis/playbooks/refusals/judge.js';
import { once, oncePerObject } from '../../base/data/memo.js';
import type { Both } from '../model/both.js';
import type { SideKey } from '../model/model.js';
import type { PlaySide } from '../plays/play-side.js';
import { toNameScope } from '../plays/side-users.js';
import { mayChange, type Outcome, type MissingName } from '../model/task-changes.js';
import type { Failure, FaultyCall } from '../tasks/differences.js';

import { findLostName } from './lost-names.js';
import { failedBefore } from './old-failures.js';

/**
 * Undefined if the fault is of no interest. `findsWarnings` is true for `--fail-on warning`, and only then does it
 * matter whether a conditional fault is new. The result has three separate verdicts:
 * - `isNewFailure`: the failure stops the gate.
 * - `isNewIfReached`: it is new but conditional, and so stops only `--fail-on warning`.
 * - `isShown`: the review lists the task with the status `fails`.
 */
export function judgeCall(
  sides: Both<PlaySide>,
  faulty: FaultyCall,
  findsWarnings: boolean,
): Failure | undefined {
  const { call, fault, old, host } = faulty;
  // A guest is a made-up host for a group that no play names. Perhaps no real host has its combination of groups.
  const isOnRealHost = !isGuest(call.step, host);
  // A variable that the change has taken away from the call always makes a new failure.
  const lost = fault.isCaught ? undefined : findLostDefinition(sides, faulty);
  if (lost !== undefined)
    return {
      reason: isNewlyCertain(faulty)
        ? { kind: 'fault', fault }
        : { kind: 'lost-name', name: lost.name },
      missingName: lost,
      isNewFailure: true,
      isNewIfReached: false,
      isShown: isOnRealHost || isNewlyCertain(faulty),
    };
  if (!mayStopGate(faulty)) return undefined;
  const missingNames = listMissingNames(sides.new, faulty);
  // A name `isExpected` if the play asks the user for it, so that its absence is no mistake.
  const unexpectedNames = missingNames.filter(({ isExpected }) => !isExpected);
  // The review names one missing variable, preferably an unexpected one that the old call did not lack. So
  // `missingName` is an expected one only if all are.
  const missingName =
    unexpectedNames.find(({ name }) => old?.fault?.missingNames.includes(name) !== true) ??
    unexpectedNames[0] ??
    missingNames[0];
  const isOld = once(() => failedBefore(sides, faulty, unexpectedNames));
  // A fault is held against the change unless the play catches it, the play asks for the missing name, or the old side
  // failed too. `isOld` may take work, so it is asked last, and for a conditional fault only with `findsWarnings`.
  const isNew =
    !fault.isCaught &&
    (findsWarnings || !fault.isConditional) &&
    missingName?.isExpected !== true &&
    !isOld();
  const isNewFailure = isNew && !fault.isConditional;
  return {
    reason: { kind: 'fault', fault },
    missingName,
    isNewFailure,
    isOld,
    isNewIfReached: isNew && fault.isConditional && isOnRealHost,
    // A certain new fault is shown for any host. One that only stops the gate is not shown for a guest.
    isShown: (isNewlyCertain(faulty) && !isOld()) || (isNewFailure && isOnRealHost),
  };
}

/**
 * The status of a file that Ansible refuses to load only on this side. A new refusal stops the gate, unless there are
 * `conditions` on the way to the file that only a run decides.
 */
export function judgeRefusal(
  { isCertain }: JudgedRefusal,
  side: SideKey,
  conditions: readonly OpenCondition[],
): Outcome {
  if (!isCertain) return mayChange;
  if (side === 'old') return { status: 'works again' };
  return { status: 'fails', isNewFailure: conditions.length === 0 };
}

/** Whether a fault can stop the gate. Some kinds count only if the old call shows that they worked before. */
function mayStopGate({ fault, old }: FaultyCall): boolean {
  // A newly written `assert` that is false may just wait for a value that the run supplies. So it counts only if one of
  // its false conditions held on the old side, and no condition was false there.
  if (fault.kind === 'false assertion') {
    const checks = old?.checks?.get('that') ?? [];
    const heldBefore = new Set(checks.flatMap(({ written, holds }) => (holds ? written : [])));
    return (
      checks.every(({ holds }) => holds !== false) &&
      fault.assertions.some((code) => heldBefore.has(code))
    );
  }
  // A new task of a role may notify a handler that only other plays have, so it counts only if the old task notified
  // something too.
  if (fault.kind === 'missing handler') return old !== undefined && old.notifies.length > 0;
  if (fault.kind !== 'missing source') return fault.isCertain;
  // A source that Git ignores may exist where Ansible runs, so it counts only if the old side had it in Git.
  if (fault.ignoredName !== undefined)
    return old?.files[0]?.source?.endsWith(`/${fault.ignoredName}`) === true;
  // A build may create the source of a new `copy`, whose fault is therefore not certain. If the old call wrote a file,
  // the fault counts only if its source could be read then.
  const oldContent = old?.files[0]?.content.kind;
  return oldContent === undefined
    ? fault.isCertain
    : oldContent !== 'missing' && oldContent !== 'not rendered';
}

/**
 * Whether the task certainly fails, and did not certainly fail before. The review then shows the failure even if the
 * gate passes. A conditional fault counts only in two cases, which fail wherever they are reached: a condition that
 * gives no boolean, and a fact that is read as a variable.
 */
function isNewlyCertain({ call, fault, old }: FaultyCall): boolean {
  if (!fault.isCertain || fault.isCaught || old?.fault?.isCertain === true) return false;
  if (fault.kind === 'no boolean') return true;
  if (fault.kind === 'false assertion') return false;
  // `endsRun` holds for a certain fault that nothing catches, and that is not conditional.
  return endsRun(fault) || lacksFact(call);
}

/** Finds a name that the call needs, and that the old side defined for it. That stops the gate under any `when`. */
function findLostDefinition(
  sides: Both<PlaySide>,
  { call, fault, old, host, findOldStep }: FaultyCall,
): Failure['missingName'] {
  const lackedBefore = new Set(old?.fault?.neededNames);
  const names = fault.neededNames.filter((name) => !lackedBefore.has(name));
  const oldStep = names.length === 0 ? undefined : findOldStep();
  if (oldStep === undefined) return undefined;
  const reader = { steps: { old: oldStep, new: call.step }, host };
  return names.flatMap((name) => findLostName(sides, reader, name) ?? [])[0];
}

/** A name is expected if the play asks for it, as with `mandatory` or an assertion. */
function listMissingNames(
  side: PlaySide,
  { call, fault }: FaultyCall,
): readonly MissingName<never>[] {
  if (fault.missingNames.length === 0 || lacksFact(call)) return [];
  return fault.missingNames.map((name) => ({
    name,
    isExpected: asksFor(toNameScope(side), call.step.run, name),
  }));
}

/** With `inject_facts_as_vars` off, `ansible_os_family` is undefined, but no definition of it is missing. */
const lacksFact = oncePerObject(missesFact);
