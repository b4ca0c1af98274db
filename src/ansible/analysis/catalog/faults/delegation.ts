/**
 * Finds a `delegate_to` that cannot be evaluated. From ansible-core 2.19 on, that fails even if the task is skipped:
 *
 *     - command: drain
 *       delegate_to: "{{ groups['balancers'][0] }}"
 *       when: "'balancers' in groups"
 */
import { textOf } from '../../../playbooks/fields.js';
import { isTemplated } from '../../../playbooks/name-pattern.js';
import { isInclude } from '../../../playbooks/tasks.js';
import { findKeyword } from '../../../plays/conditions.js';
import type { TaskStep } from '../../../plays/trace.js';
import type { TemplateScope } from '../../../templates/scopes.js';
import { openArguments } from '../../host-files/arguments.js';
import { keepUndefined, type TaskJob } from './failing-conditions.js';
import { toFault, type Fault } from './model.js';

/** Whether Ansible evaluates a template in `delegate_to` before the conditions of this task. */
export function delegatesFirst({ renderer, step }: TaskJob): boolean {
  const { oldCore, version } = renderer.engine.controller;
  return Boolean(version) && oldCore === undefined && findTemplate(step) !== undefined;
}

export function findFailingDelegate(job: TaskJob, scope: TemplateScope): Fault | undefined {
  const { renderer, step } = job;
  const node = findTemplate(step);
  if (node === undefined) return undefined;
  const { read, failures } = openArguments(renderer, scope);
  const { excused } = renderer.engine.observe(() => read(node, ['delegate_to']));
  const [message] = failures;
  if (message === undefined) return undefined;
  const more = { code: textOf(node), missingNames: keepUndefined(job, [...excused]) };
  return toFault({ kind: 'expression', message }, step.node, more);
}

function findTemplate(step: TaskStep): ReturnType<typeof findKeyword> {
  const node = isInclude(step.task) ? undefined : findKeyword(step, 'delegate_to');
  return isTemplated(textOf(node) ?? '') ? node : undefined;
}
