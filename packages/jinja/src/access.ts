/**
 * `value.name`, `value[key]` and `value[a:b]` by Jinja2's rules: a dot tries Python attributes first, then items;
 * brackets try items first, then attributes. If neither exists, the result is an undefined value, not an error.
 */
import { hashKey } from './compare.js';
import { durationParts } from './datetime.js';
import { failWithSafeMessage } from './error.js';
import { checkInt, spendText, spendVisits } from './limits.js';
import { hasAttribute } from './methods/names.js';
import {
  failBlank,
  characters,
  force,
  rangeLength,
  textLength,
  requireDefined,
  vaultErrorMessage,
  type Run,
} from './run.js';
import {
  isBlank,
  isDict,
  isInt,
  isObject,
  isSequence,
  isUndefined,
  list,
  tuple,
  typeName,
  undefinedValue,
  type Raw,
  type Undefined,
  type Value,
} from './values.js';
import { typeInWords } from './problems.js';

export function getAttribute(run: Run, object: Value, name: string): Value {
  if (isUndefined(object)) return object;
  if (isBlank(object)) return failBlank(object);
  const attributeValue = attribute(object, name);
  if (attributeValue !== undefined) return attributeValue;
  const value = item(run, object, name);
  return value === undefined ? { ...missingAttribute(object, name), isSafeToShow: true } : value;
}

/** Evaluates `object[key]`. A literal key cannot be a secret, so error messages may show it. */
export function getItem(run: Run, object: Value, key: Value, isLiteralKey = false): Value {
  if (isUndefined(object)) return object;
  if (isBlank(object)) return failBlank(object);
  if (isObject(object) && object.kind === 'vault')
    return failWithSafeMessage('unsupported', vaultErrorMessage);
  const resolvedKey = requireDefined(key);
  const value = item(run, object, resolvedKey);
  if (value !== undefined) return value;
  const attributeValue =
    typeof resolvedKey === 'string' ? attribute(object, resolvedKey) : undefined;
  return attributeValue === undefined
    ? { ...missingAttribute(object, resolvedKey), isSafeToShow: isLiteralKey }
    : attributeValue;
}

/** Python's own `object[key]`, without attributes; undefined if Python raises an exception. */
export function subscript(run: Run, object: Value, key: Value): Value | undefined {
  const container = requireDefined(object);
  if (isObject(container) && container.kind === 'vault')
    return failWithSafeMessage('unsupported', vaultErrorMessage);
  return item(run, container, requireDefined(key));
}

function missingAttribute(object: Value, key: Value): Undefined {
  return undefinedValue(
    `object of type '${typeName(object)}' has no attribute ${describeKey(key)}`,
    typeof key === 'string'
      ? { name: key, problem: `${typeInWords(object)} lacks this key` }
      : { problem: `${typeInWords(object)} lacks this item` },
  );
}

function describeKey(key: Value): string {
  if (typeof key === 'string') return `'${key}'`;
  return typeof key === 'bigint' ? key.toString() : typeName(key);
}

/** Looks up an attribute that Python defines for the object's type, such as a method or `year`. */
export function attribute(object: Value, name: string): Value | undefined {
  return isDict(object) && object.isNamespace ? undefined : attributeOfType(object, name);
}

function attributeOfType(object: Value, name: string): Value | undefined {
  if (isObject(object)) {
    if (object.kind === 'tuple') {
      const index = object.names?.indexOf(name) ?? -1;
      const raw = index < 0 ? undefined : object.items[index];
      if (raw !== undefined && (!isObject(raw) || raw.kind !== 'template')) return raw;
    }
    if (object.kind === 'datetime') {
      const part = datePart(object.ms, object.micros, name);
      if (part !== undefined && (!object.isDate || /^(?:year|month|day)$/.test(name))) return part;
    }
    if (
      object.kind === 'timedelta' &&
      (name === 'days' || name === 'seconds' || name === 'microseconds')
    )
      return durationParts(object)[name];
    if (object.kind === 'vault') return failWithSafeMessage('unsupported', vaultErrorMessage);
  }
  return hasAttribute(object, name) ? { kind: 'callable', name, self: object } : undefined;
}

