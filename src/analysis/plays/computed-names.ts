/**
 * The tasks that set variables without writing down any name: `loop_var: "{{ name }}"`, `add_host: "{{ spec }}"` and
 * `set_fact` with `args: "{{ facts }}"`. A name that nothing else sets may come from them, so it is not called undefined.
 */
import { oncePerObject } from '../../base/data/memo.js';
import type { Node } from '../../formats/yaml/node.js';
import { stringAt } from '../playbooks/fields.js';
import { isTemplated, mayBe } from '../jinja/name-pattern.js';
import { listLoopVariables, type Task } from '../playbooks/tasks.js';
import { globalNames } from '../templates/scopes.js';
import type { State, Step, TaskStep } from './trace.js';

/** For each playbook, the tasks whose arguments are one template. */
const setters = oncePerObject((_state: State): Step[] => []);

/** Takes a `set_fact` or `add_host`, and records it if all its arguments come from one template. */
export function noteComputedArguments(step: TaskStep): void {
  const { action, operand } = step.task;
  const written =
    (action === 'add_host' ? operand : undefined) ?? stringAt(step.node, 'args') ?? '';
  if (isTemplated(written)) setters(step.run.state).push(step);
}

/** Of a task and the includes around it, those whose item has a computed name. */
const listComputedLoops: (step: Step) => readonly Task[] = oncePerObject(
  ({ parent, task }: Step) => {
    const outer = parent ? listComputedLoops(parent) : [];
    return task && listLoopVariables(task).some(isTemplated) ? [...outer, task] : outer;
  },
);

/**
 * Whether a task with computed names may have set this one before a step. Ansible's own names are taken to be left alone.
 */
export function mayBeComputed(step: Step, name: string): boolean {
  const fits =
    (setters(step.run.state)[0]?.time ?? Infinity) < step.time ||
    listComputedLoops(step).some((task) =>
      listLoopVariables(task).some((item) => mayBe(item, name)),
    );
  return fits && !name.startsWith('ansible_') && name !== 'omit' && !globalNames.has(name);
}

/** The tasks that may have set a computed name before a step. */
export function listComputingTasks(step: Step): readonly Node[] {
  const earlier = setters(step.run.state).filter(({ time }) => time < step.time);
  return [...earlier, ...listComputedLoops(step)].map(({ node }) => node);
}
