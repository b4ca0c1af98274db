/**
 * Evaluates one expression of a file, together with what it reads. If it is not known, the parts of it that
 * are known become its inputs, so that two holes can be compared.
 */
import { getAttribute } from '../access.js';
import { JinjaError, UnknownSignal } from '../error.js';
import { evaluateNode, type Names } from '../evaluate.js';
import { truthy } from '../compare.js';
import { spend } from '../limits.js';
import type { Node } from '../nodes.js';
import { partsOf } from '../parts.js';
import { deeper, repr } from '../repr.js';
import { errorOf, force, type Run } from '../run.js';
import {
  isDict,
  isObject,
  isSequence,
  isUndefined,
  type Raw,
  type Unknown,
  type Value,
} from '../values.js';
import { isMutation, type Mutations } from './mutations.js';
import { failedFiles, type FileHost, type Inputs, type Finder } from './segments.js';

export interface Context extends Names {
  readonly host: FileHost;
  /** Without it, only Ansible knows the lookups of files. */
  readonly finder: Finder | undefined;
  readonly mutations: Mutations;
  /** The text into which the spans of nodes point. */
  readonly text: string;
}

export type Outcome<T = Value> =
  | { readonly value: T; readonly unknown?: undefined }
  | { readonly unknown: Unknown };

export type Captured<T = Value> = Outcome<T> & { readonly inputs: Inputs };

/** `use` takes the value, and may meet something unknown too. A failure is thrown. */
export function capture<T>(context: Context, node: Node, use: (value: Value) => T): Captured<T> {
  let outcome = { unknown: { kind: 'unknown', reason: '' } } as Outcome<T>;
  const inputs = context.host.watch(() => {
    let isMissing = false as boolean;
    try {
      outcome = attempt(context, () => {
        const value = evaluateNode(context, node);
        isMissing = isUndefined(value);
        return use(value);
      });
    } catch (error) {
      // The span of a failure in a variable points into the text of that variable.
      if (error instanceof JinjaError && !failedFiles.has(error)) error.span = node;
      throw error;
    }
    if (outcome.unknown !== undefined || isMissing) touch(context, node);
  }, node);
  return { ...outcome, inputs };
}

/** A value that brings its inputs along whenever it is read. */
export function withInputs({ host }: Pick<Context, 'host'>, raw: Raw, inputs: Inputs): Raw {
  const resolve = (): Value => {
    host.inputs().push(inputs);
    // `force` resolves a placeholder that a placeholder returns.
    return raw as Value;
  };
  return { kind: 'template', text: '', resolve };
}

export function toRaw(context: Context, captured: Captured): Raw {
  return withInputs(context, captured.unknown ?? captured.value, captured.inputs);
}

const codes = new WeakMap<Node, string>();

export function codeOf({ text }: Context, node: Node): string {
  let code = codes.get(node);
  if (code === undefined) codes.set(node, (code = balance(text.slice(node.start, node.end))));
  return code;
}

/** The span of a node lacks the parentheses around its first and last part. */
function balance(span: string): string {
  const code = span.replace(/\s+/g, ' ');
  let [depth, lowest] = [0, 0];
  for (const [mark] of code.matchAll(/'[^']*'|"[^"]*"|[()]/g)) {
    depth += Number(mark === '(') - Number(mark === ')');
    lowest = Math.min(lowest, depth);
  }
  return '('.repeat(-lowest) + code + ')'.repeat(depth - lowest);
}

export function attempt<T>(context: Pick<Context, 'run' | 'host'>, action: () => T): Outcome<T> {
  const { depth } = context.run;
  try {
    return { value: action() };
  } catch (error) {
    const unknown = toUnknown(context.host, error);
    if (unknown === undefined) throw error;
    context.run.depth = depth;
    return { unknown };
  }
}

function toUnknown(host: FileHost, error: unknown): Unknown | undefined {
  if (error instanceof UnknownSignal) return error.unknown;
  if (!(error instanceof JinjaError)) return undefined;
  const { kind, message, subject } = error;
  if (kind === 'unsupported') return { kind: 'unknown', reason: message, subject };
  const name = subject ?? /has no attribute '(\w+)'$/.exec(message)?.[1];
  return kind === 'undefined' && name !== undefined ? host.excuse(name) : undefined;
}

