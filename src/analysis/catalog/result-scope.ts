/**
 * The conditions that Ansible evaluates with the result of a call, such as `failed_when`, and the variables that they
 * see.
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

/** `locals` has the item of the loop. What the task registers is not known. */
export function openResultScope(
  { engine, step, openScope }: TaskJob,
  locals: ReadonlyMap<string, Raw>,
): TemplateScope {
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
