/**
 * Finds the condition that ansible-core 2.19 and later refuse, because its result is no boolean. Earlier versions
 * convert such a result to true or false.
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

/**
 * The first refused condition of a list, by default that of `when`. Undefined if an earlier condition is false, since
 * Ansible stops there.
 */
export function findRefusedCondition(
  { engine, scopes, step }: TaskJob,
  scope: TemplateScope,
  conditions = listWhens(step),
): RefusedCondition | undefined {
  const { controller } = engine;
  if (controller.oldCore || controller.allowsBrokenConditions) return undefined;
  // If the installed version is not known, a refusal is no certain failure. Only `diff` (`isCompared`) then needs it.
  if (!controller.version && !engine.isCompared) return undefined;
  /** The type of a result that is refused, such as `a list`. */
  const typeOf = (condition: Node): string | undefined => {
    const expression = parseWhen(condition);
    if (expression === undefined || givesBoolean(expression.node)) return undefined;
    const { result } = engine.observe(() => engine.capture(scope, expression));
    if (!('value' in result)) return undefined;
    const type = describeType(result.value);
    if (!isTemplate(condition)) return type;
    // The condition is a template, as in `when: "{{ check }}"`. If that gives a string, Ansible evaluates the string as
    // the condition. Outside `when`, a template may also give a list of conditions, so no result is refused there.
    return type !== 'a string' && listWhens(step).includes(condition) ? type : undefined;
  };
  for (const [index, condition] of conditions.entries()) {
    const type = typeOf(condition);
    if (type === undefined) continue;
    // Ansible gets to this condition only if all earlier ones hold. `decide` gives true or false, or for a condition
    // that only a run decides, the values that it depends on.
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

/** Whether the form of an expression guarantees a boolean, as in `a == b`, so that it need not be evaluated. */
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

/** The failure of a task with a refused condition. Undefined unless the installed version is known to refuse it. */
export function toRefusalFault(
  { node }: Step,
  refusal: RefusedCondition | undefined,
): Fault | undefined {
  return refusal?.isCertain
    ? toFault({ kind: 'no boolean', type: refusal.type }, node, { code: refusal.written })
    : undefined;
}
