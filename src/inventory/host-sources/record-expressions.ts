/**
 * Evaluates `from`, `where` and `records` over a record. A missing value is null where it is
 * compared or tested; any other use of it makes the whole result null, unless `default` replaces it.
 * Loads late: plain paths such as `tags.Name` do not need the Jinja engine.
 */
import { fail, ok, type Result } from '../../base/data/result.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { nodeOfResult, rawOfNode } from '../expr/convert.js';
import {
  evaluate,
  expressionAt,
  helpOfError,
  lazyDict,
  partsOf,
  type Expression,
  type Raw,
} from '../../formats/jinja/expressions.js';
import { readsOfExpression } from '../../formats/jinja/read-variables.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import { nowhere, spanOf, type Spanned } from '../../base/source/source.js';
import { spanWithin } from '../../base/source/span-within.js';
import type { Node } from '../../formats/yaml/node.js';
import type { RawRecord } from './answer.js';
import { nullNode } from './field-values.js';
import { wholeRecord, type KeyPath } from './key-path.js';
import type { ReadFault, RecordReader } from './record-reader.js';
import { checkComparisons } from './check-comparisons.js';

type JinjaNode = Expression['node'];

export function checkRecordExpression(text: Spanned<string>): Diagnostic[] {
  const parsed = expressionAt(text);
  if ('value' in parsed) return [];
  const { error } = parsed;
  const problem = error.kind === 'unsupported' ? 'cannot be used' : 'is invalid';
  const message = `the expression ${problem}: ${error.message}`;
  return [
    diagnostic('check/expression', spanWithin(text, error), message, { help: helpOfError(error) }),
  ];
}

/** `text` must have passed `checkRecordExpression`. */
export function compileRecordExpression(text: Spanned<string>): RecordReader {
  const written = parse(text);
  const paths = findPaths(written.node);
  const value = findDefaults(written.node)
    .sort((left, right) => right.start - left.start)
    .reduce(
      (result, { start, end, fallback }) =>
        `${result.slice(0, start)}(${result.slice(start, end)} | default(${fallback}))${result.slice(end)}`,
      text.value,
    );
  const rewritten = expressionAt({ value, span: spanOf(text.span) });
  const expression = 'value' in rewritten ? rewritten.value : written;
  const keys = paths.map(([key]) => key);
  const read: RecordReader['read'] = (record) => evaluateOn(expression, record, keys);
  return { paths, read, check: (answer) => checkComparisons(text, written.node, answer, read) };
}

function parse(text: Spanned<string>): Expression {
  const parsed = expressionAt(text);
  if ('value' in parsed) return parsed.value;
  throw new Error('an expression of a host source was not checked');
}

const builtInNames: ReadonlySet<string> = new Set(['range', 'dict', 'omit', 'undef']);

function findPaths(node: JinjaNode): KeyPath[] {
  return readsOfExpression(node).flatMap(({ name, keys }): KeyPath[] => {
    if (builtInNames.has(name)) return [];
    const [first, ...rest] = name === wholeRecord ? keys : [name, ...keys];
    return first === undefined ? [] : [[first, ...rest]];
  });
}

/** A path in an expression, and what replaces it if it is missing. */
interface Default {
  readonly start: number;
  readonly end: number;
  readonly fallback: string;
}

/** Finds the paths whose value is only compared, searched, tested for truth, or passed on. */
function findDefaults(node: JinjaNode): Default[] {
  const takesNull =
    node.type === 'compare' ||
    node.type === 'logic' ||
    node.type === 'conditional' ||
    node.type === 'list' ||
    (node.type === 'unary' && node.operator === 'not') ||
    (node.type === 'test' && node.name === 'none');
  const containers = new Set(
    node.type === 'compare'
      ? node.rest.filter(({ operator }) => operator.endsWith('in')).map(({ operand }) => operand)
      : [],
  );
  return partsOf(node).flatMap((part) =>
    takesNull && isPath(part)
      ? [{ start: part.start, end: part.end, fallback: containers.has(part) ? '[]' : 'none' }]
      : findDefaults(part),
  );
}

function isPath(node: JinjaNode): boolean {
  if (node.type === 'name') return true;
  const isStep =
    node.type === 'attribute' || (node.type === 'item' && node.key.type === 'constant');
  return isStep && isPath(node.object);
}

function evaluateOn(
  expression: Expression,
  record: RawRecord,
  keys: readonly string[],
): Result<Node, ReadFault> {
  const lookup = (name: string): Raw | undefined => {
    if (name === wholeRecord && record.whole !== undefined) return toRaw(record.whole);
    if (name === wholeRecord) return toDict(record, keys);
    const value = record.get(name);
    return value === undefined || value.kind === 'null' ? undefined : toRaw(value);
  };
  const result = evaluate(expression, { lookup });
  switch (result.kind) {
    case 'value': {
      const node = nodeOfResult(result.value, nowhere);
      return node
        ? ok(node)
        : fail({ kind: 'failed', message: 'the result is not a finite number' });
    }
    case 'omit':
    case 'undefined':
      return ok(nullNode);
    case 'unknown':
      return fail({ kind: 'sensitive' });
    case 'error': {
      const { isSafeToShow, message, kind } = result.error;
      return fail({
        kind: 'failed',
        message: isSafeToShow ? message : `it causes a ${kind} error`,
      });
    }
  }
}

/** Strings are never templates, and reading a sensitive value ends the evaluation. */
function toRaw(node: Node): Raw {
  if (node.kind === 'list') return { kind: 'list', items: node.items.map(toRaw) };
  if (node.kind === 'map') return toEntries(node.entries);
  if (isSensitive(node)) return { kind: 'unknown', reason: 'sensitive' };
  return node.kind === 'string' ? node.value : rawOfNode(node);
}

/** Reads only the keys that the expression asks for, since another cell of a table may not be decoded. */
function toDict(record: RawRecord, keys: readonly string[]): Raw {
  const get = (key: string): Raw | undefined => {
    const value = record.get(key);
    return value === undefined || value.kind === 'null' ? undefined : toRaw(value);
  };
  return lazyDict(get, () =>
    [...new Set([...record.keys(), ...keys])].filter((key) => get(key) !== undefined),
  );
}

function toEntries(entries: readonly { readonly key: string; readonly value: Node }[]): Raw {
  return {
    kind: 'dict',
    entries: new Map(entries.map(({ key, value }) => [key, { key, value: toRaw(value) }])),
  };
}
