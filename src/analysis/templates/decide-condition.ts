/**
 * Decides a condition such as `when`, even if a part of it is not known: `false and x` is false, whatever `x` is. The
 * caller supplies the function that evaluates one expression.
 */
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
import { dependsOnGroupOrder, findUnorderedGroup } from './result-order.js';
import { isOldCoreNote, type ResultNote } from './notes.js';

/** Evaluates an expression. Undefined if its result is not known, or is no boolean. */
type ExpressionTest = (expression: Expression) => boolean | undefined;

/**
 * Whether the condition holds. Undefined if only a run decides.
 *
 * A result that is no boolean, such as a list, counts by its truth. The versions of Ansible that refuse such a result
 * stop the host, so the answer does not matter for them. If the task `ignoresErrors`, the host goes on, and only a
 * boolean counts.
 */
export function decideCondition(
  condition: Node,
  test: ExpressionTest,
  ignoresErrors = false,
): boolean | undefined {
  if (condition.kind === 'bool' && !isSensitive(condition)) return condition.value;
  const parsed = parseWhen(condition);
  if (parsed === undefined) return undefined;
  // If `when: "{{ check }}"` gives a text, Ansible evaluates that text as a condition, so only a boolean counts here.
  if (isTemplate(condition) || ignoresErrors) return test(parsed);
  const decide = (node: ExpressionNode): boolean | undefined => {
    if (node.type === 'unary' && node.operator === 'not') return invert(decide(node.operand));
    // `test` accepts only booleans. `not users` is one even if `users` is a list, so the negation is tested and undone.
    const whole = invert(test(negationOf(parsed, node)));
    if (whole !== undefined || node.type !== 'logic') return whole;
    // One true operand decides an `or`, and one false operand an `and`.
    const deciding = node.operator === 'or';
    return listOperands(node, node.operator).some((part) => decide(part) === deciding)
      ? deciding
      : undefined;
  };
  return decide(parsed.node);
}

/** The expression `not operand`, for an operand that is a part of `expression`. */
export function negationOf(expression: Expression, operand: ExpressionNode): Expression {
  const { start, end } = operand;
  return { ...expression, node: { type: 'unary', operator: 'not', operand, start, end } };
}

function invert(result: boolean | undefined): boolean | undefined {
  return result === undefined ? undefined : !result;
}

/**
 * The expression of a condition, which Ansible also accepts enclosed in `{{ }}` as a whole. Undefined for a secret, for
 * a syntax error, and for a condition with other templates in it.
 */
export const parseWhen = /* @__PURE__ */ oncePerObject(
  (condition: Node): Expression | undefined => {
    if (condition.kind !== 'string' || isSensitive(condition)) return undefined;
    // `{{ a > b }}` gives `a > b`. The parser reads only whole templates, so the code is put into a `set` statement.
    const code = condition.value.replace(/^\s*\{\{([^{}]*)\}\}\s*$/, '$1');
    const text = `{% set _ = ${code} %}`;
    const parsed = holdsTemplate(code) ? undefined : parseVariable(text);
    const [only, second] = parsed && 'template' in parsed ? parsed.template.statements : [];
    return only?.type === 'set' && second === undefined ? { text, node: only.value } : undefined;
  },
);

/**
 * Whether a condition may tell the number `80` from the text `'80'`. That matters up to ansible-core 2.18, where a
 * template gives the text. `port == 80` may, while `port | int == 80` and `port is defined` do not.
 */
function dependsOnTypes(node: ExpressionNode): boolean {
  if (node.type === 'filter' || node.type === 'test')
    return !/^(?:bool|int|float|string|defined|undefined)$/.test(shortName(node.name));
  const isOperator = node.type === 'logic' || node.type === 'unary' || node.type === 'compare';
  return isOperator ? partsOf(node).some(dependsOnTypes) : node.type !== 'constant';
}

/**
 * Whether a real run may decide a condition otherwise because of a `note`, which is a caveat on the evaluated result.
 * Two kinds of notes count: that the hosts of a group may have another order, and that an older Ansible differs.
 */
export function mayChangeOutcome(note: ResultNote, condition: ExpressionNode): boolean {
  const group = findUnorderedGroup(note);
  if (group !== undefined) return dependsOnGroupOrder(condition, group);
  return isOldCoreNote(note) && dependsOnTypes(condition);
}
