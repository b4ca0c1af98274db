/**
 * Finds the fault of a task that fails although its `when` is false, because Ansible meets the problem before it skips
 * the task. There are three cases: its module does not exist, its `delegate_to` cannot be evaluated, or the false
 * result is no boolean, such as an empty list. The last two fail only from ansible-core 2.19 on.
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
  // Set if a `when` gives no boolean.
  const refusal = findRefusedCondition(job, scope);
  const evaluatesDelegate = delegatesFirst(job) && !listTags(step).includes('never');
  if (unknownModule === undefined && refusal === undefined && !evaluatesDelegate) return undefined;
  // The first item that the loop certainly has. A task without a loop has one such pass.
  const firstPass = readItems(job, step, host).passes.find(({ doubt }) => doubt === undefined);
  // Without items, Ansible loads the module but evaluates nothing.
  if (unknownModule === undefined && firstPass === undefined) return undefined;
  const findInDelegate = (): Fault | undefined => {
    const ofItem = isWholeTask ? job.openScope(firstPass?.locals) : scope;
    return findFailingKeyword(job, ofItem, ['delegate_to']);
  };
  const faultBeforeWhen = unknownModule ?? (evaluatesDelegate ? findInDelegate() : undefined);
  if (faultBeforeWhen === undefined && refusal === undefined) return undefined;
  // The conditions that only a run decides on the way to the failure.
  const ofIncludes = describeDoubts(job, findEntryDoubts(step, host) ?? []).map((doubt) => ({
    ...doubt,
    inputs: [],
  }));
  const conditions = [...ofIncludes, ...(faultBeforeWhen ? [] : (refusal?.open ?? []))];
  const fault = placeFault(faultBeforeWhen ?? toRefusalFault(step, refusal), step, conditions);
  return {
    isIdle: true,
    conditions,
    refusal: faultBeforeWhen ? undefined : refusal,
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