/** Undefined if the action is not known, or fails. */
function tryQuietly<T>(context: Context, action: () => T): { value: T } | undefined {
  const { depth } = context.run;
  try {
    const outcome = attempt(context, action);
    return outcome.unknown ? undefined : outcome;
  } catch (error) {
    if (!(error instanceof JinjaError) || error.kind === 'limit') throw error;
    context.run.depth = depth;
    return undefined;
  }
}

/** Adds all that decides the value of a node to the inputs. What it may have changed becomes unknown. */
export function touch(context: Context, node: Node): void {
  context.mutations.asPossible(() => {
    touchNode(context, node);
  });
}

function touchNode(context: Context, node: Node): void {
  if (node.type === 'name' && node.name === 'hostvars') return;
  const result = tryValue(context, node);
  if (result !== undefined) {
    noteValue(context, codeOf(context, node), result.value);
    return;
  }
  if (node.type === 'call' && isMutation(node.callee)) {
    const { object } = node.callee;
    context.mutations.giveUp(attempt(context, () => evaluateNode(context, object)));
  }
  if (node.type === 'filter' && node.name === 'map') touchEach(context, node);
  if (node.type === 'attribute' || node.type === 'item') touchAnyHost(context, node);
  for (const part of listDeciding(context, node)) touchNode(context, part);
}

function tryValue(context: Context, node: Node): { value: Value } | undefined {
  return tryQuietly(context, () => {
    const value = evaluateNode(context, node);
    if (isUndefined(value)) throw errorOf(value);
    return value;
  });
}

/** The parts of a node that is not known, without those that it does not use. */
function listDeciding(context: Context, node: Node): readonly Node[] {
  if (node.type === 'conditional') {
    const test = tryQuietly(context, () => truthy(evaluateNode(context, node.test)));
    if (test !== undefined) return test.value ? [node.then] : partsOf(node).slice(2);
  }
  if (node.type !== 'attribute' && node.type !== 'item') return partsOf(node);
  const isFound = partsOf(node).every((part) => tryValue(context, part));
  return isFound ? partsOf(node).slice(1) : partsOf(node);
}

/** `map` stops at the first item that is not known. */
function touchEach(context: Context, node: Extract<Node, { type: 'filter' | 'test' }>): void {
  const list = tryValue(context, node.value)?.value ?? null;
  const value: Node = { ...node.value, type: 'name', name: '' };
  for (const item of isSequence(list) ? list.items : []) {
    const locals = new Map(context.locals).set('', { kind: 'list', items: [item] });
    const result = tryValue({ ...context, locals }, { ...node, value });
    if (result !== undefined) noteValue(context, codeOf(context, node), result.value);
  }
}

/** `hostvars[name].port` with an unknown name depends on the port of every host. */
function touchAnyHost(context: Context, node: Extract<Node, { type: 'attribute' | 'item' }>): void {
  const { object } = node;
  if (object.type !== 'item' || object.object.type !== 'name' || object.object.name !== 'hostvars')
    return;
  const name = node.type === 'attribute' ? node.name : tryValue(context, node.key)?.value;
  const hosts = tryValue(context, object.key) ? null : evaluateNode(context, object.object);
  if (typeof name !== 'string' || !isDict(hosts)) return;
  for (const { value } of hosts.entries.values()) {
    const own = tryQuietly(context, () =>
      getAttribute(context.run, force(context.run, value), name),
    );
    if (own !== undefined) noteValue(context, codeOf(context, node), own.value);
  }
}

/** Makes a value an input, with those parts of it that are known. */
export function noteValue(context: Context, name: string, raw: Raw): void {
  const text = fingerprint(context, context.run, raw);
  context.host.inputs().push({ kind: 'decides', name, text });
}

function fingerprint(context: Context, run: Run, raw: Raw): string {
  spend(run.budget);
  const inner = (part: Raw): string => deeper(run, () => fingerprint(context, run, part));
  const print = (): string => {
    const value = force(run, raw);
    if (isUndefined(value)) throw errorOf(value);
    if (isSequence(value)) return `[${value.items.map(inner).join()}]`;
    if (!isDict(value)) return isObject(value) && value.kind === 'callable' ? '' : repr(run, value);
    return `{${Array.from(value.entries.values(), (one) => inner(one.key) + inner(one.value)).join()}}`;
  };
  return tryQuietly(context, print)?.value ?? '?';
}
