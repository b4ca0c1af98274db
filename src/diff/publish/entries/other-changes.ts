/** What certainly changes between two calls beside their arguments, keywords and conditions. */
import { endsRun } from '../../../analysis/catalog/faults/model.js';
import { gathersOnlyIfAsked } from '../../../analysis/catalog/implicit-calls.js';
import type { Call } from '../../../analysis/catalog/model.js';
import { listNotified } from '../../../analysis/catalog/stops.js';
import { otherOf, mapBoth, type Both } from '../../model/both.js';
import { listSome } from '../../model/change-line.js';
import { hasNeverTag, haveSameModule, partsOfCall } from '../../files/call-parts.js';
import type { Difference } from '../../tasks/differences.js';
import { keyWithoutHandler } from '../../tasks/reach/align-stops.js';
import { showCode } from '../../../query/render/show-content.js';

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
  return [
    ...(haveSameModule(calls) ? [] : [`module  ${old.module} → ${current.module}`]),
    ...(handlersOf(old) === handlersOf(current)
      ? []
      : [
          `notify  ${notified.old === notified.new ? describeReached(calls, handlersOf) : `${notified.old} → ${notified.new}`}`,
        ]),
    ...(isOfGatheringSetting(calls)
      ? ['with `gathering = explicit`, a play gathers facts only if it says so']
      : []),
    ...(never.old === never.new ? [] : [`it ${never.new ? 'gains' : 'loses'} the tag never`]),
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
function describeReached(calls: Both<Call>, handlersOf: (call: Call) => string): string {
  const isUnanswered = (name: string): boolean =>
    handlersOf({ ...calls.new, notifies: [name] }) === keyWithoutHandler(name);
  if (calls.new.notifies.some(isUnanswered)) return 'names a handler that is not found';
  const handlers = mapBoth(calls, (call) => {
    const unanswered = ['', ...call.notifies.map(keyWithoutHandler)];
    return handlersOf(call)
      .split('\n')
      .filter((name) => !unanswered.includes(name));
  });
  const phrases = mapBoth({ old: 'no longer reaches', new: 'now reaches' }, (verb, key) => {
    const lone = handlers[key].filter((name) => !handlers[otherOf(key)].includes(name));
    return lone.length === 0
      ? []
      : [
          `${verb} ${listSome(
            lone.map((name) => `"${showCode(name, false)}"`),
            4,
          )}`,
        ];
  });
  // A handler may have no name, or a computed one.
  return [...phrases.new, ...phrases.old].join(', and ') || 'reaches other handlers';
}
