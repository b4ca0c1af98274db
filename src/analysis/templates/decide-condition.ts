/** The one meaning of a condition such as `when`. Its caller says only how an expression is evaluated. */
import { holdsTemplate } from '@inventory-script/jinja/template-markers';
import { oncePerObject } from '../../base/data/memo.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import type { Node } from '../../formats/yaml/node.js';
import {
  listOperands,
  partsOf,
  shortName,
  type Expression,
  type ExpressionNode,
} from '../../formats/jinja/expressions.js';
import { parseVariable } from '../../formats/jinja/template-files.js';
import { isTemplate } from './convert-value.js';

/** Evaluates an expression. Undefined if its result is not known, or is no boolean. */
type ExpressionTest = (expression: Expression) => boolean | undefined;

/**
 * Undefined if only a run decides. `a and b` is false if either is, even if the other is not known. A result that
 * is no boolean counts by its truth, since the versions of Ansible that refuse it do not go on, unless the task `ignoresErrors`.
 */
export function decideCondition(
  condition: Node,
  test: ExpressionTest,
  ignoresErrors = false,
): boolean | undefined {
  if (condition.kind === 'bool' && !isSensitive(condition)) return condition.value;
  const parsed = parseWhen(condition);
  if (parsed === undefined) return undefined;
  // A text that `{{ }}` gives is evaluated once more, so only a boolean counts there.
  if (isTemplate(condition) || ignoresErrors) return test(parsed);
  const decide = (node: ExpressionNode): boolean | undefined => {
    if (node.type === 'unary' && node.operator === 'not') return invert(decide(node.operand));
    const { start, end } = node;
    const whole = invert(
      test({ ...parsed, node: { type: 'unary', operator: 'not', operand: node, start, end } }),
    );
    if (whole !== undefined || node.type !== 'logic') return whole;
    const deciding = node.operator === 'or';
    return listOperands(node, node.operator).some((part) => decide(part) === deciding)
      ? deciding
      : undefined;
  };
  return decide(parsed.node);
}

function invert(result: boolean | undefined): boolean | undefined {
  return result === undefined ? undefined : !result;
}

/** Ansible also accepts a condition that is enclosed in `{{ }}` as a whole. */
export const parseWhen = /* @__PURE__ */ oncePerObject(
  (condition: Node): Expression | undefined => {
    if (condition.kind !== 'string' || isSensitive(condition)) return undefined;
    const code = condition.value.replace(/^\s*\{\{([^{}]*)\}\}\s*$/, '$1');
    const text = `{% set _ = ${code} %}`;
    const parsed = holdsTemplate(code) ? undefined : parseVariable(text);
    const [only, other] = parsed && 'template' in parsed ? parsed.template.statements : [];
    return only?.type === 'set' && other === undefined ? { text, node: only.value } : undefined;
  },
);

/** Whether a condition can tell a number from its text, which ansible-core up to 2.18 gives in its place. */
export function dependsOnTypes(node: ExpressionNode): boolean {
  if (node.type === 'filter' || node.type === 'test')
    return !/^(?:bool|int|float|string|defined|undefined)$/.test(shortName(node.name));
  const isOperator = node.type === 'logic' || node.type === 'unary' || node.type === 'compare';
  return isOperator ? partsOf(node).some(dependsOnTypes) : node.type !== 'constant';
}
