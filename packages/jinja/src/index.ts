/**
 * The public API: Jinja expressions, conditions and templates as Ansible evaluates them, and Python's regular
 * expressions. `README.md` describes what is supported and how versions of ansible-core differ.
 */
export { evaluateCondition, parseCondition, type ConditionResult } from './condition.js';
export type { PluginKind, UnknownPlugin } from './error.js';
export type { Final } from './finalize.js';
export { lazyDict, stopAt, type Interpreter } from './interpreter.js';
export {
  evaluate,
  parseExpression,
  parseTemplate,
  render,
  type EvalResult,
  type Expression,
  type ExpressionError,
  type TemplateText,
} from './jinja.js';
export { sharedWork, type SharedWork } from './limits.js';
export type { Node as ExpressionNode, Statement } from './nodes.js';
export { bodiesOf, expressionsIn, expressionsOf, listOperands, partsOf } from './parts.js';
export { regexMatcher, type RegexMatcher } from './regex/matcher.js';
export { pluginsOf, shortName } from './registry.js';
export { quoteText } from './repr.js';
export type { Scope } from './session.js';
export { textOfResult } from './text.js';
export { findUnavailable, findUnavailableIn } from './unavailable.js';
export {
  dictOf,
  list,
  trusted,
  type Raw,
  type Template,
  type Unknown,
  type Value,
} from './values.js';
