/**
 * Errors that stop an evaluation: `JinjaError` with its position in the expression (added by the calling node), and
 * `UnknownSignal` if an unknown value was read. Both are caught before the package returns.
 */
import type { Unknown } from './values.js';

/**
 * The kind of failure. `unsupported` and `limit` are specific to this package; the others also
 * occur in Ansible.
 */
export type ErrorKind =
  | 'syntax'
  | 'undefined'
  | 'type'
  | 'value'
  | 'limit'
  | 'unsupported'
  | 'recursion';

/** Filters are called after `|`, and tests after `is`. */
export type PluginKind = 'filter' | 'test';

export interface UnknownPlugin {
  readonly kind: PluginKind;
  readonly name: string;
}

export interface Span {
  readonly start: number;
  readonly end: number;
}

/** The part of an expression that fails. `text` is the whole template into which the span points. */
export interface Culprit extends Span {
  readonly text: string;
}

/** What an error says beside its message. */
export interface ErrorDetails {
  readonly help?: string | undefined;
  readonly problem?: string;
  readonly isOfNewCores?: boolean;
}

export class JinjaError extends Error {
  span: Span | undefined;
  help: string | undefined;
  /** Set if the error is about an unknown filter or test. */
  unknownPlugin: UnknownPlugin | undefined;
  /** Whether the message quotes only the expression and type names, and so cannot leak a secret. */
  isSafeToShow = false;
  /** The undefined variable, or the refused function, filter or test. The message quotes nothing else. */
  subject: string | undefined;
  /** The variable or attribute that the filter `mandatory` has found undefined. */
  missingName: string | undefined;
  /** The innermost expression that fails, which may lie in the template of a variable. */
  culprit: Culprit | undefined;
  /** What is wrong, by types and never by values, such as "null cannot be searched". */
  problem: string | undefined;
  /** Set if ansible-core up to 2.18 does not fail here. */
  isOfNewCores = false;
  /** Set if the limit that was exceeded is one on nesting. */
  isTooDeep = false;
  /** Set if the error is about a statement that an extension of Jinja could add. */
  isUnknownStatement = false;
  readonly kind: ErrorKind;

  constructor(kind: ErrorKind, message: string, span?: Span, help?: string) {
    // A JavaScript stack trace is useless here, and costs more to capture than most evaluations.
    const { stackTraceLimit } = Error;
    Error.stackTraceLimit = 0;
    super(message);
    Error.stackTraceLimit = stackTraceLimit;
    this.kind = kind;
    this.span = span;
    this.help = help;
  }
}

/** Whether the failure occurs only in this package, so that expressions must not catch it. */
export function isFatal({ kind }: { readonly kind: ErrorKind }): boolean {
  return kind === 'limit' || kind === 'unsupported';
}

export class UnknownSignal extends Error {
  declare readonly unknown: Unknown;

  /** A large project throws very many, so this avoids the constructor of `Error`, which is slow even without a stack trace. */
  static of(unknown: Unknown): UnknownSignal {
    return Object.assign(Object.create(UnknownSignal.prototype) as UnknownSignal, { unknown });
  }
}

/** A string in place of the details is the help. */
export function fail(kind: ErrorKind, message: string, details?: string | ErrorDetails): never {
  throw createError(kind, message, details);
}

/** Like `fail`, but marks the message as safe to show. The message must not quote any values. */
export function failWithSafeMessage(
  kind: ErrorKind,
  message: string,
  details?: string | ErrorDetails,
): never {
  const error = createError(kind, message, details);
  error.isSafeToShow = true;
  throw error;
}

function createError(
  kind: ErrorKind,
  message: string,
  details: string | ErrorDetails = {},
): JinjaError {
  return Object.assign(
    new JinjaError(kind, message),
    typeof details === 'string' ? { help: details } : details,
  );
}

/** Undefined without a text, and for a node that is written nowhere. */
export function culpritAt(text: string | undefined, { start, end }: Span): Culprit | undefined {
  return text === undefined || start === end ? undefined : { text, start, end };
}

/** Names the expression in which an error has occurred, unless one inside it is named already. */
export function blame(error: unknown, text: string | undefined, span: Span): void {
  if (error instanceof JinjaError) error.culprit ??= culpritAt(text, span);
}

export function failRefused(name: string, reason: string): never {
  const error = new JinjaError('unsupported', `\`${name}\` ${reason}`);
  error.subject = name;
  throw error;
}

export function failTooDeep(message: string, isSafeToShow = false): never {
  throw Object.assign(new JinjaError('limit', message), { isTooDeep: true, isSafeToShow });
}

/** Adds this position to an error that has none yet. */
export function locate(error: unknown, { start, end }: Span): void {
  if (error instanceof JinjaError) error.span ??= { start, end };
}

/** Runs `action`, and locates its error. */
export function withSpan<T>(span: Span, action: () => T): T {
  try {
    return action();
  } catch (error) {
    locate(error, span);
    throw error;
  }
}
