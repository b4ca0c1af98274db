/**
 * Finds a keyword that cannot be evaluated. From ansible-core 2.19 on, `delegate_to` fails even if the task is skipped:
 *
 *     - command: drain
 *       delegate_to: "{{ groups['balancers'][0] }}"
 *       when: "'balancers' in groups"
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
    // Reading adds to `failures`. `excused` has the undefined names and keys that it has met.
    const { excused } = engine.observe(() => read(node, [key]));
    const [message] = failures;
    if (message === undefined) continue;
    const code = isRedacted(node) ? undefined : textOf(node);
    const missingNames = keepUndefined(job, excused);
    return expressionFault(message, step.node, { code, missingNames });
  }
  return undefined;
}
