/**
 * Finds a keyword of a task on which Ansible fails, because its template cannot be evaluated:
 *
 *     - command: drain
 *       delegate_to: "{{ groups['balancers'][0] }}"    # fails if there is no such group
 *       when: "'balancers' in groups"
 *
 * From ansible-core 2.19 on, `delegate_to` is evaluated before `when`, so this task fails although it would be skipped.
 * A `TaskJob` is one task on one host, with the engine that evaluates its templates.
 */
import { isRedacted } from '../../../base/secrecy/secrecy.js';
import { textOf } from '../../playbooks/fields.js';
import { isTemplated } from '../../jinja/name-pattern.js';
import { isInclude } from '../../playbooks/tasks.js';
import { findKeyword } from '../../plays/conditions.js';
import type { TemplateScope } from '../../templates/scopes.js';
import { openArguments } from '../../host-files/arguments.js';
import { keepUndefined } from './failing-conditions.js';
import { type Fault, expressionFault } from './model.js';
import type { TaskJob } from '../job.js';
import { isNewCore } from '../../templates/controller.js';

/** The keywords that Ansible evaluates for every call. Others, such as `listen`, it reads later or never. */
const evaluatedKeywords = ['delegate_to', 'become_user', 'environment', 'notify'];

/** Whether Ansible evaluates a template in `delegate_to` before the conditions of this task. */
export function delegatesFirst({ engine, step }: TaskJob): boolean {
  return (
    isNewCore(engine.controller) && isTemplated(textOf(findKeyword(step, 'delegate_to')) ?? '')
  );
}

/** The failure of the first of `keywords` that fails with the variables in `scope`. */
export function findFailingKeyword(
  job: TaskJob,
  scope: TemplateScope,
  keywords: readonly string[] = evaluatedKeywords,
): Fault | undefined {
  const { engine, step } = job;
  if (isInclude(step.task) || step.task.action === 'meta') return undefined;
  const { read, failures } = openArguments(job, scope);
  for (const key of keywords) {
    const node = findKeyword(step, key);
    if (node === undefined) continue;
    // `read` evaluates the keyword, and appends to `failures` if that fails. `excused` has the undefined names and keys
    // that it has met.
    const { excused } = engine.observe(() => read(node, [key]));
    const [message] = failures;
    if (message === undefined) continue;
    const code = isRedacted(node) ? undefined : textOf(node);
    const missingNames = keepUndefined(job, excused);
    return expressionFault(message, step.node, { code, missingNames });
  }
  return undefined;
}
