/**
 * Finds the condition that ansible-core 2.19 and later refuse, because its result is no boolean. Earlier versions take its truth.
 *
 *     - command: deploy
 *       when: packages    # fails for a list, even an empty one
 */
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Node } from '../../formats/yaml/node.js';
import {
  shortName,
  type ExpressionNode,
  type Raw,
  type Value,
} from '../../formats/jinja/expressions.js';
import { itemsOf } from '../playbooks/fields.js';
import { fromWhen } from '../plays/open-conditions.js';
import type { Step, Viewpoint } from '../plays/trace.js';
import { isTemplate, openContainer } from '../templates/convert-value.js';
import { parseWhen } from '../templates/decide-condition.js';
import type { TemplateScope } from '../templates/scopes.js';
import type { Renderer } from '../host-files/renderer.js';
import type { OpenCondition } from '../host-files/model.js';
import { toFault, type Fault } from './faults/model.js';
import { resultKeywords } from './keywords.js';
import type { RefusedCondition } from './model.js';
import { openResultScope } from './result-scope.js';

/** The conditions of `when` in the order in which Ansible evaluates them, so the inherited ones come first. */
export function listWhens({ scope, node }: Step): readonly Node[] {
  return [...scope.conditions.flatMap(({ when = [] }) => when), ...itemsOf(nodeAt(node, 'when'))];
}

export function findRefusedWhen(
  renderer: Renderer,
  scope: TemplateScope,
  step: Step,
): RefusedCondition | undefined {
  return findRefusedCondition(renderer, scope, step, listWhens(step));
}

/** In `failed_when`, `changed_when` or `until`, or in the conditions of `assert`. */
export function findRefusedCheck(
  renderer: Renderer,
  viewpoint: Viewpoint,
  locals: ReadonlyMap<string, Raw>,
): RefusedCondition | undefined {
  const { step } = viewpoint;
  const lists = [
    ...resultKeywords.map((key) => nodeAt(step.node, key)),
    step.task?.action === 'assert' ? nodeAt(step.task.args, 'that') : undefined,
  ].filter((list) => list !== undefined);
  if (lists.length === 0) return undefined;
  const scope = openResultScope(renderer, viewpoint, locals);
  return lists.flatMap(
    (list) => findRefusedCondition(renderer, scope, step, itemsOf(list)) ?? [],
  )[0];
}

/** Ansible evaluates a list of conditions up to the first that is false. */
function findRefusedCondition(
  { engine, scopes }: Renderer,
  scope: TemplateScope,
  step: Step,
  conditions: readonly Node[],
): RefusedCondition | undefined {
  const { controller } = engine;
  if (controller.oldCore || controller.allowsBrokenConditions) return undefined;
  // Without a version, only a comparison has something to say.
  if (!controller.version && !engine.isCompared) return undefined;
  const typeOf = (condition: Node): string | undefined => {
    const expression = parseWhen(condition);
    if (expression === undefined || givesBoolean(expression.node)) return undefined;
    const { result } = engine.observe(() => engine.capture(scope, expression));
    if (!('value' in result)) return undefined;
    // The text that `{{ }}` gives is evaluated once more, and `assert` takes a list from it.
    const type = describeType(result.value);
    return isTemplate(condition) && (type === 'a string' || !listWhens(step).includes(condition))
      ? undefined
      : type;
  };
  for (const [index, condition] of conditions.entries()) {
    const type = typeOf(condition);
    if (type === undefined) continue;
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
  const container = typeof value === 'object' ? openContainer(value) : undefined;
  return container && `a ${container.kind}`;
}

/** Only a version that is known to refuse the condition fails. */
export function toRefusalFault(
  step: Step,
  refusal: RefusedCondition | undefined,
): Fault | undefined {
  return refusal?.isCertain
    ? toFault({ kind: 'no boolean', type: refusal.type }, step.node, { code: refusal.written })
    : undefined;
}
