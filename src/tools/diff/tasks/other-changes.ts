/** What certainly changes between two calls beside their arguments, keywords and conditions. */
import { endsRun } from '../../../ansible/analysis/catalog/faults/model.js';
import { gathersOnlyIfAsked } from '../../../ansible/analysis/catalog/implicit-calls.js';
import type { Call } from '../../../ansible/analysis/catalog/model.js';
import { listNotified } from '../../../ansible/analysis/catalog/stops.js';
import { textOfArgument } from '../../../ansible/analysis/host-files/arguments.js';
import { isVaultText } from '../../../base/secrecy/vault-text.js';
import { listInputs } from '../../../inventory/expr/template-files.js';
import { mapBoth, type Both } from '../both.js';
import { listSome } from '../change-line.js';
import { hasNeverTag, haveSameModule, partsOfCall } from '../call-parts.js';
import type { Difference } from './differences.js';
import { keyWithoutHandler } from './align-stops.js';

export function listOtherChanges(
  { comparer: { handlersOf } }: Difference,
  calls: Both<Call>,
): readonly string[] {
  const { old, new: current } = calls;
  const notified = mapBoth(
    calls,
    (call) => (call.step.task ? listNotified(call.step) : call.notifies).join(', ') || 'nothing',
  );
  const never = mapBoth(calls, hasNeverTag);
  const files = mapBoth(
    calls,
    ({ inputs }) =>
      new Map(
        listInputs(inputs).flatMap(({ kind, name, text }) =>
          kind === 'file' && !isVaultText(text) ? [[name, text] as const] : [],
        ),
      ),
  );
  const edited = [...files.new].flatMap(([name, text]) =>
    files.old.has(name) && files.old.get(name) !== text ? name : [],
  );
  return [
    ...(haveSameModule(calls) ? [] : [`module  ${old.module} → ${current.module}`]),
    ...(handlersOf(old) === handlersOf(current)
      ? []
      : [
          `notify  ${notified.old === notified.new ? describeReached(current, handlersOf) : `${notified.old} → ${notified.new}`}`,
        ]),
    ...(isOfGatheringSetting(calls)
      ? ['with `gathering = explicit`, a play gathers facts only if it says so']
      : []),
    ...(never.old === never.new ? [] : [`it ${never.new ? 'gains' : 'loses'} the tag never`]),
    ...(edited.length === 0 ||
    !(current.module === 'script' || textOfArgument(current.args.get('src')))
      ? []
      : [`${listSome(edited)} changed`]),
    ...(worksAgain(calls) ? ['it no longer fails'] : []),
  ];
}

/** The entry of a file says so itself, and `refusals.ts` for a condition that gave no boolean. */
function worksAgain({ old, new: current }: Both<Call>): boolean {
  return (
    endsRun(old.fault) &&
    old.refusal === undefined &&
    current.fault?.isCertain !== true &&
    current.files.length === 0
  );
}

/** Whether only one side of a play gathers facts, because the other leaves that to the setting. */
function isOfGatheringSetting(calls: Both<Call>): boolean {
  const { old, new: current } = mapBoth(calls, (call) =>
    partsOfCall(call).args.has('gather_facts'),
  );
  const { module, args, step } = old ? calls.old : calls.new;
  return (
    module === 'play' && old !== current && !args.has('gather_facts') && gathersOnlyIfAsked(step)
  );
}

/** For a call whose `notify` stays as it is, while a handler is added, renamed or removed. */
function describeReached(call: Call, handlersOf: (call: Call) => string): string {
  const isUnanswered = (name: string): boolean =>
    handlersOf({ ...call, notifies: [name] }) === keyWithoutHandler(name);
  return call.notifies.some(isUnanswered)
    ? 'names a handler that is not found'
    : 'reaches other handlers';
}
