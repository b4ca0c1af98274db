/**
 * Conditions, as in `groups`: expressions whose result must be a bool. Since 2.19, Ansible rejects any other result;
 * older versions use its truth value. Text with `{{ }}` is not a condition.
 */
import { holdsTemplate } from './template-markers.js';
import {
  evaluate,
  parseExpression,
  type EvalResult,
  type Expression,
  type ExpressionError,
} from './jinja.js';
import type { Scope } from './session.js';

export type ConditionResult =
  | { readonly kind: 'condition'; readonly isTrue: boolean }
  /** The result is not a boolean. `actualType` describes it, for example "a string". */
  | { readonly kind: 'neither'; readonly actualType: string; readonly error: ExpressionError }
  | Exclude<EvalResult, { readonly kind: 'value' | 'omit' }>;

export function parseCondition(
  text: string,
): { readonly expression: Expression } | { readonly error: ExpressionError } {
  const span = { start: 0, end: text.length };
  if (text.trim() === '')
    return { error: { kind: 'syntax', message: 'the condition is empty', ...span } };
  const parsed = parseExpression(text);
  if ('error' in parsed && holdsTemplate(text))
    return {
      error: {
        ...parsed.error,
        help: 'remove the `{{ }}`: a condition is already an expression',
      },
    };
  return parsed;
}

export function evaluateCondition(expression: Expression, scope: Scope): ConditionResult {
  const result = evaluate(expression, scope);
  if (result.kind !== 'value' && result.kind !== 'omit') return result;
  if (result.kind === 'value' && typeof result.value === 'boolean')
    return { kind: 'condition', isTrue: result.value };
  const actualType = result.kind === 'omit' ? '`omit`' : describeType(result.value);
  return {
    kind: 'neither',
    actualType,
    error: {
      kind: 'type',
      isSafeToShow: true,
      message: `expected the condition to be true or false, got ${actualType}`,
      start: 0,
      end: expression.text.length,
      help: 'compare it, or append `is truthy` or `| bool`',
    },
  };
}

function describeType(value: Extract<EvalResult, { kind: 'value' }>['value']): string {
  if (value === null) return 'none';
  switch (typeof value) {
    case 'string':
      return 'a string';
    case 'object':
      return value.kind === 'vault' ? 'an encrypted string' : `a ${value.kind}`;
    default:
      return 'a number';
  }
}
