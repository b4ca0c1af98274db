/**
 * Evaluates an expression's syntax tree. Undefined names and failed calls produce values that fail
 * only when they are used, as in Ansible since 2.19: `nope.a | upper | default('x')` is `x`.
 */
import { getAttribute, getItem, getSlice } from './access.js';
import { bind, firstUndefined } from './bind.js';
import { dictFrom, truthy } from './compare.js';
import {
  UnknownSignal,
  culpritAt,
  blame,
  locate,
  withSpan,
  fail,
  isFatal,
  JinjaError,
  type Span,
  failTooDeep,
} from './error.js';
import { findFunction, globals } from './functions.js';
import { checkText, limits, spend, spendText } from './limits.js';
import { findMethod } from './methods/names.js';
import { noCallArguments, type CallArguments, type Node } from './nodes.js';
import { binary, compare, negate } from './operators.js';
import { str } from './repr.js';
import {
  type Names,
  failBlank,
  force,
  items,
  noArguments,
  requireDefined,
  type Arguments,
  type Run,
} from './run.js';
import {
  isBlank,
  isDict,
  isObject,
  isUndefined,
  list,
  tuple,
  undefinedValue,
  type Raw,
  type Undefined,
  type Value,
} from './values.js';
import { fillTerms } from './vars-lookup.js';
import { expectedType, typeInWords, explainCall } from './problems.js';

export type { Names };

/** The value of a key in a dict that is written out. If results may have holes, an unknown one leaves the other keys known. */
function evaluateEntry(names: Names, node: Node): Raw {
  const { run } = names;
  const { depth } = run;
  try {
    return evaluateNode(names, node);
  } catch (error) {
    if (!(error instanceof UnknownSignal)) throw error;
    run.depth = depth;
    const hole = run.holes?.ofCode(node, names);
    if (hole === undefined) throw error;
    return hole;
  }
}

/** An error in these expressions has their position. The others name a part of themselves, or cannot fail. */
const failsAsWhole: ReadonlySet<Node['type']> = new Set([
  'dict',
  'attribute',
  'item',
  'slice',
  'unary',
  'binary',
  'compare',
  'concat',
]);

export function evaluateNode(names: Names, node: Node): Value {
  const { run } = names;
  spend(run.budget);
  if (node.type === 'constant') return force(run, node.value);
  if (node.type === 'name') return evaluateName(names, node.name, node);
  run.depth += 1;
  if (run.depth > limits.valueDepth) failTooDeep('the expression is nested too deeply');
  try {
    const value = evaluateType(names, node);
    run.depth -= 1;
    spendText(run.budget, value);
    return isUndefined(value) ? attachCulprit(names, node, value) : value;
  } catch (error) {
    // One handler does both, because every unknown value passes through it, and each `throw` is slow.
    if (failsAsWhole.has(node.type)) locate(error, node);
    blame(error, names.text, node);
    throw error;
  }
}

/** Records the expression that has first given an undefined value, or a failure that waits until it is used. */
function attachCulprit({ text }: Names, span: Span, value: Undefined): Undefined {
  blame(value.failure, text, span);
  if (text === undefined || value.culprit !== undefined) return value;
  return { ...value, culprit: culpritAt(text, span) };
}

function evaluateType(names: Names, node: Exclude<Node, { type: 'constant' | 'name' }>): Value {
  const { run } = names;
  const value = (part: Node): Value => evaluateNode(names, part);
  switch (node.type) {
    case 'list':
      return list(node.items.map(value));
    case 'tuple':
      return tuple(node.items.map(value));
    case 'dict':
      return dictFrom(
        run,
        node.pairs.map((pair) => [value(pair.key), evaluateEntry(names, pair.value)]),
      );
    case 'attribute':
      return attachSpan(node, getAttribute(run, value(node.object), node.name));
    case 'item':
      return attachSpan(
        node,
        getItem(run, value(node.object), value(node.key), node.key.type === 'constant'),
      );
    case 'slice':
      return getSlice(
        run,
        value(node.object),
        [node.from, node.to, node.step].map((bound) => optional(names, bound)),
      );
    case 'call':
      return evaluateCall(names, node);
    case 'filter':
    case 'test':
      return evaluatePlugin(names, node);
    case 'unary':
      return node.operator === 'not'
        ? !truthy(value(node.operand))
        : negate(node.operator, value(node.operand));
    case 'binary':
      return binary(run, node.operator, value(node.left), value(node.right));
    case 'logic':
      return evaluateLogic(names, node);
    case 'compare':
      return evaluateCompare(names, node);
    case 'concat':
      return concatenate(run, node.parts.map(value));
    case 'conditional':
      return evaluateConditional(names, node);
  }
}

function evaluateCall(names: Names, node: Extract<Node, { type: 'call' }>): Value {
  const callee = evaluateNode(names, node.callee);
  const args = fillTerms(names, node, evaluateArguments(names, node.args));
  return deferFailure(node, node, () => callValue(names.run, callee, args));
}

function evaluatePlugin(names: Names, node: Extract<Node, { type: 'filter' | 'test' }>): Value {
  const { run } = names;
  const value = evaluateNode(names, node.value);
  const args = evaluateArguments(names, node.args);
  return deferFailure(node, node.nameSpan, () =>
    run.plugins.call(run, { kind: node.type, name: node.name, value, args }),
  );
}

