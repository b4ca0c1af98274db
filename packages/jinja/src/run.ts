/**
 * The context of an evaluation for filters, tests and operators. Only `force` and `items` convert a `Raw` to a `Value`.
 * Both count their work and stop at unknown values; `items` also stops at undefined ones.
 */
import {
  withSpan,
  fail,
  failWithSafeMessage,
  JinjaError,
  UnknownSignal,
  type PluginKind,
} from './error.js';
import { limits, spend, spendVisits, visit, type Budget } from './limits.js';
import {
  isObject,
  list,
  tuple,
  typeName,
  type Blank,
  type Callable,
  type Dict,
  type List,
  type Range,
  type Raw,
  type Template,
  type Undefined,
  type Value,
} from './values.js';
import { typeInWords } from './problems.js';
import type { Node } from './nodes.js';

export interface Run {
  readonly budget: Budget;
  depth: number;
  /** Evaluates a template in a variable. Yields an undefined value if the template reads one. */
  resolve(template: Template): Value;
  readonly plugins: Plugins;
  readonly access: Access;
  /** The variables of the template that is being evaluated. Without it, `lookup('vars', …)` is refused. */
  readVariable?: ReadVariable | undefined;
  /** Only in template files: makes a call that variables cannot make, or gives undefined. */
  readonly callOwn?: (callee: Callable, args: Arguments) => Value | undefined;
  /** Only where a result may have parts that are not known. */
  readonly holes?: Holes | undefined;
  /** Only in template files: the lists and dicts that methods have changed, with what they are now. */
  changed?: ReadonlyMap<object, { readonly read: () => Value }> | undefined;
}

/** Resolves names: first a template's loop and `set` variables, then the caller's variables. */
export interface Names {
  readonly run: Run;
  readonly locals: ReadonlyMap<string, Raw>;
  readonly lookup: (name: string) => Raw | undefined;
  /** The text into which the spans of nodes point. Without it, an error gets no culprit. */
  readonly text?: string | undefined;
}

export interface Holes {
  /** A value that stands for any result of these values. Undefined if all of them are known. */
  readonly ofValues: (values: readonly Raw[]) => Raw | undefined;
  /** A value that stands for an unknown expression, with all that this reads. */
  readonly ofCode: (node: Node, names: Names) => Raw | undefined;
}

/** `hasDefault` is true if the lookup has a value for a variable that does not exist. */
export type ReadVariable = (name: string, hasDefault: boolean) => Raw | undefined;

/** Attribute and item lookup for the fields of `str.format`. */
export interface Access {
  /** Returns a value's Python attribute, or undefined if it does not exist. */
  readonly attribute: (object: Value, name: string) => Value | undefined;
  /** Evaluates Python's `object[key]`. Returns undefined if Python would raise an exception. */
  readonly subscript: (run: Run, object: Value, key: Value) => Value | undefined;
}

/** Filters and tests by name, for filters that call others. */
export interface Plugins {
  readonly call: (run: Run, call: PluginCall) => Value;
  readonly has: (kind: PluginKind, name: string) => boolean;
}

/** A filter or test applied to a value. */
export interface PluginCall {
  readonly kind: PluginKind;
  readonly name: string;
  readonly value: Value;
  readonly args: Arguments;
}

export interface Arguments {
  readonly positional: readonly Value[];
  readonly named: ReadonlyMap<string, Value>;
}

export const noArguments: Arguments = { positional: [], named: new Map() };

export function force(run: Run, raw: Raw): Value {
  visit(run.budget, raw);
  if (!isObject(raw)) return raw;
  if (raw.kind === 'template') return force(run, run.resolve(raw));
  if (raw.kind === 'unknown') throw UnknownSignal.of(raw);
  return run.changed?.get(raw)?.read() ?? raw;
}

/** Fails for an undefined value, with a message that names what is missing. */
export function requireDefined(value: Value): Exclude<Value, Undefined> {
  if (!isObject(value) || value.kind !== 'undefined') return value;
  throw errorOf(value);
}

