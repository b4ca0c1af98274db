/**
 * Collects evaluation errors across hosts, so that each cause gets one message listing its hosts.
 */
import type { Code } from '../../base/diagnostics/codes.js';
import { diagnostic, type Diagnostic, type Related } from '../../base/diagnostics/diagnostic.js';
import type {
  ConditionResult,
  EvalResult,
  ExpressionError,
} from '../../formats/jinja/expressions.js';
import { spanWithin } from '../../base/source/span-within.js';
import type { Span, Spanned } from '../../base/source/source.js';
import type { DescribeHosts } from './host-list.js';
import type { Host } from '../model/inventory.js';
import { asMistakeOn } from './host-warnings.js';

/** A fault before its hosts are known. */
export interface ExpressionFault {
  readonly code: Code;
  readonly span: Span;
  /** The parts of the message before and after the list of hosts. */
  readonly before: string;
  readonly after?: string;
  readonly related?: readonly Related[];
  readonly help?: string | undefined;
}

/** An evaluation that produced no value, or a condition that was neither true nor false. */
type Failure =
  | Exclude<EvalResult, { kind: 'value' }>
  | Extract<ConditionResult, { kind: 'neither' }>;

/** An expression and its name in messages. */
interface DescribedExpression {
  readonly subject: string;
  readonly text: Spanned<string>;
}

export interface FaultCollector {
  /** Records a fault on a host. Faults with the same code, span and `before` share one message. */
  add(fault: ExpressionFault, host: string): void;
  /**
   * Records that `expression` produced no value in `scope`. This is an error with `strict`, or if
   * the cause is a limitation of this tool. Without `strict`, a non-boolean condition gets a
   * warning even if only one host is affected.
   */
  failed(
    expression: DescribedExpression,
    result: Failure,
    host: string,
    scope: { readonly holdsSecret: boolean },
  ): void;
  /** Returns all faults, plus a warning for each expression that has a slip, or is skipped on all `hosts`. */
  diagnostics(
    describeHosts: DescribeHosts,
    hosts: readonly { readonly host: Host }[],
    findMeant?: FindMeant,
  ): Diagnostic[];
}

/** Returns the variable that an undefined name is a slip for. */
type FindMeant = (name: string) => string | undefined;

/**
 * With `isStatic`, upstream states were not read, so unknown values are accepted even with
 * `strict`. With `mayFollow`, errors were already reported, so evaluation errors are dropped as
 * likely consequences. `isLeftOut` says that Ansible does not get a host.
 */
export function faultCollector(
  strict: boolean,
  mayFollow: boolean,
  isStatic: boolean,
  isLeftOut: (host: string) => boolean = () => false,
): FaultCollector {
  const causes = new Map<string, FaultCause>();
  const add = (fault: ExpressionFault, host: string): void => {
    addCause(causes, fault, host);
  };
  const skipped = new Map<Span, Skip>();
  const skip = (
    subject: string,
    text: Spanned<string>,
    error: ExpressionError,
    host: string,
  ): void => {
    const recorded = skipped.get(text.span);
    if (recorded === undefined) skipped.set(text.span, { subject, text, error, hosts: [host] });
    else if (recorded.hosts.at(-1) !== host) {
      recorded.hosts.push(host);
      if (isFurther(error, recorded.error)) recorded.error = error;
    }
  };
  return {
    add,
    failed({ subject, text }, result, host, { holdsSecret }) {
      if (result.kind === 'unknown' && (!strict || isStatic)) {
        if (!isStatic && !mayFollow && !isLeftOut(host))
          add(undecidedGroup(subject, text, result.unknown.reason), host);
        return;
      }
      const original = errorOf(result, text);
      const error = holdsSecret ? withoutValues(original) : original;
      if (!isToolLimitation(error) && mayFollow) return;
      if (!strict && result.kind === 'neither') {
        add(notACondition(subject, text, result), host);
        return;
      }
      if (!isToolLimitation(error) && !strict) {
        skip(subject, text, error, host);
        return;
      }
      add(notEvaluated(subject, text, error), host);
    },
    diagnostics: (describeHosts, hosts, findMeant) => [
      ...[...causes.values()].map((cause) => describeCause(cause, describeHosts, hosts)),
      ...[...skipped.values()].flatMap((record) => describeSkip(record, hosts, findMeant)),
    ],
  };
}

/** A cause and the affected hosts, in the order in which they were added. */
interface FaultCause {
  readonly fault: ExpressionFault;
  readonly hosts: string[];
}

function addCause(causes: Map<string, FaultCause>, fault: ExpressionFault, host: string): void {
  const { path } = fault.span.source;
  const key = `${fault.code} ${path} ${fault.span.start} ${fault.span.end} ${fault.before}`;
  const cause = causes.get(key);
  if (cause === undefined) causes.set(key, { fault, hosts: [host] });
  else if (cause.hosts.at(-1) !== host) cause.hosts.push(host);
}

function describeCause(
  { fault, hosts }: FaultCause,
  describeHosts: DescribeHosts,
  allHosts: readonly { readonly host: Host }[],
): Diagnostic {
  const { code, span, before, after = '', related = [], help } = fault;
  const finding = diagnostic(code, span, `${before}${describeHosts(hosts)}${after}`, {
    related,
    help,
  });
  return code === 'resolve/not-a-condition' ? asMistakeOn(finding, pick(allHosts, hosts)) : finding;
}

