/**
 * Evaluates the statements of a template. As in Ansible since 2.19, a single output keeps its type,
 * while several outputs are concatenated into a string, skipping None.
 */
import { truthy } from './compare.js';
import { withSpan, fail } from './error.js';
import { concatenate, evaluateNode, type Names } from './evaluate.js';
import { spend, spendEntries } from './limits.js';
import type { Statement, Target } from './nodes.js';
import { deeper } from './repr.js';
import { force, items, requireDefined, type Run } from './run.js';
import {
  dictOf,
  isDict,
  isObject,
  isOmit,
  isSequence,
  isUndefined,
  list,
  typeName,
  undefinedValue,
  type Raw,
  type Value,
} from './values.js';

export function renderStatements(
  names: Names,
  statements: readonly Statement[],
  text: string,
): Value {
  const { run, lookup, locals } = names;
  // Most templates set no names, and need no map of their own.
  const isPlain = locals.size === 0 && statements.every(isOutput);
  const frame: Frame = {
    run,
    lookup,
    text: names.text,
    locals: isPlain ? noLocals : new Map(locals),
    output: [],
  };
  renderBody(frame, statements);
  const value = joinOutput(names.run, frame.output);
  return typeof value === 'string' ? withNewlines(value, text) : value;
}

const noLocals = new Map<string, Raw>();

function isOutput({ type }: Statement): boolean {
  return type === 'text' || type === 'output';
}

export function joinOutput(run: Run, output: readonly Value[]): Value {
  const parts = output.includes(null) ? output.filter((part) => part !== null) : output;
  const [only] = parts;
  if (only === undefined) return null;
  if (parts.length === 1) return only;
  return concatenate(run, parts.some(isObject) ? asOutputs(run, parts) : parts);
}

/** Before Ansible joins the outputs, it drops `omit` and turns tuples into lists, at every depth. */
export function asOutputs(run: Run, raws: readonly Raw[]): readonly Value[] {
  return raws.flatMap((raw) => {
    const value = force(run, raw);
    return isOmit(value) ? [] : [asOutput(run, value)];
  });
}

function asOutput(run: Run, value: Value): Value {
  if (isSequence(value)) return deeper(run, () => list(asOutputs(run, value.items)));
  if (!isDict(value)) return value;
  const entries = [...value.entries].flatMap(([hash, { key, value: raw }]) =>
    deeper(run, () => asOutputs(run, [raw])).map((kept) => [hash, { key, value: kept }] as const),
  );
  return { kind: 'dict', entries: new Map(entries) };
}

/** Restores the template's trailing newlines. */
function withNewlines(value: string, text: string): string {
  const missing = countTrailingNewlines(text) - countTrailingNewlines(value);
  return missing > 0 ? value + '\n'.repeat(missing) : value;
}

export function countTrailingNewlines(text: string): number {
  let count = 0;
  while (text[text.length - count - 1] === '\n') count++;
  return count;
}

interface Frame extends Names {
  readonly locals: Map<string, Raw>;
  readonly output: Value[];
}

function renderBody(frame: Frame, statements: readonly Statement[]): void {
  for (const statement of statements) {
    spend(frame.run.budget);
    switch (statement.type) {
      case 'text':
        frame.output.push(statement.text);
        break;
      case 'output':
        frame.output.push(evaluateNode(frame, statement.value));
        break;
      case 'if':
        renderIf(frame, statement);
        break;
      case 'for':
        renderFor(frame, statement);
        break;
      case 'set':
        assign(frame, statement.targets, evaluateNode(frame, statement.value));
        break;
      case 'of file':
        throw new Error('a variable has a statement of files');
      case 'set block': {
        const inner: Frame = { ...frame, output: [] };
        renderBody(inner, statement.body);
        // If the output is undefined, the error is raised where the variable is used, not here.
        frame.locals.set(
          statement.name,
          inner.output.find(isUndefined) ?? joinOutput(frame.run, inner.output),
        );
      }
    }
  }
}

function renderIf(frame: Frame, statement: Extract<Statement, { type: 'if' }>): void {
  for (const { test, body } of statement.branches) {
    if (test !== undefined) {
      const value = evaluateNode(frame, test);
      if (!withSpan(test, () => truthy(value))) continue;
    }
    renderBody(frame, body);
    return;
  }
}

/** Names that are set inside a loop are removed after each iteration, as in Jinja2. */
function renderFor(frame: Frame, statement: Extract<Statement, { type: 'for' }>): void {
  const iterable = evaluateNode(frame, statement.iterable);
  const elements = withSpan(statement.iterable, () => items(frame.run, iterable, true));
  const loopItems = elements.filter((item) => {
    if (statement.condition === undefined) return true;
    const inner = frameOfItem(frame, statement.targets, item);
    return truthy(evaluateNode(inner, statement.condition));
  });
  for (const [index, item] of loopItems.entries()) {
    const inner = frameOfItem(frame, statement.targets, item);
    inner.locals.set('loop', loopValue(loopItems, index));
    renderBody(inner, statement.body);
  }
  if (loopItems.length === 0 && statement.otherwise !== undefined)
    renderBody(frame, statement.otherwise);
}

function frameOfItem(frame: Frame, targets: Target, item: Value): Frame {
  spendEntries(frame.run.budget, frame.locals.size);
  const inner: Frame = { ...frame, locals: new Map(frame.locals) };
  assign(inner, targets, item);
  return inner;
}

export function loopValue(loopItems: readonly Raw[], index: number): Value {
  const { length } = loopItems;
  return dictOf([
    ['index', BigInt(index + 1)],
    ['index0', BigInt(index)],
    ['revindex', BigInt(length - index)],
    ['revindex0', BigInt(length - index - 1)],
    ['first', index === 0],
    ['last', index === length - 1],
    ['length', BigInt(length)],
    ['previtem', itemAt(loopItems, index - 1, 'previous')],
    ['nextitem', itemAt(loopItems, index + 1, 'next')],
    ['depth', 1n],
    ['depth0', 0n],
    // Not supported; calling it is an error with the reason.
    ['cycle', { kind: 'callable', name: 'cycle', self: undefined }],
    ['changed', { kind: 'callable', name: 'changed', self: undefined }],
  ]);
}

function itemAt(loopItems: readonly Raw[], index: number, label: string): Raw {
  const item = loopItems[index];
  return item === undefined
    ? undefinedValue(`there is no ${label} item`, { isSafeToShow: true })
    : item;
}

function assign(frame: Frame, target: Target, value: Value): void {
  const [first = ''] = target.names;
  if (!target.unpack) {
    frame.locals.set(first, value);
    return;
  }
  const parts = withSpan(target, () => items(frame.run, requireDefined(value), true));
  if (parts.length !== target.names.length) {
    withSpan(target, () =>
      fail(
        'value',
        `expected ${target.names.length} values to unpack, got ${parts.length} of ${typeName(list(parts))}`,
      ),
    );
  }
  for (const [index, name] of target.names.entries()) frame.locals.set(name, parts[index] ?? null);
}
