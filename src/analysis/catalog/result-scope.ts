/**
 * Lists the conditions that Ansible evaluates after a module has run, and gives the variables that they see:
 *
 *     - command: check
 *       register: result
 *       failed_when: result.rc > max_code    # `max_code` is looked up as usual, and `result` is unknown
 */
import { stopAt, type Raw } from '../../formats/jinja/expressions.js';
import { decisive } from '../../formats/jinja/template-files.js';
import { listRegistered, type Task } from '../playbooks/tasks.js';
import type { TaskStep } from '../plays/trace.js';
import { deferred, unknownFor } from '../templates/convert-value.js';
import type { TemplateScope } from '../templates/scopes.js';
import type { TaskJob } from './job.js';
import { resultKeywords } from './keywords.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import { itemsOf } from '../playbooks/fields.js';
import type { Node } from '../../formats/yaml/node.js';

export const unknownResult = unknownFor('result', 'it is the result of the task');

/**
 * The variables of a task on one host, in which the names that it registers are unknown. `locals` has the item of the
 * loop.
 */
export function openResultScope(
  { engine, step, openScope }: TaskJob,
  locals: ReadonlyMap<string, Raw>,
): TemplateScope {
  // The function runs whenever an expression reads the result. It records that the expression depends on the task's own
  // result, so that `diff` can compare it, and ends the evaluation as unknown.
  const result = deferred(() => {
    engine.note(decisive('', 'its own result'));
    return stopAt(unknownResult);
  });
  const registered = listRegistered(step.node).map(({ name }) => [name, result] as const);
  return openScope(new Map([...locals, ...registered]));
}

/**
 * The conditions of a task beside `when`: one list for each of `changed_when`, `failed_when`, `until` and `that` which
 * it has.
 */
export function listChecks({ node, task }: TaskStep): readonly (readonly Node[])[] {
  const lists = [...resultKeywords.map((key) => nodeAt(node, key)), assertionsOf(task)];
  return lists.filter((list) => list !== undefined).map(itemsOf);
}

/** The argument `that`, if the task is an `assert`. */
export function assertionsOf({ action, args }: Task): Node | undefined {
  return action === 'assert' ? nodeAt(args, 'that') : undefined;
}