function pick(hosts: readonly { readonly host: Host }[], names: readonly string[]): Host[] {
  const wanted = new Set(names);
  return hosts.map(({ host }) => host).filter(({ name }) => wanted.has(name));
}

function notEvaluated(
  subject: string,
  text: Spanned<string>,
  error: ExpressionError,
): ExpressionFault {
  const remedy = error.kind === 'undefined' ? 'add `| default(…)`' : 'fix it';
  return {
    code: 'resolve/expression',
    span: spanWithin(text, error),
    before: `${subject} cannot be evaluated on `,
    after: `: ${error.message}`,
    help:
      helpForFailure(text.value, error) ??
      (isToolLimitation(error) ? undefined : `${remedy}, or remove \`strict\` to skip such hosts`),
  };
}

/**
 * Whether the error is a limitation of this tool. Such errors are reported even without `strict`.
 */
function isToolLimitation({ kind }: ExpressionError): boolean {
  return kind === 'unsupported' || kind === 'limit';
}

/** `--list` stops for this warning, since a pattern such as `all:!group` would select wrongly. */
function undecidedGroup(subject: string, text: Spanned<string>, reason: string): ExpressionFault {
  return {
    code: 'upstream/unknown-group',
    span: text.span,
    before: `Ansible cannot use this inventory yet: ${subject} needs a value ${reason} on `,
    help: 'run `apply` for that upstream first',
  };
}

function notACondition(
  subject: string,
  text: Spanned<string>,
  { actualType, error }: Extract<Failure, { kind: 'neither' }>,
): ExpressionFault {
  return {
    code: 'resolve/not-a-condition',
    span: spanWithin(text, error),
    before: `${subject}: expected true or false, got ${actualType}; the group therefore excludes `,
    help: error.help,
  };
}

/** An expression that was skipped on some hosts, with the error to blame. */
interface Skip {
  readonly subject: string;
  readonly text: Spanned<string>;
  error: ExpressionError;
  readonly hosts: string[];
}

/**
 * Whether evaluation got further with `error` than with `other`. Some host then has the name that
 * `other` misses, so `error` is the better one to blame.
 */
export function isFurther(error: ExpressionError, other: ExpressionError): boolean {
  return other.kind === 'undefined' && error.start > other.start;
}

/** The help of an error. An undefined word in a comparison is probably text without its quotes. */
export function helpForFailure(expression: string, error: ExpressionError): string | undefined {
  const word = expression.slice(error.start, error.end);
  const isCompared =
    /[=!]= ?$/.test(expression.slice(0, error.start)) ||
    /^ (?:not )?in /.test(expression.slice(error.end));
  if (error.kind !== 'undefined' || !/^\w+$/.test(word) || !isCompared) return error.help;
  const quote = `if \`${word}\` is text, put it in quotes: \`'${word}'\``;
  return error.help === undefined ? quote : `${quote}; or ${error.help}`;
}

function describeSkip(
  { subject, text, error, hosts }: Skip,
  allHosts: readonly { readonly host: Host }[],
  findMeant: FindMeant | undefined,
): Diagnostic | [] {
  const span = spanWithin(text, error);
  const name = error.kind === 'undefined' ? error.subject : undefined;
  const meant = name === undefined ? undefined : findMeant?.(name);
  if (meant !== undefined) {
    const message = `${subject} reads \`${name ?? ''}\`, which no host has`;
    const slip = diagnostic('resolve/expression-skipped', span, message, {
      help: `did you mean \`${meant}\`?`,
    });
    return asMistakeOn(slip, pick(allHosts, hosts));
  }
  if (hosts.length < allHosts.length) return [];
  const message = `${subject} fails on every host and has no effect: ${error.message}`;
  const help =
    helpForFailure(text.value, error) ?? 'fix or remove it; with `strict: true` this is an error';
  return diagnostic('resolve/expression-skipped', span, message, { help });
}

/** Generic messages for errors whose details must stay hidden. */
const genericMessages: Readonly<Record<ExpressionError['kind'], string>> = {
  syntax: 'a template that it reads is invalid',
  undefined: 'something that it reads is undefined',
  type: 'a value has the wrong type',
  value: 'a value is invalid',
  limit: 'a value exceeds a limit',
  unsupported: 'a value needs a feature that is not supported here',
  recursion: 'a template that it reads refers to itself',
};

/** Redacts an error that involves a sensitive value, which its message and help might quote. */
export function withoutValues(error: ExpressionError): ExpressionError {
  if (error.isSafeToShow === true) return error;
  const { kind, start, end } = error;
  return {
    kind,
    message: `${genericMessages[kind]}; details are hidden because a sensitive value is involved`,
    isSafeToShow: true,
    start,
    end,
  };
}

function errorOf(result: Failure, { value }: Spanned<string>): ExpressionError {
  const fullSpan = { start: 0, end: value.length };
  switch (result.kind) {
    case 'omit':
      return {
        kind: 'value',
        message: 'the result is `omit`, which is not a value',
        isSafeToShow: true,
        ...fullSpan,
      };
    case 'unknown':
      return {
        kind: 'unsupported',
        message: `it needs a value that is not available ${result.unknown.reason}`,
        isSafeToShow: true,
        ...fullSpan,
      };
    case 'neither':
    case 'undefined':
    case 'error':
      return result.error;
  }
}
