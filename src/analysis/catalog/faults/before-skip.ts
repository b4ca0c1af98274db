/**
 * Finds out whether a task fails although its `when` is false, because Ansible meets a problem before it skips the
 * task:
 *
 *     - {coppy: {src: a, dest: b}, when: false}                     # the module does not exist
 *     - {ping: {}, delegate_to: "{{ undefined }}", when: false}     # `delegate_to` cannot be evaluated
 *     - {ping: {}, when: users}                                     # with `users: []`, the result is no boolean
 *
 * The last two fail only from ansible-core 2.19 on. A `Fault` describes such a failure.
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
 * `job` is a skipped task on one host. If it fails anyway, this gives the fields of a call that only stands for the
 * failure. `scope` has the variables with the item that is skipped, unless `isWholeTask` says that all items are.
 */
export function failBeforeSkip(
  job: TaskJob,
  scope: TemplateScope,
  isWholeTask: boolean,
): Partial<Call> | undefined {
  const { step, host } = job;
  const unknownModule = findUnknownModule(step);
  const nonBoolean = findRefusedCondition(job, scope);
  // A task with the tag `never` is left out before `delegate_to` is evaluated.
  const evaluatesDelegate = delegatesFirst(job) && !listTags(step).includes('never');
  if (unknownModule === undefined && nonBoolean === undefined && !evaluatesDelegate)
    return undefined;
  // The first iteration that certainly happens. A task without a loop has one.
  const firstIteration = readItems(job, step, host).passes.find(({ doubt }) => doubt === undefined);
  // Without items, Ansible loads the module but evaluates nothing.
  if (unknownModule === undefined && firstIteration === undefined) return undefined;
  const findInDelegate = (): Fault | undefined => {
    const itemScope = isWholeTask ? job.openScope(firstIteration?.locals) : scope;
    return findFailingKeyword(job, itemScope, ['delegate_to']);
  };
  const faultBeforeWhen = unknownModule ?? (evaluatesDelegate ? findInDelegate() : undefined);
  if (faultBeforeWhen === undefined && nonBoolean === undefined) return undefined;
  // Only a run decides whether the host enters the play and the includes around the task, under these conditions.
  const conditionsAround = describeDoubts(job, findEntryDoubts(step, host) ?? []).map((doubt) => ({
    ...doubt,
    inputs: [],
  }));
  // Ansible gets to a `when` that gives no boolean only if the earlier ones hold. `open` has the undecided ones.
  const conditions = [...conditionsAround, ...(faultBeforeWhen ? [] : (nonBoolean?.open ?? []))];
  const fault = placeFault(faultBeforeWhen ?? toRefusalFault(step, nonBoolean), step, conditions);
  return {
    // The module is not run, so the call has no arguments.
    isIdle: true,
    conditions,
    refusal: faultBeforeWhen ? undefined : nonBoolean,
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
