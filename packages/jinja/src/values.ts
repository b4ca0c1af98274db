/**
 * The values of Jinja expressions, with Python's types: an int is a bigint, a float is a number, a
 * str is a string, a bool is a boolean, None is null, and everything else is an object with a
 * `kind`. Containers have `Raw` items: a string that is itself a template stays a `Template` until
 * it is read. Values are immutable.
 */
import { holdsTemplate } from './template-markers.js';

export type Scalar = null | boolean | bigint | number | string;

export interface List {
  readonly kind: 'list';
  readonly items: readonly Raw[];
}
export interface Tuple {
  readonly kind: 'tuple';
  readonly items: readonly Raw[];
  readonly names?: readonly string[];
}
export interface Dict {
  readonly kind: 'dict';
  readonly entries: ReadonlyMap<Key, Entry>;
  /** True for a `namespace` or an imported file, which have no methods. */
  readonly isNamespace?: true;
  /** For a dict that may have keys which are not known, so that listing its entries ends the evaluation. */
  readonly listKnownValues?: () => readonly Raw[];
}
export interface Range {
  readonly kind: 'range';
  readonly start: bigint;
  readonly stop: bigint;
  readonly step: bigint;
}
/** A method or global function that was read but not called. */
export interface Callable {
  readonly kind: 'callable';
  readonly name: string;
  readonly self: Value | undefined;
}
/** A missing name or attribute, or (with `failure`) the unused result of a filter that failed. */
export interface Undefined {
  readonly kind: 'undefined';
  readonly message: string;
  readonly name?: string;
  /** Set if a variable is missing, and not an attribute. */
  readonly subject?: string | undefined;
  readonly failure?: Error;
  /** Whether the message quotes only the expression and type names, and so cannot leak a secret. */
  readonly isSafeToShow?: boolean;
  /** Like those of an error. */
  readonly problem?: string | undefined;
  readonly culprit?:
    | { readonly text: string; readonly start: number; readonly end: number }
    | undefined;
  /** The part of the expression that read the value. */
  readonly span?: { readonly start: number; readonly end: number };
}
/**
 * The result of an inline `if` without `else` whose condition is false. It is Jinja2's own undefined value: false, and
 * empty as text and as a list. Using it as a result, in arithmetic or for its attributes is an error.
 */
export interface Blank {
  readonly kind: 'blank';
  /** The location of the inline `if`. */
  readonly span: { readonly start: number; readonly end: number };
}
/** A value that is not known yet. Reading it makes the whole expression unknown. */
export interface Unknown {
  readonly kind: 'unknown';
  readonly reason: string;
  /** The function, filter or test that is not available. The reason quotes nothing else. */
  readonly subject?: string | undefined;
  /** True if it depends on a branch of the template that only a run decides. */
  readonly isUndecided?: true;
  /** Opaque data that is passed back to the caller. */
  readonly from?: object;
}
/** Text encrypted with ansible-vault. It can be passed on, but not read. */
export interface Vault {
  readonly kind: 'vault';
  readonly ciphertext: string;
}
/** Ansible's `omit`. */
export interface Omit {
  readonly kind: 'omit';
}
/** A date and time without a zone, in milliseconds since the epoch as if it were UTC, plus microseconds. */
export interface DateTime {
  readonly kind: 'datetime';
  readonly ms: number;
  readonly micros: number;
  readonly zone?: string;
  /** True for Python's `date`, which has no time and cannot be compared with a `datetime`. */
  readonly isDate?: true;
}
export interface Duration {
  readonly kind: 'timedelta';
  readonly micros: bigint;
}

export type Value =
  | Scalar
  | List
  | Tuple
  | Dict
  | Range
  | Callable
  | Undefined
  | Blank
  | Unknown
  | Vault
  | Omit
  | DateTime
  | Duration;

/** A string that Ansible evaluates as a template when it is read. */
export interface Template {
  readonly kind: 'template';
  readonly text: string;
  /** Computes the value in place of the engine. Only an `Interpreter` calls it. */
  readonly resolve?: () => Value;
  /** False if the caller knows that `resolve` need not be called only to see whether it fails. */
  readonly mayFail?: () => boolean;
}
export type Raw = Value | Template;

/** A dict key by Python's equality: `1`, `1.0` and `True` are one key, `"1"` is another. */
export type Key = string | bigint | number | null;
export interface Entry {
  readonly key: Value;
  readonly value: Raw;
}

export const omit: Omit = { kind: 'omit' };

export function isOmit(value: Value): boolean {
  return isObject(value) && value.kind === 'omit';
}

export function list(items: readonly Raw[]): List {
  return { kind: 'list', items };
}

export function tuple(items: readonly Raw[], names?: readonly string[]): Tuple {
  return names === undefined ? { kind: 'tuple', items } : { kind: 'tuple', items, names };
}

/** A dict with string keys, in the given order. */
export function dictOf(fields: Iterable<readonly [string, Raw]>): Dict {
  const entries = new Map<Key, Entry>();
  for (const [key, value] of fields) entries.set(key, { key, value });
  return { kind: 'dict', entries };
}

/** Wraps a trusted inventory string as a template if Ansible would evaluate it as one. */
export function trusted(text: string): Raw {
  return holdsTemplate(text) ? { kind: 'template', text } : text;
}

/** Creates an undefined value. Set `isSafeToShow` only if the message does not quote any values. */
export function undefinedValue(
  message: string,
  details: Pick<Undefined, 'name' | 'subject' | 'isSafeToShow' | 'problem'> = {},
): Undefined {
  return { kind: 'undefined', message, ...details };
}

export function isObject(value: Raw): value is Exclude<Raw, Scalar> {
  return typeof value === 'object' && value !== null;
}

export function isUndefined(value: Raw): value is Undefined {
  return isObject(value) && value.kind === 'undefined';
}

export function isBlank(value: Raw): value is Blank {
  return isObject(value) && value.kind === 'blank';
}

export function isDict(value: Raw): value is Dict {
  return isObject(value) && value.kind === 'dict';
}

export function isList(value: Raw): value is List {
  return isObject(value) && value.kind === 'list';
}

/** A list or a tuple: what Ansible calls a sequence (a string is not one). */
export function isSequence(value: Raw): value is List | Tuple {
  return isObject(value) && (value.kind === 'list' || value.kind === 'tuple');
}

/** `int` as in Python, which includes bool. */
export function isInt(value: Raw): value is bigint | boolean {
  return typeof value === 'bigint' || typeof value === 'boolean';
}

export function isNumber(value: Raw): value is bigint | boolean | number {
  return isInt(value) || typeof value === 'number';
}

/** The name of the type of a value, as Python prints it. */
export function typeName(value: Raw): string {
  if (value === null) return 'NoneType';
  if (typeof value === 'string') return 'str';
  if (typeof value === 'boolean') return 'bool';
  if (typeof value === 'bigint') return 'int';
  return typeof value === 'number' ? 'float' : objectTypeName(value);
}

function objectTypeName(value: Exclude<Raw, Scalar>): string {
  switch (value.kind) {
    case 'list':
    case 'tuple':
    case 'dict':
    case 'range':
    case 'timedelta':
      return value.kind;
    case 'datetime':
      return value.isDate ? 'date' : value.kind;
    case 'callable':
      return value.self === undefined ? 'function' : 'builtin_function_or_method';
    case 'undefined':
      return 'UndefinedMarker';
    case 'blank':
      return 'Undefined';
    case 'unknown':
      return 'unknown';
    case 'vault':
    case 'template':
      return 'str';
    case 'omit':
      return 'Omit';
  }
}
