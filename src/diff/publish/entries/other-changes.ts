/**
 * Words the changes of a task that are not in its arguments, keywords or conditions: its module, the handlers that it
 * notifies, the tag `never`, and a failure that is gone. Examples are `module  apt → package` and
 * `it gains the tag never`. A *call* is one use of a module on one host, and the start of a play is a call of the
 * module `play`.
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
 * Whether the old call ended every run, and the new one is not known to fail. Left out are a call that writes a file,
 * and one whose condition gave no boolean (`refusal`), because other lines say that these work again.
 */
function worksAgain({ old, new: current }: Both<Call>): boolean {
  return (
    endsRun(old.fault) &&
    old.refusal === undefined &&
    current.fault?.isCertain !== true &&
    current.files.length === 0
  );
}

/**
 * Whether a play starts or stops gathering facts because one side has no `gather_facts`, and so follows the setting
 * `gathering = explicit`.
 */
function isOfGatheringSetting(calls: Both<Call>): boolean {
  // `partsOfCall` has `gather_facts` only if facts may not be gathered, whether the play or the setting says so. The
  // `args` of a call have it only if the play writes it, so they tell which of the two makes a side skip the facts.
  const skipsFacts = mapBoth(calls, (call) => partsOfCall(call).args.has('gather_facts'));
  const { module, args, step } = skipsFacts.old ? calls.old : calls.new;
  return (
    module === 'play' &&
    skipsFacts.old !== skipsFacts.new &&
    !args.has('gather_facts') &&
    gathersOnlyIfAsked(step)
  );
}

/**
 * Says how the handlers of two calls differ, as in `now reaches "restart web"`. `handlersOf` gives the names of the
 * handlers that a call reaches, one on each line. For a notified name that no handler has, the line is
 * `keyWithoutHandler(name)`.
 */
function describeHandlers(calls: Both<Call>, handlersOf: (call: Call) => string): string {
  const notified = mapBoth(calls, (call) => listNotifiedBy(call).join(', ') || 'nothing');
  if (notified.old !== notified.new) return `${notified.old} → ${notified.new}`;
  // `notify` stays as it is, so a handler is added, renamed or removed.
  const hasNoHandler = (name: string): boolean =>
    handlersOf({ ...calls.new, notifies: [name] }) === keyWithoutHandler(name);
  if (calls.new.notifies.some(hasNoHandler)) return 'names a handler that is not found';
  const handlers = mapBoth(calls, (call) => {
    const linesWithoutHandler = ['', ...call.notifies.map(keyWithoutHandler)];
    return handlersOf(call)
      .split('\n')
      .filter((name) => !linesWithoutHandler.includes(name));
  });
  const { old: lost, new: gained } = mapBoth(keepUnshared(handlers), (names) =>
    nameSome(
      names.map((name) => `"${showCode(name, false)}"`),
      4,
    ),
  );
  const phrases = [gained && `now reaches ${gained}`, lost && `no longer reaches ${lost}`];
  // A handler may have no name, or a computed one.
  return phrases.filter(Boolean).join(', and ') || 'reaches other handlers';
}