function datePart(ms: number, micros: number, name: string): bigint | undefined {
  const date = new Date(ms);
  switch (name) {
    case 'year':
      return BigInt(date.getUTCFullYear());
    case 'month':
      return BigInt(date.getUTCMonth() + 1);
    case 'day':
      return BigInt(date.getUTCDate());
    case 'hour':
      return BigInt(date.getUTCHours());
    case 'minute':
      return BigInt(date.getUTCMinutes());
    case 'second':
      return BigInt(date.getUTCSeconds());
    case 'microsecond':
      return BigInt(date.getUTCMilliseconds() * 1000 + micros);
    default:
      return undefined;
  }
}

/** `object[key]`; undefined if Python raises `LookupError` or `TypeError`. */
function item(run: Run, object: Value, key: Value): Value | undefined {
  if (isDict(object)) {
    if (isObject(key) && (key.kind === 'list' || key.kind === 'dict')) return undefined;
    const entry = object.entries.get(hashKey(run, key));
    return entry === undefined ? undefined : force(run, entry.value);
  }
  if (!isInt(key)) return undefined;
  const index = BigInt(key);
  spendText(run.budget, object);
  if (typeof object === 'string') return characters(object).at(Number(index));
  if (isSequence(object)) {
    const raw: Raw | undefined = object.items.at(Number(index));
    return raw === undefined ? undefined : force(run, raw);
  }
  if (isObject(object) && object.kind === 'range') {
    const length = rangeLength(object);
    const from = index < 0n ? index + length : index;
    return from >= 0n && from < length ? object.start + from * object.step : undefined;
  }
  return undefined;
}

/** Evaluates `value[from:to:step]`. */
export function getSlice(
  run: Run,
  object: Value,
  [from, to, step]: readonly (Value | undefined)[],
): Value {
  if (isUndefined(object)) return object;
  if (isBlank(object)) return failBlank(object);
  spendText(run.budget, object);
  const length = lengthOf(object);
  if (length === undefined)
    return failWithSafeMessage('type', `'${typeName(object)}' object is not subscriptable`, {
      problem: `${typeInWords(object)} cannot be sliced`,
    });
  const stride = sliceBound(step) ?? 1n;
  if (stride === 0n) return failWithSafeMessage('value', 'slice step cannot be zero');
  const clamp = (value: bigint, low: bigint, high: bigint): bigint => {
    if (value < low) return low;
    return value > high ? high : value;
  };
  const position = (value: Value | undefined, missing: bigint): bigint => {
    const index = sliceBound(value);
    if (index === undefined) return missing;
    const absolute = index < 0n ? index + length : index;
    return stride > 0n ? clamp(absolute, 0n, length) : clamp(absolute, -1n, length - 1n);
  };
  const start = position(from, stride > 0n ? 0n : length - 1n);
  const stop = position(to, stride > 0n ? length : -1n);
  const result = sliceItems(object, start, stop, stride);
  spendVisits(run.budget, itemsOf(result).length);
  return result;
}

function lengthOf(object: Value): bigint | undefined {
  if (typeof object === 'string') return BigInt(textLength(object));
  if (isSequence(object)) return BigInt(object.items.length);
  return isObject(object) && object.kind === 'range' ? rangeLength(object) : undefined;
}

/** Returns every `stride`-th item from `start` up to, but not including, `stop`. */
function sliceItems(object: Value, start: bigint, stop: bigint, stride: bigint): Value {
  if (isObject(object) && object.kind === 'range') {
    const valueAt = (index: bigint): bigint => object.start + index * object.step;
    return {
      kind: 'range',
      start: valueAt(start),
      stop: valueAt(stop),
      step: checkInt(stride * object.step),
    };
  }
  const source = typeof object === 'string' ? characters(object) : itemsOf(object);
  const items: Raw[] = [];
  for (let index = start; stride > 0n ? index < stop : index > stop; index += stride)
    items.push(source[Number(index)] ?? null);
  if (typeof object === 'string') return items.map(String).join('');
  return isObject(object) && object.kind === 'tuple' ? tuple(items) : list(items);
}

function itemsOf(object: Value): readonly Raw[] {
  return isSequence(object) ? object.items : [];
}

function sliceBound(value: Value | undefined): bigint | undefined {
  if (value === undefined || value === null) return undefined;
  // An undefined bound raises a `TypeError` in Python, so `default` must not suppress the error.
  const resolved =
    isUndefined(value) && value.failure === undefined ? value : requireDefined(value);
  return isInt(resolved)
    ? BigInt(resolved)
    : failWithSafeMessage('type', 'slice indices must be integers or None');
}
