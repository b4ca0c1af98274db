/**
 * Says whether a variable may come from a task that does not write down the names which it sets. Such a variable is not
 * called undefined. There are three such tasks:
 *
 *     - add_host: "{{ spec }}"
 *     - set_fact:
 *       args: "{{ facts }}"
 *     - include_tasks: each.yml
 *       loop_control: {loop_var: "{{ name }}"}
 *
 * A `Step` is a task at one place in the run of a playbook, and its `time` is its position in that run.
 */
import { oncePerObject } from '../../base/data/memo.js';
import type { Node } from '../../formats/yaml/node.js';
import { stringAt } from '../playbooks/fields.js';
import { isTemplated, mayBe } from '../jinja/name-pattern.js';
import { listLoopVariables, type Task } from '../playbooks/tasks.js';
import { globalNames } from '../templates/scopes.js';
import type { State, Step, TaskStep } from './trace.js';

/** For each run of a playbook, the tasks so far whose arguments are one template, the earliest first. */
const settersOf = oncePerObject((_state: State): Step[] => []);

/** Takes a `set_fact` or `add_host`, and records it if all its arguments come from one template. */
export function noteComputedArguments(step: TaskStep): void {
  const { action, operand } = step.task;
  const written =
    (action === 'add_host' ? operand : undefined) ?? stringAt(step.node, 'args') ?? '';
  if (isTemplated(written)) settersOf(step.run.state).push(step);
}

/** Of a task and the includes around it, those whose loop variable is named by a template. */
const listComputedLoops: (step: Step) => readonly Task[] = oncePerObject(
  ({ parent, task }: Step) => {
    const outer = parent ? listComputedLoops(parent) : [];
    return task && listLoopVariables(task).some(isTemplated) ? [...outer, task] : outer;
  },
);

/**
 * Whether one of these tasks may have set `name` before a step. The names of Ansible and Jinja are taken to be left
 * alone.
 */
export function mayBeComputed(step: Step, name: string): boolean {
  const followsSetter = (settersOf(step.run.state)[0]?.time ?? Infinity) < step.time;
  const mayBeSet =
    followsSetter ||
    listComputedLoops(step).some((task) =>
      listLoopVariables(task).some((item) => mayBe(item, name)),
    );
  return mayBeSet && !name.startsWith('ansible_') && name !== 'omit' && !globalNames.has(name);
}

/** The tasks that may have set a computed name before a step. */
export function listComputingTasks(step: Step): readonly Node[] {
  const earlier = settersOf(step.run.state).filter(({ time }) => time < step.time);
  return [...earlier, ...listComputedLoops(step)].map(({ node }) => node);
}
