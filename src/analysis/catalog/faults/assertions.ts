/** The conditions of an `assert` that are known to be false. */
import { nodeAt } from '../../../formats/yaml/look-up.js';
import { itemsOf } from '../../playbooks/fields.js';
import { fromWhen } from '../../plays/open-conditions.js';
import type { TemplateScope } from '../../templates/scopes.js';
import type { TaskJob } from './failing-conditions.js';

/** As they are written. */
export function listFalseAssertions(
  { renderer, step }: TaskJob,
  scope: TemplateScope,
): readonly string[] {
  const conditions = step.task.action === 'assert' ? itemsOf(nodeAt(step.task.args, 'that')) : [];
  return conditions
    .filter((condition) => renderer.scopes.decide(scope, condition) === false)
    .map((condition) => fromWhen(condition, step).written);
}
