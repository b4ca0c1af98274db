/**
 * Finds what the installed Ansible refuses to load, such as a file of tasks with the keyword `becom`. A playbook is
 * refused before it starts, and an included file or role when a host gets to the include.
 * A `Step` is one place in the run of a play: a task, or the start of a role or file.
 */
import { oncePerObject } from '../../base/data/memo.js';
import type { Playbook } from '../playbooks/model.js';
import { describeRefusal, judgeRefusals, type JudgedRefusal } from '../playbooks/refusals/judge.js';
import {
  listFileRefusals,
  listRoleRefusals,
  loadPlaybook,
} from '../playbooks/refusals/loaded-refusals.js';
import type { Refusal } from '../playbooks/refusals/model.js';
import { importsTasks, includesTasks } from '../playbooks/tasks.js';
import { findEntryDoubts } from '../plays/conditions.js';
import { placeOf } from '../plays/find-files.js';
import { describeDoubts } from '../plays/open-conditions.js';
import type { Interpreter, Step } from '../plays/trace.js';
import { madeUpCall } from './make-call.js';
import type { Call } from './model.js';
import { toFault } from './faults/model.js';
import { nameStep } from './job.js';
import type { OpenCondition } from '../host-files/model.js';

export function findRefusalsOfPlaybook(
  { project, controller }: Interpreter,
  playbook: Playbook,
): readonly JudgedRefusal[] {
  return judgeRefusals(project, controller?.version, loadPlaybook(project, playbook).refusals);
}

/** Empty unless the step is the start of a file or role that an include loads. */
export function findRefusalsOfInclude(step: Step): readonly JudgedRefusal[] {
  const task = step.parent?.task;
  const isIncluded =
    step.kind === 'role'
      ? step.use?.how === 'include_role'
      : step.kind === 'file' && task !== undefined && includesTasks(task) && !importsTasks(task);
  return isIncluded ? judgeIncluded(step) : [];
}

const judgeIncluded = oncePerObject((step: Step): readonly JudgedRefusal[] => {
  const { run, play, use, path, scope, isHandler } = step;
  const { project, controller, keep } = run.interpreter;
  const checkRole = (): readonly Refusal[] => (use ? listRoleRefusals(project, play, use) : []);
  // The start of a file has a `path`, and the start of a role has only the `use` of that role. `keep` is a cache, so a
  // file is checked once for each search path of roles.
  const refusals =
    path === undefined
      ? checkRole()
      : keep(scope.search, `refusals ${isHandler} ${path}`, () =>
          listFileRefusals(play, {
            place: { ...placeOf(step), file: path },
            search: scope.search,
            form: isHandler ? 'tasks or handlers' : 'tasks',
          }),
        );
  return judgeRefusals(project, controller?.version, refusals);
});

/** Whether a step is inside a file or role that certainly cannot be included. */
export const isInRefused: (step: Step) => boolean = oncePerObject(
  ({ parent }: Step): boolean =>
    parent !== undefined &&
    (isInRefused(parent) || findRefusalsOfInclude(parent).some(({ isCertain }) => isCertain)),
);

/**
 * The failure of an include, as an entry for the list of a host's tasks. Empty if the host cannot get to the include.
 * The failure ends the run, whatever `ignore_errors` and `rescue` say.
 */
export function listRefusedCalls(step: Step, host: string): readonly Call[] {
  const [refusal] = findRefusalsOfInclude(step);
  // The conditions for getting here that only a run decides. Undefined if the host certainly does not get here.
  const doubts = refusal && findEntryDoubts(step, host);
  if (refusal === undefined || doubts === undefined) return [];
  const module = step.kind === 'role' ? 'include_role' : 'include_tasks';

  const conditions: OpenCondition[] = describeDoubts({ step, host }, doubts).map(
    ({ written, when, kind }) => ({ written, kind: when ? 'when' : kind, inputs: [] }),
  );
  if (!refusal.isCertain)
    conditions.push({ written: 'the installed version refuses it', inputs: [] });
  const message = describeRefusal(refusal, step.kind === 'role' ? 'the role' : 'the file');
  const isConditional = conditions.length > 0;
  return [
    madeUpCall(nameStep(step, module), {
      span: refusal.span,
      fault: toFault({ kind: 'refused include', message }, refusal.span, { isConditional }),
      conditions,
    }),
  ];
}
