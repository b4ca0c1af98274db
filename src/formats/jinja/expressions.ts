/**
 * Parses the expressions, conditions and templates of an inventory, each once per position, with errors that point into
 * the file. All other modules use the Jinja engine through this one.
 * Loads late: only inventories with expressions need the Jinja engine.
 */
import type { Help } from '../../base/diagnostics/suggestion.js';
import { asWord, nearestKeyword } from '../yaml/advice.js';
import { memo } from '../../base/data/memo.js';
import type { Span, Spanned } from '../../base/source/source.js';
import {
  findUnavailable,
  findUnavailableIn,
  parseCondition,
  parseExpression,
  parseTemplate,
  pluginsOf,
  type Expression,
  type ExpressionError,
  type TemplateText,
} from '@inventory-script/jinja';

export {
  dictOf,
  list,
  lazyDict,
  stopAt,
  parseTemplate,
  type Interpreter,
  type Value,
  evaluate,
  evaluateCondition,
  bodiesOf,
  expressionsIn,
  expressionsOf,
  listOperands,
  partsOf,
  shortName,
  type ExpressionNode,
  type Statement,
  pluginsOf,
  quoteText,
  regexMatcher,
  render,
  sharedWork,
  textOfResult,
  trusted,
  type ConditionResult,
  type EvalResult,
  type Expression,
  type ExpressionError,
  type Final,
  type Raw,
  type RegexMatcher,
  type Scope,
  type Template,
  type TemplateText,
  type Unknown,
} from '@inventory-script/jinja';
export type { Input, Inputs } from '@inventory-script/jinja/files';
export { openTemplates } from '@inventory-script/jinja/open-templates';
import { fail, ok, type Result } from '../../base/data/result.js';

/** The parsed result, or the error. */
export type ParseResult<T> = Result<T, ExpressionError>;

/** The value of a node that is a string constant. */
export function stringOf(node: Expression['node'] | undefined): string | undefined {
  return node?.type === 'constant' && typeof node.value === 'string' ? node.value : undefined;
}

/**
 * Parses an expression of `compose` or a `key`. Both `'\1'` (as in ansible-core up to 2.18 and all
 * public examples) and `'\\1'` (as in 2.19 and later) are back references.
 */
export const expressionAt = remember((text): ParseResult<Expression> => {
  const parsed = parseExpression(text, { backslashes: 'references' });
  return 'error' in parsed ? withBracesHelp(text, parsed) : availableExpression(parsed.expression);
});

/** Parses the condition `text`. All versions of ansible-core read Python's escapes in it, so `'\1'` is U+0001 here. */
export const conditionAt = remember((text): ParseResult<Expression> => {
  const parsed = parseCondition(text);
  return 'error' in parsed ? fail(parsed.error) : availableExpression(parsed.expression);
});

/** Parses the template `text`; text without braces is also a template. */
export const templateAt = remember((text): ParseResult<TemplateText> => {
  const parsed = parseTemplate(text);
  if ('error' in parsed) return fail(parsed.error);
  const error = findUnavailableIn(parsed.template.statements);
  return error === undefined ? ok(parsed.template) : fail(error);
});

function availableExpression(expression: Expression): ParseResult<Expression> {
  const error = findUnavailable(expression.node);
  return error === undefined ? ok(expression) : fail(error);
}

function withBracesHelp(
  text: string,
  { error }: { readonly error: ExpressionError },
): ParseResult<Expression> {
  return fail(
    /^\s*\{\{/.test(text)
      ? { ...error, help: 'remove the `{{ }}`: this is already an expression' }
      : error,
  );
}

/** Returns the help for an error. For a misspelled filter or test, suggests the closest name. */
export function helpOfError({ help, unknownPlugin }: ExpressionError): Help | undefined {
  if (help !== undefined || unknownPlugin === undefined) return help;
  return nearestKeyword(unknownPlugin.name, pluginsOf(unknownPlugin.kind), asWord);
}

/** Calls `parse` once for each position. */
function remember<T>(
  parse: (text: string) => ParseResult<T>,
): (text: Spanned<string>) => ParseResult<T> {
  const cache = new WeakMap<Span, ParseResult<T>>();
  return ({ value, span }) => memo(cache, span, () => parse(value));
}
