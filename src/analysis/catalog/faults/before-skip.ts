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
import { toRefusalFault, findRefusedCondition } from '../refused-conditions.js';
import { delegatesFirst, findFailingKeyword } from './failing-keywords.js';
import type { Fault } from './model.js';
import { findUnknownModule } from './wrong-words.js';
import type { TaskJob } from '../job.js';
import type { OpenCondition } from '../../host-files/model.js';

/**
 * If such a task fails, this gives the fields of the call that stands for the failure. `scope` has the item that is
 * skipped, unless `isWholeTask` says that all items are.
 */
export function failBeforeSkip(
  job: TaskJob,
  scope: TemplateScope,
  isWholeTask: boolean,
): Partial<Call> | undefined {
  const { step, host } = job;
  const unknownModule = findUnknownModule(step);
  const refusal = findRefusedCondition(job, scope);
  const mayDelegate = delegatesFirst(job) && !listTags(step).includes('never');
  if (unknownModule === undefined && refusal === undefined && !mayDelegate) return undefined;
  const firstPass = readItems(job, step, host).passes.find(({ doubt }) => doubt === undefined);
  let early = unknownModule;
  if (early === undefined) {
    // Without items, Ansible evaluates nothing.
    if (firstPass === undefined) return undefined;
    if (mayDelegate)
      early = findFailingKeyword(job, isWholeTask ? job.openScope(firstPass.locals) : scope, [
        'delegate_to',
      ]);
  }
  if (early === undefined && refusal === undefined) return undefined;
  const ofIncludes = describeDoubts(job, findEntryDoubts(step, host) ?? []).map((doubt) => ({
    ...doubt,
    inputs: [],
  }));
  const conditions = [...ofIncludes, ...(early ? [] : (refusal?.open ?? []))];
  const fault = placeFault(early ?? toRefusalFault(step, refusal), step, conditions);
  return {
    isIdle: true,
    conditions,
    refusal: early ? undefined : refusal,
    // Nothing catches an unknown module, since Ansible refuses it when it loads the task.
    fault: fault && unknownModule ? { ...fault, isCaught: false } : fault,
  };
}

/**
 * Completes a fault that comes before the keywords of a step are evaluated: whether every run gets to it, and whether
 * `ignore_errors` or a `rescue` may let the host go on.
 */
export function placeFault(
  fault: Fault | undefined,
  step: Step,
  conditions: readonly OpenCondition[],
): Fault | undefined {
  const isCaught = hasFlag(step, 'ignore_errors') || listSections(step).includes('rescued');
  return fault && { ...fault, isConditional: conditions.length > 0, isCaught };
}