function optional(names: Names, node: Node | undefined): Value | undefined {
  return node === undefined ? undefined : evaluateNode(names, node);
}

function evaluateName(names: Names, name: string, span: Span): Value {
  const local = names.locals.get(name);
  if (local !== undefined) return force(names.run, local);
  const raw = names.lookup(name);
  if (raw !== undefined)
    return attachSpan(
      span,
      withSpan(span, () => force(names.run, raw)),
    );
  return (
    globals.get(name) ??
    attachSpan(
      span,
      undefinedValue(`'${name}' is undefined`, { name, subject: name, isSafeToShow: true }),
    )
  );
}

/** Records where an undefined value was first read. */
function attachSpan(span: Span, value: Value): Value {
  if (!isUndefined(value) || value.span !== undefined) return value;
  if (value.failure instanceof JinjaError)
    value.failure.span ??= { start: span.start, end: span.end };
  const bareSpan = { start: span.start, end: span.end };
  return { ...value, span: bareSpan };
}

/** Runs a call. If it fails, returns a value that throws the error when it is used. */
function deferFailure(span: Span, nameSpan: Span, action: () => Value): Value {
  try {
    return attachSpan(span, action());
  } catch (error) {
    if (!(error instanceof JinjaError)) throw error;
    error.span ??= { start: nameSpan.start, end: nameSpan.end };
    if (isFatal(error)) throw error;
    const { message, span: errorSpan, isSafeToShow, subject, problem, culprit } = error;
    const failed: Undefined = {
      kind: 'undefined',
      message,
      span: errorSpan,
      isSafeToShow,
      subject,
      problem,
      culprit,
    };
    return error.kind === 'undefined' ? failed : { ...failed, failure: error };
  }
}

function evaluateLogic(names: Names, node: Extract<Node, { type: 'logic' }>): Value {
  const left = evaluateNode(names, node.left);
  const isTrue = withSpan(node.left, () => truthy(left));
  return isTrue === (node.operator === 'and') ? evaluateNode(names, node.right) : left;
}

function evaluateCompare(names: Names, node: Extract<Node, { type: 'compare' }>): boolean {
  let left = evaluateNode(names, node.first);
  for (const { operator, operand } of node.rest) {
    const right = evaluateNode(names, operand);
    if (!compare(names.run, operator, left, right)) return false;
    left = right;
  }
  return true;
}

export function concatenate(run: Run, values: readonly Value[]): string {
  let text = '';
  for (const value of values) {
    text += typeof value === 'string' ? value : str(run, requireDefined(value));
    checkText(text.length);
  }
  return text;
}

function evaluateConditional(names: Names, node: Extract<Node, { type: 'conditional' }>): Value {
  const test = evaluateNode(names, node.test);
  if (withSpan(node.test, () => truthy(test))) return evaluateNode(names, node.then);
  if (node.otherwise !== undefined) return evaluateNode(names, node.otherwise);
  return { kind: 'blank', span: { start: node.start, end: node.end } };
}

function evaluateArguments(names: Names, args: CallArguments): Arguments {
  if (args === noCallArguments) return noArguments;
  const { run } = names;
  const positional = args.positional.map((argument) => evaluateNode(names, argument));
  if (args.star !== undefined)
    for (const item of items(run, evaluateNode(names, args.star), true)) positional.push(item);
  const named = new Map(
    args.named.map((argument) => [argument.name, evaluateNode(names, argument.value)]),
  );
  if (args.starStar !== undefined) {
    const mapping = requireDefined(evaluateNode(names, args.starStar));
    if (!isDict(mapping))
      fail('type', 'the argument after ** must be a mapping', {
        problem: expectedType('a map', mapping),
      });
    for (const entry of mapping.entries.values()) {
      if (typeof entry.key !== 'string') fail('type', 'keywords must be strings');
      named.set(entry.key, force(run, entry.value));
    }
  }
  return { positional, named };
}

/** Calls a method or global function. */
export function callValue(run: Run, callee: Value, args: Arguments): Value {
  if (isUndefined(callee)) return callee;
  if (isBlank(callee)) return failBlank(callee);
  const own =
    isObject(callee) && callee.kind === 'callable' ? run.callOwn?.(callee, args) : undefined;
  if (own !== undefined) return own;
  const missing = firstUndefined(args);
  if (missing !== undefined) return missing;
  if (!isObject(callee) || callee.kind !== 'callable')
    return fail('type', 'the value is not callable', {
      problem: `${typeInWords(callee)} cannot be called`,
    });
  const { name, self } = callee;
  const definition = self === undefined ? findFunction(name) : findMethod(self, name);
  if (definition === undefined)
    return fail('unsupported', `the method \`${name}\` is not supported in expressions`);
  spendText(run.budget, self);
  try {
    return definition.run(run, self ?? null, bind(run, name, definition.signature, args));
  } catch (error) {
    explainCall(error, name, [
      ...(self === undefined ? [] : [self]),
      ...args.positional,
      ...args.named.values(),
    ]);
    throw error;
  }
}
