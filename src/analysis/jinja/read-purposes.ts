/**
 * Gives each expression of a template its *purpose*, which says what the template does with the value. The text `'no'`,
 * for example, counts as true where its truth is taken, and as false where it is decoded.
 *
 *     {% if x %}      `truth`: `x` is taken as true or false as it is
 *     {{ x | bool }}  `decoded`: `x` is converted or tested first, as also in `x == 'no'` and `x is defined`
 *     {{ x }}         `value`: anything else
 */
import { shortPluginName } from '../../base/text/ansible-names.js';
import { partsOf, stringOf } from '../../formats/jinja/expressions.js';
import {
  walkExpressions,
  walkStatements,
  type JinjaNode,
  type JinjaStatement,
} from '../../formats/jinja/template-files.js';
import { isDefaultFilter, isDefinedTest } from './read-conditions.js';
import type { Purpose } from './read-model.js';

/** Expressions with the purpose `value` are omitted. `ofOutput` is the purpose of what the text prints. */
export function findPurposes(
  statements: readonly JinjaStatement[],
  ofOutput: Purpose,
): ReadonlyMap<JinjaNode, Purpose> {
  const purposes = new Map<JinjaNode, Purpose>();
  const note = (node: JinjaNode | undefined, purpose: Purpose): void => {
    if (node !== undefined && purpose !== 'value') purposes.set(node, purpose);
  };
  walkStatements(statements, (statement) => {
    if (statement.type === 'output') note(statement.value, ofOutput);
    if (statement.type === 'for') note(statement.condition, 'truth');
    if (statement.type === 'if') for (const { test } of statement.branches) note(test, 'truth');
  });
  walkExpressions(statements, (node, parent) => {
    if (parent) note(node, purposeOfPart(node, parent, purposes.get(parent) ?? 'value'));
  });
  return purposes;
}

/** A part that can become the result of its parent, such as `b` in `a or b`, inherits the purpose `ofParent`. */
function purposeOfPart(part: JinjaNode, parent: JinjaNode, ofParent: Purpose): Purpose {
  if (parent.type === 'unary') return parent.operator === 'not' ? 'truth' : 'value';
  if (parent.type === 'logic') return part === parent.left ? 'truth' : ofParent;
  if (parent.type === 'conditional') return part === parent.test ? 'truth' : ofParent;
  if (parent.type === 'test') return isDefinedTest(parent.name) ? 'decoded' : 'value';
  if (parent.type === 'filter' && part === parent.value)
    return purposeBeforeFilter(shortPluginName(parent.name), ofParent);
  const comparesWithText =
    parent.type === 'compare' &&
    parent.rest.every(({ operator }) => operator === '==' || operator === '!=') &&
    partsOf(parent).some((operand) => stringOf(operand) !== undefined);
  return comparesWithText ? 'decoded' : 'value';
}

/** The purpose of `x` in `x | filter`. In `x | lower == 'no'` the result is decoded, and therefore `x` is too. */
function purposeBeforeFilter(filter: string, ofResult: Purpose): Purpose {
  if (filter === 'ternary') return 'truth';
  if (filter === 'bool' || ofResult === 'decoded') return 'decoded';
  return isDefaultFilter(filter) ? ofResult : 'value';
}
