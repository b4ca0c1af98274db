/**
 * Words what certainly changes between the two calls of a task beside its arguments, keywords and conditions: its
 * module, the handlers that it notifies, the tag `never`, and a failure that is gone.
 */
import { endsRun } from '../../../analysis/catalog/faults/model.js';
import { gathersOnlyIfAsked } from '../../../analysis/catalog/implicit-calls.js';
import type { Call } from '../../../analysis/catalog/model.js';
import { mapBoth, type Both, keepUnshared } from '../../model/both.js';
import { hasNeverTag, haveSameModule, partsOfCall } from '../../files/call-parts.js';
import type { Difference } from '../../tasks/differences.js';
import { keyWithoutHandler } from '../../tasks/reach/align-stops.js';
import { showCode } from '../../../query/render/show-content.js';
import { listNotifiedBy } from './call-facts.js';
import { nameSome } from '../../../base/text/some-names.js';

export function listOtherChanges(
  { comparer: { handlersOf } }: Difference,
  calls: Both<Call>,
): readonly string[] {
  const { old, new: current } = calls;
  const never = mapBoth(calls, hasNeverTag);
  return [
    !haveSameModule(calls) && `module  ${old.module} → ${current.module}`,
    handlersOf(old) !== handlersOf(current) && `notify  ${describeHandlers(calls, handlersOf)}`,
    isOfGatheringSetting(calls) &&
      'with `gathering = explicit`, a play gathers facts only if it says so',
    never.old !== never.new && `it ${never.new ? 'gains' : 'loses'} the tag never`,
    worksAgain(calls) && 'it no longer fails',
  ].filter((text) => text !== false);
}

/**
 * Whether the call failed before, and no longer does. For a file, or a condition that gave no boolean, other lines
 * say so.
 */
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

/**
 * For calls that reach different handlers. `handlersOf` gives the names of those handlers, one on each line. For a
 * notified name that no handler has, the line is `keyWithoutHandler(name)`.
 */
function describeHandlers(calls: Both<Call>, handlersOf: (call: Call) => string): string {
  const notified = mapBoth(calls, (call) => listNotifiedBy(call).join(', ') || 'nothing');
  if (notified.old !== notified.new) return `${notified.old} → ${notified.new}`;
  // `notify` stays as it is, so a handler is added, renamed or removed.
  const isUnanswered = (name: string): boolean =>
    handlersOf({ ...calls.new, notifies: [name] }) === keyWithoutHandler(name);
  if (calls.new.notifies.some(isUnanswered)) return 'names a handler that is not found';
  const handlers = mapBoth(calls, (call) => {
    const unanswered = ['', ...call.notifies.map(keyWithoutHandler)];
    return handlersOf(call)
      .split('\n')
      .filter((name) => !unanswered.includes(name));
  });
  const { old, new: current } = mapBoth(keepUnshared(handlers), (names) =>
    nameSome(
      names.map((name) => `"${showCode(name, false)}"`),
      4,
    ),
  );
  const phrases = [current && `now reaches ${current}`, old && `no longer reaches ${old}`];
  // A handler may have no name, or a computed one.
  return phrases.filter(Boolean).join(', and ') || 'reaches other handlers';
}
