/**
 * Finds the condition that ansible-core 2.19 and later refuse, because its result is no boolean. Earlier versions take its truth.
 *
 *     - command: deploy
 *       when: packages    # fails for a list, even an empty one
 */
import type { Node } from '../../formats/yaml/node.js';
import {
  shortName,
  type ExpressionNode,
  type Raw,
  type Value,
} from '../../formats/jinja/expressions.js';
import { itemsAt } from '../playbooks/fields.js';
import { fromWhen } from '../plays/open-conditions.js';
import type { Step } from '../plays/trace.js';
import { isTemplate, openContainer } from '../templates/convert-value.js';
import { parseWhen } from '../templates/decide-condition.js';
import type { TemplateScope } from '../templates/scopes.js';
import type { OpenCondition } from '../host-files/model.js';
import { toFault, type Fault } from './faults/model.js';
import type { RefusedCondition } from './model.js';
import { openResultScope, listChecks } from './result-scope.js';
import type { TaskJob } from './job.js';

/** The conditions of `when` in the order in which Ansible evaluates them, so the inherited ones come first. */
export function listWhens({
  scope,
  node,
}: {
  readonly scope: Step['scope'];
  readonly node: Node | undefined;
}): readonly Node[] {
  return [...scope.conditions.flatMap(({ when = [] }) => when), ...itemsAt(node, 'when')];
}

/** The refused condition in `failed_when`, `changed_when` or `until`, or among those of `assert`. */
export function findRefusedCheck(
  job: TaskJob,
  locals: ReadonlyMap<string, Raw>,
): RefusedCondition | undefined {
  const lists = listChecks(job.step);
  if (lists.length === 0) return undefined;
  const scope = openResultScope(job, locals);
  return lists.flatMap((conditions) => findRefusedCondition(job, scope, conditions) ?? [])[0];
}

/** The first refused one of a list of conditions, by default those of `when`. Ansible stops at the first that is false. */
export function findRefusedCondition(
  { engine, scopes, step }: TaskJob,
  scope: TemplateScope,
  conditions = listWhens(step),
): RefusedCondition | undefined {
  const { controller } = engine;
  if (controller.oldCore || controller.allowsBrokenConditions) return undefined;
  // Without a version, only a comparison has something to say.
  if (!controller.version && !engine.isCompared) return undefined;
  /** The type of a result that is refused, such as `a list`. */
  const typeOf = (condition: Node): string | undefined => {
    const expression = parseWhen(condition);
    if (expression === undefined || givesBoolean(expression.node)) return undefined;
    const { result } = engine.observe(() => engine.capture(scope, expression));
    if (!('value' in result)) return undefined;
    const type = describeType(result.value);
    if (!isTemplate(condition)) return type;
    // The text that `{{ }}` gives is evaluated once more. Outside `when`, it may also give a list of conditions.
    return type !== 'a string' && listWhens(step).includes(condition) ? type : undefined;
  };
  for (const [index, condition] of conditions.entries()) {
    const type = typeOf(condition);
    if (type === undefined) continue;
    // Ansible gets to this condition only if all earlier ones hold. One that only a run decides gives its inputs.
    const open: OpenCondition[] = [];
    for (const earlier of conditions.slice(0, index)) {
      const inputs = scopes.decide(scope, earlier);
      if (inputs === false) return undefined;
      if (inputs !== true) open.push({ ...fromWhen(earlier, step), inputs });
    }
    return {
      written: fromWhen(condition, step).written,
      type,
      isCertain: Boolean(controller.version),
      open,
    };
  }
  return undefined;
}

/** Most conditions show by their form that they need no evaluation. */
function givesBoolean(node: ExpressionNode): boolean {
  if (node.type === 'logic') return givesBoolean(node.left) && givesBoolean(node.right);
  if (node.type === 'filter') return shortName(node.name) === 'bool';
  if (node.type === 'unary') return node.operator === 'not';
  return node.type === 'compare' || node.type === 'test';
}

/** Undefined for a boolean, and for a value that is not known. */
function describeType(value: Value): string | undefined {
  if (value === null) return 'null';
  if (typeof value === 'string') return 'a string';
  if (typeof value === 'bigint' || typeof value === 'number') return 'a number';
  const container = openContainer(value);
  return container && `a ${container.kind}`;
}

/** Only a version that is known to refuse the condition fails. */
export function toRefusalFault(
  { node }: Step,
  refusal: RefusedCondition | undefined,
): Fault | undefined {
  return refusal?.isCertain
    ? toFault({ kind: 'no boolean', type: refusal.type }, node, { code: refusal.written })
    : undefined;
}
