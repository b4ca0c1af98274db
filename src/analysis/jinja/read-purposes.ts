/**
 * Says what a text does with the value of each expression in it:
 *
 *     {% if x %}      `truth`: `x` is taken as true or false as it is
 *     {{ x | bool }}  `decoded`: what `x` stands for is asked in another way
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

function purposeBeforeFilter(filter: string, ofResult: Purpose): Purpose {
  if (filter === 'ternary') return 'truth';
  if (filter === 'bool' || ofResult === 'decoded') return 'decoded';
  return isDefaultFilter(filter) ? ofResult : 'value';
}
