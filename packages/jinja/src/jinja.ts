/**
 * Parses and evaluates Jinja2 expressions and templates as Ansible does since 2.19, where values keep their types.
 * Returns a value, or an error with offsets into the text. Never throws, always finishes, and reads only the scope.
 * Features of Ansible that are not supported (lookups, files, clocks, random values, collections) are errors with a
 * reason.
 */
import { describe, peek } from './cursor.js';
import {
  JinjaError,
  UnknownSignal,
  type ErrorKind,
  type Span,
  type UnknownPlugin,
} from './error.js';
import { evaluateNode, type Names } from './evaluate.js';
import { finalize, type Final } from './finalize.js';
import { limits } from './limits.js';
import type { Node, Statement } from './nodes.js';
import { cursor, parseExpressionAt } from './parser.js';
import { parseTemplateText } from './parse-template.js';
import { renderStatements } from './render.js';
import { startRun, type Scope } from './session.js';
import { tokenize, type Backslashes } from './tokens.js';
import { validateExpression, validateStatements } from './validate.js';
import type { Unknown, Value } from './values.js';

export interface ExpressionError extends Span {
  readonly kind: ErrorKind;
  readonly message: string;
  readonly help?: string;
  /** Set if the error is about an unknown filter or test. `pluginsOf` lists the valid names. */
  readonly unknownPlugin?: UnknownPlugin;
  /** Whether the message quotes only the expression and type names, and so cannot leak a secret. */
  readonly isSafeToShow?: boolean;
  /** The undefined variable, or the refused function, filter or test. The message quotes nothing else. */
  readonly subject?: string;
  /** Set if an evaluation has exceeded a limit on nesting. */
  readonly isTooDeep?: boolean;
}

export interface Expression {
  readonly text: string;
  readonly node: Node;
}
export interface TemplateText {
  readonly text: string;
  readonly statements: readonly Statement[];
}

export type EvalResult =
  | { readonly kind: 'value'; readonly value: Final }
  /** The whole result is Ansible's `omit`. */
  | { readonly kind: 'omit' }
  /** The expression used an undefined value. `strict: false` skips such expressions. */
  | { readonly kind: 'undefined'; readonly error: ExpressionError }
  | { readonly kind: 'error'; readonly error: ExpressionError }
  | { readonly kind: 'unknown'; readonly unknown: Unknown };

/**
 * Parses an expression without delimiters. Unknown filters and tests are errors, as in Jinja2. `backslashes` defines
 * the meaning of a backslash in strings: Python's escapes (Ansible since 2.19, the default), a literal backslash (older
 * versions), or Python's escapes except before a digit.
 */
export function parseExpression(
  text: string,
  options: { readonly backslashes?: Backslashes } = {},
): { readonly expression: Expression } | { readonly error: ExpressionError } {
  return tryParse(text, () => {
    const tokenCursor = cursor(tokenize(text, 0, options.backslashes ?? 'escape').tokens);
    const node = parseExpressionAt(tokenCursor);
    if (peek(tokenCursor).kind !== 'end')
      throw new JinjaError(
        'syntax',
        `unexpected ${describe(peek(tokenCursor))}`,
        peek(tokenCursor),
      );
    validateExpression(node);
    return { expression: { text, node } };
  });
}

/** Parses a string with `{{ }}`, `{% %}` and `{# #}`; a string without any of them is also a template. */
export function parseTemplate(
  text: string,
): { readonly template: TemplateText } | { readonly error: ExpressionError } {
  return tryParse(text, () => {
    const statements = parseTemplateText(text);
    validateStatements(statements);
    return { template: { text, statements } };
  });
}

export function evaluate(expression: Expression, scope: Scope): EvalResult {
  return tryEvaluate(expression.text, scope, (names) => evaluateNode(names, expression.node));
}

export function render(template: TemplateText, scope: Scope): EvalResult {
  return tryEvaluate(template.text, scope, (names) =>
    renderStatements(names, template.statements, template.text),
  );
}

export function tryParse<T>(
  text: string,
  action: () => T,
): T | { readonly error: ExpressionError } {
  try {
    if (text.length > limits.source)
      throw new JinjaError('limit', `the text has more than ${limits.source} characters`);
    return action();
  } catch (error) {
    if (error instanceof JinjaError) return { error: toError(text, error) };
    throw error;
  }
}

/** Runs `action` with a fresh budget, and converts its value or failure to a result. */
export function tryEvaluate(
  text: string,
  scope: Scope,
  action: (names: Names) => Value,
): EvalResult {
  try {
    const names = startRun(scope);
    const value = action(names);
    if (typeof value === 'object' && value?.kind === 'omit') return { kind: 'omit' };
    return { kind: 'value', value: finalize(names.run, value) };
  } catch (error) {
    if (error instanceof UnknownSignal) return { kind: 'unknown', unknown: error.unknown };
    if (error instanceof RangeError) {
      return {
        kind: 'error',
        error: {
          kind: 'limit',
          message: 'the evaluation is nested too deeply',
          isTooDeep: true,
          start: 0,
          end: text.length,
        },
      };
    }
    if (!(error instanceof JinjaError)) throw error;
    return {
      kind: error.kind === 'undefined' ? 'undefined' : 'error',
      error: toError(text, error),
    };
  }
}

function toError(text: string, error: JinjaError): ExpressionError {
  const { start, end } = error.span ?? { start: 0, end: text.length };
  const span = { start, end: Math.max(end, Math.min(start + 1, text.length)) };
  const { kind, message, help, unknownPlugin, isSafeToShow, subject, isTooDeep } = error;
  return {
    kind,
    message,
    ...(help !== undefined && { help }),
    ...(unknownPlugin && { unknownPlugin }),
    ...(subject !== undefined && { subject }),
    ...(isTooDeep && { isTooDeep }),
    isSafeToShow,
    ...span,
  };
}
