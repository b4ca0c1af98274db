/** Truth, equality, order, membership and dict keys by Python's rules. */
import { failWithSafeMessage } from './error.js';
import { checkSearch, spendEntries, spendText, spendVisits, visit } from './limits.js';
import { deeper } from './repr.js';
import { force, items, rangeLength, requireDefined, vaultErrorMessage, type Run } from './run.js';
import {
  isBlank,
  isDict,
  isInt,
  isNumber,
  isObject,
  isSequence,
  typeName,
  type Dict,
  type Entry,
  type Key,
  type List,
  type Raw,
  type Scalar,
  type Tuple,
  type Undefined,
  type Value,
} from './values.js';
import { typeInWords } from './problems.js';

/** `bool(value)`. */
export function truthy(value: Value): boolean {
  if (typeof value === 'string') return value !== '';
  if (typeof value === 'bigint') return value !== 0n;
  if (typeof value === 'number') return value !== 0;
  if (typeof value === 'boolean') return value;
  if (value === null) return false;
  switch (value.kind) {
    case 'list':
    case 'tuple':
      return value.items.length > 0;
    case 'dict':
      return value.entries.size > 0;
    case 'range':
      return rangeLength(value) > 0n;
    case 'timedelta':
      return value.micros !== 0n;
    case 'undefined':
      return truthy(requireDefined(value));
    case 'blank':
      return false;
    case 'vault':
      return failWithSafeMessage('unsupported', vaultErrorMessage);
    case 'callable':
    case 'unknown':
    case 'omit':
    case 'datetime':
      return true;
  }
}

/** `a == b`. */
export function equals(run: Run, a: Raw, b: Raw): boolean {
  const left = requireDefined(force(run, a));
  const right = requireDefined(force(run, b));
  if (isNumber(left) && isNumber(right)) return sameNumber(left, right);
  if (!isObject(left) || !isObject(right)) {
    if ((isObject(left) && left.kind === 'vault') || (isObject(right) && right.kind === 'vault'))
      failWithSafeMessage('unsupported', vaultErrorMessage);
    return left === right;
  }
  return left.kind === right.kind && sameObject(run, left, right);
}

type ValueObject = Exclude<Value, Scalar | Undefined>;

function sameObject(run: Run, left: ValueObject, right: ValueObject): boolean {
  if (isSequence(left) && isSequence(right)) return deeper(run, () => sameItems(run, left, right));
  if (isDict(left) && isDict(right)) return deeper(run, () => sameEntries(run, left, right));
  if (left.kind === 'datetime' && right.kind === 'datetime')
    return left.isDate === right.isDate && left.ms === right.ms && left.micros === right.micros;
  if (left.kind === 'timedelta' && right.kind === 'timedelta') return left.micros === right.micros;
  if (left.kind === 'range' && right.kind === 'range') {
    const length = rangeLength(left);
    if (length !== rangeLength(right)) return false;
    return (
      length === 0n || (left.start === right.start && (length === 1n || left.step === right.step))
    );
  }
  if (left.kind === 'blank') return true;
  return left.kind === 'vault'
    ? failWithSafeMessage('unsupported', vaultErrorMessage)
    : left === right;
}

function sameNumber(a: bigint | boolean | number, b: bigint | boolean | number): boolean {
  const left = typeof a === 'boolean' ? BigInt(a) : a;
  const right = typeof b === 'boolean' ? BigInt(b) : b;
  if (typeof left === typeof right) return left === right;
  return compareNumbers(left, right) === 0;
}

function sameItems(run: Run, a: List | Tuple, b: List | Tuple): boolean {
  if (a.items.length !== b.items.length) return false;
  return a.items.every((item, index) => equals(run, item, b.items[index] ?? null));
}

function sameEntries(run: Run, a: Dict, b: Dict): boolean {
  if (a.entries.size !== b.entries.size) return false;
  for (const [key, entry] of a.entries) {
    const otherEntry = b.entries.get(key);
    if (otherEntry === undefined || !equals(run, entry.value, otherEntry.value)) return false;
  }
  return true;
}

/**
 * Compares two numbers. Returns NaN if either is NaN, so that every comparison with it is false.
 */
export function compareNumbers(a: bigint | number, b: bigint | number): number {
  if (a < b) return -1;
  if (a > b) return 1;
  return Number.isNaN(a) || Number.isNaN(b) ? NaN : 0;
}

/**
 * Returns a negative number if `a < b`, zero if they are equal, and a positive number otherwise. If
 * the types cannot be ordered, fails with an error that names `operator`.
 */
export function order(run: Run, a: Raw, b: Raw, operator = '<'): number {
  const left = requireDefined(force(run, a));
  const right = requireDefined(force(run, b));
  if (isNumber(left) && isNumber(right)) {
    return compareNumbers(
      typeof left === 'boolean' ? BigInt(left) : left,
      typeof right === 'boolean' ? BigInt(right) : right,
    );
  }
  if (typeof left === 'string' && typeof right === 'string') return compareText(left, right);
  if (isSequence(left) && isSequence(right) && left.kind === right.kind) {
    return deeper(run, () => orderItems(run, left, right, operator));
  }
  if (isObject(left) && isObject(right)) {
    if (left.kind === 'datetime' && right.kind === 'datetime' && left.isDate === right.isDate)
      return left.ms - right.ms || left.micros - right.micros;
    if (left.kind === 'timedelta' && right.kind === 'timedelta')
      return compareNumbers(left.micros, right.micros);
  }
  return failWithSafeMessage(
    'type',
    `'${operator}' not supported between instances of '${typeName(left)}' and '${typeName(right)}'`,
    { problem: `${typeInWords(left)} and ${typeInWords(right)} cannot be compared` },
  );
}

