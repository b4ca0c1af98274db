/**
 * A task whose `when` is false may fail before Ansible skips it: its module does not exist, its `delegate_to` cannot be
 * evaluated, or the false result is no boolean, as an empty list is not.
 */
import { findEntryDoubts, hasFlag } from '../../plays/conditions.js';
import { describeDoubts } from '../../plays/open-conditions.js';
import { listTags } from '../../plays/tags.js';
import type { Step } from '../../plays/trace.js';
import type { TemplateScope } from '../../templates/scopes.js';
import { readItems } from '../../host-files/read-items.js';
import { listSections } from '../keywords.js';
import type { Call } from '../model.js';
import { findRefusedWhen, toRefusalFault } from '../refused-conditions.js';
import { delegatesFirst, findFailingKeyword } from './failing-keywords.js';
import type { TaskJob } from './failing-conditions.js';
import type { Fault } from './model.js';
import { findUnknownModule } from './wrong-words.js';

/**
 * The fields of the call that stands for such a task. `scope` has the item that is skipped, unless the task is skipped
 * for all of them, as `isWholeTask` says.
 */
export function failBeforeSkip(
  job: TaskJob & { readonly host: string },
  scope: TemplateScope,
  isWholeTask: boolean,
): Partial<Call> | undefined {
  const { renderer, step, host } = job;
  const unknownModule = findUnknownModule(step);
  const refusal = findRefusedWhen(renderer, scope, step);
  const mayDelegate = delegatesFirst(job) && !listTags(step).includes('never');
  if (unknownModule === undefined && refusal === undefined && !mayDelegate) return undefined;
  // Without items, Ansible evaluates nothing.
  const passes = readItems(renderer, step, host).passes.filter(({ doubt }) => doubt === undefined);
  if (unknownModule === undefined && passes.length === 0) return undefined;
  const findInDelegate = (): Fault | undefined => {
    const [first] = passes;
    const ofItem =
      isWholeTask && first ? renderer.scopes.open({ step, host }, first.locals) : scope;
    return findFailingKeyword(job, ofItem, ['delegate_to']);
  };
  const early = unknownModule ?? (mayDelegate ? findInDelegate() : undefined);
  if (early === undefined && refusal === undefined) return undefined;
  const around = describeDoubts({ step, host }, findEntryDoubts(step, host) ?? []);
  const conditions = [
    ...around.map((doubt) => ({ ...doubt, inputs: [] })),
    ...(early ? [] : (refusal?.open ?? [])),
  ];
  const fault = early ?? toRefusalFault(step, refusal);
  return {
    isIdle: true,
    conditions,
    refusal: early ? undefined : refusal,
    fault: fault && {
      ...fault,
      isConditional: conditions.length > 0,
      isCaught: mayGoOn(step) && unknownModule === undefined,
    },
  };
}

/** Whether `ignore_errors` or a `rescue` may let the host go on after a task fails before its keywords are evaluated. */
export function mayGoOn(step: Step): boolean {
  return hasFlag(step, 'ignore_errors') || listSections(step).includes('rescued');
}