/**
 * Fails if a list or dict has an undefined item, as when a filter of Ansible compares it with anything.
 * Does not look inside the items.
 */
export function requireDefinedItems(run: Run, container: Dict | List): void {
  const raws =
    container.kind === 'list'
      ? container.items
      : Array.from(container.entries.values(), ({ value }) => value);
  spendVisits(run.budget, raws.length);
  for (const raw of raws) {
    if (!isObject(raw)) continue;
    if (raw.kind === 'undefined') requireDefined(raw);
    const mayFail = raw.kind === 'template' && raw.mayFail?.() !== false;
    if (mayFail && run.holes?.ofValues([raw]) === undefined) requireDefined(force(run, raw));
  }
}

/** Returns the error to throw when an undefined value is used. */
export function errorOf({
  failure,
  message,
  span,
  subject,
  problem,
  culprit,
  isSafeToShow = false,
}: Undefined): Error {
  if (failure !== undefined) return failure;
  const error = new JinjaError('undefined', message, span);
  error.isSafeToShow = isSafeToShow;
  error.subject = subject;
  error.problem = problem;
  error.culprit = culprit;
  return error;
}

/** Throws the error for using the result of a false inline `if` that has no `else`. */
export function failBlank({ span }: Blank): never {
  return withSpan(span, () =>
    failWithSafeMessage(
      'value',
      'the condition of an inline `if` without `else` is false',
      'add an `else`',
    ),
  );
}

/**
 * Iterates like Python's `iter()`. Undefined elements are errors unless `allowUndefined` is set.
 */
export function items(run: Run, iterable: Value, allowUndefined = false): readonly Value[] {
  const raws = rawItems(run, requireDefined(iterable));
  spend(run.budget, raws.length + 1);
  return raws.map((raw) => (allowUndefined ? force(run, raw) : requireDefined(force(run, raw))));
}

/** The items, without evaluating them. */
export function rawItems(run: Run, value: Value): readonly Raw[] {
  if (typeof value === 'string') return characters(value);
  if (isObject(value)) {
    switch (value.kind) {
      case 'list':
      case 'tuple':
        return value.items;
      case 'dict':
        return [...value.entries.values()].map((entry) => entry.key);
      case 'range':
        return rangeItems(run, value);
      case 'blank':
        return [];
      case 'vault':
        return failWithSafeMessage('unsupported', vaultErrorMessage);
      default:
        break;
    }
  }
  return failWithSafeMessage('type', `'${typeName(value)}' object is not iterable`, {
    problem: `${typeInWords(value)} has no items`,
  });
}

export const vaultErrorMessage =
  'expressions cannot read a value that is encrypted with ansible-vault';

export function isIterable(value: Value): boolean {
  return (
    typeof value === 'string' ||
    (isObject(value) && ['list', 'tuple', 'dict', 'range', 'blank'].includes(value.kind))
  );
}

export function rangeLength(range: Range): bigint {
  const { start, stop, step } = range;
  const span = step > 0n ? stop - start : start - stop;
  const stride = step > 0n ? step : -step;
  return span <= 0n ? 0n : (span + stride - 1n) / stride;
}

function rangeItems(run: Run, range: Range): bigint[] {
  const length = rangeLength(range);
  if (length > limits.items)
    fail('limit', `the range has ${length} items, more than the limit of ${limits.items}`);
  // Fails before the items are made, if the steps will not suffice.
  if (length > run.budget.steps) spend(run.budget, Number(length));
  return Array.from(
    { length: Number(length) },
    (_, index) => range.start + BigInt(index) * range.step,
  );
}

const surrogate = /[\ud800-\udfff]/;

/** The characters of a string as Python counts them: code points. */
export function characters(text: string): string[] {
  return surrogate.test(text) ? Array.from(text) : text.split('');
}

export function textLength(text: string): number {
  return surrogate.test(text) ? Array.from(text).length : text.length;
}

/** `list()` of an iterable. */
export function toList(run: Run, value: Value): Value {
  return list(items(run, value));
}

export function pair(key: Raw, value: Raw): Value {
  return tuple([key, value]);
}