/** Compares strings by code point, as Python does. */
export function compareText(a: string, b: string): number {
  if (a === b) return 0;
  const length = Math.min(a.length, b.length);
  for (let index = 0; index < length; index += 1) {
    const left = a.charCodeAt(index);
    const right = b.charCodeAt(index);
    if (left === right) continue;
    const surrogates = left >= 0xd800 && right >= 0xd800;
    return surrogates ? (a.codePointAt(index) ?? 0) - (b.codePointAt(index) ?? 0) : left - right;
  }
  return a.length - b.length;
}

function orderItems(run: Run, a: List | Tuple, b: List | Tuple, operator: string): number {
  const length = Math.min(a.items.length, b.items.length);
  for (let index = 0; index < length; index += 1) {
    const left = a.items[index] ?? null;
    const right = b.items[index] ?? null;
    if (!equals(run, left, right)) return order(run, left, right, operator);
  }
  return a.items.length - b.items.length;
}

/** `needle in container`. */
export function contains(run: Run, container: Value, needle: Value): boolean {
  const haystack = requireDefined(container);
  if (typeof haystack === 'string') {
    if (typeof needle === 'string') {
      checkSearch(haystack, needle);
      visit(run.budget, haystack);
      return haystack.includes(needle);
    }
    return failWithSafeMessage(
      'type',
      `'in <string>' requires string as left operand, not ${typeName(requireDefined(needle))}`,
      { problem: `a string cannot be searched for ${typeInWords(needle)}` },
    );
  }
  if (isDict(haystack)) return haystack.entries.has(hashKey(run, needle));
  if (isObject(haystack) && haystack.kind === 'range') {
    const number = requireDefined(needle);
    if (!isInt(number)) return false;
    const offset = BigInt(number) - haystack.start;
    return (
      offset % haystack.step === 0n &&
      offset / haystack.step >= 0n &&
      offset / haystack.step < rangeLength(haystack)
    );
  }
  if (isBlank(haystack)) return false;
  if (!isSequence(haystack)) {
    if (isObject(haystack) && haystack.kind === 'vault')
      failWithSafeMessage('unsupported', vaultErrorMessage);
    return failWithSafeMessage('type', `argument of type '${typeName(haystack)}' is not iterable`, {
      problem: `${typeInWords(haystack)} cannot be searched`,
    });
  }
  return items(run, haystack, true).some((item) => equals(run, item, needle));
}

/** The key of `value` in a dict or set; lists and dicts are not hashable. */
export function hashKey(run: Run, value: Value): Key {
  const resolved = requireDefined(value);
  // V8 hashes only the lowest 64 bits, so finding such a key may take a pass over all others.
  if (isNumber(resolved) && Math.abs(Number(resolved)) >= 2 ** 64) spendVisits(run.budget, 5_000);
  if (typeof resolved === 'string' || typeof resolved === 'bigint' || resolved === null)
    return resolved;
  if (typeof resolved === 'boolean') return BigInt(resolved);
  if (typeof resolved === 'number') return Number.isInteger(resolved) ? BigInt(resolved) : resolved;
  if (resolved.kind === 'tuple') {
    const parts = resolved.items.map((item) => {
      const key = hashKey(run, requireDefined(force(run, item)));
      const part = `${typeof key}:${String(key).length}:${String(key)}`;
      spendText(run.budget, part);
      return part;
    });
    return `\0tuple:${parts.join(',')}`;
  }
  if (resolved.kind === 'blank') return '\0blank';
  if (resolved.kind === 'list' || resolved.kind === 'dict')
    return failWithSafeMessage('type', `unhashable type: '${resolved.kind}'`, {
      problem: `${typeInWords(resolved)} cannot be a key`,
    });
  return failWithSafeMessage(
    'unsupported',
    `a value of type ${typeName(resolved)} cannot be a key here`,
  );
}

/**
 * Builds a dict from pairs with hashable keys. A repeated key keeps its first position and takes
 * the last value.
 */
export function dictFrom(run: Run, pairs: Iterable<readonly [Value, Raw]>): Dict {
  const entries = new Map<Key, Entry>();
  for (const [key, value] of pairs) {
    const hash = hashKey(run, key);
    spendEntries(run.budget, 1);
    entries.set(hash, { key: entries.get(hash)?.key ?? key, value });
  }
  return { kind: 'dict', entries };
}

/** A stable sort by the given keys, compared with `order`. */
export function sorted<T>(
  run: Run,
  elements: readonly T[],
  key: (element: T) => Value,
  reverse = false,
): T[] {
  const keyed = elements.map((element) => ({ element, key: key(element) }));
  keyed.sort((a, b) => (reverse ? order(run, b.key, a.key) : order(run, a.key, b.key)) || 0);
  if (keyed.length === 1) return [...elements];
  return keyed.map((entry) => entry.element);
}
