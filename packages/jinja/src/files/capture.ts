/**
 * Evaluates one expression of a file, together with what it reads. If it is not known, its formula
 * becomes an input, so that two holes can be compared.
 */
import { getItem } from '../access.js';
import { blame, JinjaError, UnknownSignal } from '../error.js';
import { evaluateNode, type Names } from '../evaluate.js';
import { truthy } from '../compare.js';
import { spend } from '../limits.js';
import { isMapAttribute } from '../methods/names.js';
import type { Node } from '../nodes.js';
import { partsOf } from '../parts.js';
import { shortName } from '../registry.js';
import { deeper, repr } from '../repr.js';
import { force, requireDefined } from '../run.js';
import {
  isDict,
  isObject,
  isSequence,
  isUndefined,
  tuple,
  type Raw,
  type Unknown,
  type Value,
} from '../values.js';
import { searchesWholeNames } from '../vars-lookup.js';
import { isMutation, type Mutations } from './mutations.js';
import {
  isName,
  isOfHostvars,
  isVolatile,
  listSettings,
  findUnreadInput,
  namesFacts,
  operationOf,
  readSelection,
  withShortName,
} from './operations.js';
import {
  anyPickedBy,
  anything,
  decisive,
  formula,
  volatile,
  type Input,
  failedFiles,
  type FileHost,
  type Inputs,
  type Finder,
} from './segments.js';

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
    let usedFrom = Infinity;
    try {
      outcome = attempt(context, () => {
        const value = evaluateNode(context, node);
        isMissing = isUndefined(value);
        if (!isMissing) usedFrom = context.host.inputs().length;
        return use(value);
      });
    } catch (error) {
      // The span of a failure in a variable points into the text of that variable.
      if (error instanceof JinjaError && !failedFiles.has(error)) error.span = node;
      blame(error, context.text, node);
      throw error;
    }
    if (outcome.unknown === undefined && !isMissing) return;
    const ofUse = context.host.inputs().slice(usedFrom);
    context.host.inputs().push(formula('', [formulaOf(context, node), ofUse]));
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
  return lazily(resolve);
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
export function balance(span: string): string {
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
  const { kind, message, subject, missingName } = error;
  if (kind === 'unsupported') return { kind: 'unknown', reason: message, subject };
  if (missingName !== undefined) return host.excuse(missingName);
  if ((kind === 'type' || kind === 'value') && mayPassOnOldCore(host, error))
    return {
      kind: 'unknown',
      reason: 'it fails from ansible-core 2.19 on, but may work on the installed version',
    };
  const name = subject ?? /has no attribute '([\w.-]+)'$/.exec(message)?.[1];
  return kind === 'undefined' && name !== undefined ? host.excuse(name) : undefined;
}

/** An old core gives a template's number as text, so `port + '1'` works there with `port: "{{ 40 * 2 }}"`. */
function mayPassOnOldCore({ core }: FileHost, error: JinjaError): boolean {
  return core?.isOld === true && (error.isOfNewCores || core.readsDiffering());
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

/** What remains of a node when its known parts are replaced by their values. What it may have changed becomes unknown. */
export function formulaOf(context: Context, node: Node): Input {
  return context.mutations.asPossible(() => reduce(context, node));
}

function reduce(context: Context, node: Node): Input {
  if (isName(node, 'hostvars') || isName(node, 'vars')) return readsAnything(context, node);
  const [result, read] = withReads(context, () => tryValue(context, node));
  if (result !== undefined)
    return noteValue(
      context,
      /^(?:name|attribute|item)$/.test(node.type) ? codeOf(context, node) : '',
      result.value,
      read,
    );
  if (node.type === 'name') return formula('', read, node.name);
  const special = reduceSpecial(context, node);
  if (special !== undefined) return special;
  const parts = partsOf(node)
    .map((part) => (node.type === 'call' ? withShortName(part) : part))
    .map((part) => reduce(context, part));
  if (isVolatile(node, codeOf(context, node))) parts.push(volatile);
  if (node.type !== 'call') return formula(operationOf(node), parts);
  const { callee } = node;
  if (isMutation(callee))
    context.mutations.giveUp(attempt(context, () => evaluateNode(context, callee.object)));
  const unread = findUnreadInput(node, read, codeOf(context, node));
  if (unread && !readsOneVariable(context, node)) context.host.inputs().push(unread);
  const settings = listSettings(node).map((name) => reduce(context, name));
  // A macro or a lookup reads more than its arguments.
  return formula(operationOf(node), [...parts, ...settings, read]);
}

/** Whether a lookup names the one variable that it reads, as `lookup('vars', 'port')` does. */
function readsOneVariable(context: Context, { args }: Extract<Node, { type: 'call' }>): boolean {
  const [plugin, term, other] = args.positional;
  if (plugin?.type !== 'constant' || term === undefined || other || args.star) return false;
  const kind = shortName(String(plugin.value));
  if (kind !== 'vars' && kind !== 'varnames') return false;
  // An option that is not known stops the call before it has read the variable.
  if (args.starStar || !args.named.every(({ value }) => tryValue(context, value))) return false;
  const name = tryValue(context, term)?.value;
  return kind === 'vars'
    ? typeof name === 'string' && /^\w+$/.test(name)
    : searchesWholeNames(kind, [name]);
}

function readsAnything(context: Context, node: Node): Input {
  context.host.inputs().push(anything);
  return decisive('', codeOf(context, node));
}

/** The result of the action, and what it has read. A name that nothing sets, such as a fact, stands for itself. */
function withReads<T>({ host }: Context, action: () => T): readonly [T, Inputs] {
  const { length } = host.inputs();
  const result = action();
  const read = host.inputs().slice(length);
  return [
    result,
    read.map((one) =>
      'kind' in one && one.kind === 'unset' ? unsetName(one.name, one.text) : one,
    ),
  ];
}

function unsetName(name: string, host: string): Input {
  return decisive('', `${name} of ${host}`);
}

function tryValue(context: Context, node: Node): { value: Value } | undefined {
  return tryQuietly(context, () => requireDefined(evaluateNode(context, node)));
}

/** For the nodes that do not depend on all their parts. */
function reduceSpecial(context: Context, node: Node): Input | undefined {
  if (node.type === 'attribute' || node.type === 'item') return reduceAccess(context, node);
  if (node.type === 'filter' && /(?:^|\.)(?:map|extract)$/.test(node.name))
    return reduceSelection(context, node) ?? reduceExtract(context, node);
  if (node.type !== 'conditional') return undefined;
  const test = tryQuietly(context, () => truthy(evaluateNode(context, node.test)));
  const taken = test && (test.value ? node.then : node.otherwise);
  return taken && reduce(context, taken);
}

function reduceAccess(
  context: Context,
  node: Extract<Node, { type: 'attribute' | 'item' }>,
): Input | undefined {
  const { object } = node;
  const key = node.type === 'attribute' ? node.name : tryValue(context, node.key)?.value;
  if (key === undefined && node.type === 'item' && isName(object, 'vars')) {
    context.host.inputs().push(anyPickedBy(codeOf(context, node)));
    return formula('item', [decisive('', 'vars'), reduce(context, node.key)]);
  }
  if (key === undefined) return undefined;
  const fact = typeof key === 'string' ? reduceFact(context, object, key) : undefined;
  if (fact !== undefined) return fact;
  const owner = tryValue(context, object);
  if (owner !== undefined) {
    const [, read] = withReads(context, () =>
      tryQuietly(context, () => getItem(context.run, owner.value, key)),
    );
    return formula('', read, codeOf(context, node));
  }
  const isMethod = node.type === 'attribute' && isMapAttribute(node.name);
  if (object.type !== 'item' || !isName(object.object, 'hostvars'))
    return formula(isMethod ? 'method' : 'item', [
      reduce(context, object),
      noteValue(context, '', key),
    ]);
  // With an unknown name, `hostvars[name].port` depends on the port of every known host.
  const hosts = evaluateNode(context, object.object);
  const entries = isDict(hosts)
    ? (hosts.listKnownValues?.() ?? Array.from(hosts.entries.values(), ({ value }) => value))
    : [];
  const values = entries.map((value) =>
    lazily(() => getItem(context.run, force(context.run, value), key)),
  );
  return formula('of host', [
    reduce(context, object.key),
    noteValue(context, codeOf(context, node), tuple([key, ...values])),
  ]);
}

/** A key of `ansible_facts`, also in `hostvars`, has the formula of the variable with that fact. */
function reduceFact(context: Context, facts: Node, key: string): Input | undefined {
  if (!namesFacts(facts)) return undefined;
  const name = context.host.findFactName?.(key);
  if (name === undefined) return undefined;
  if (facts.type !== 'attribute' && facts.type !== 'item') return unsetName(name, '');
  const variable = { ...facts, type: 'attribute', name } as const;
  return context.host.injectsFacts && isOfHostvars(facts.object)
    ? reduce(context, variable)
    : undefined;
}

/** `hosts | map('extract', hostvars, 'port')` depends on nothing else of these hosts. */
function reduceExtract(
  context: Context,
  node: Extract<Node, { type: 'filter' | 'test' }>,
): Input | undefined {
  const others = partsOf(node).filter((part) => !isName(part, 'hostvars'));
  const hosts =
    others.length < partsOf(node).length ? (tryValue(context, node.value)?.value ?? null) : null;
  if (!isSequence(hosts) || !others.every((part) => tryValue(context, part))) return undefined;
  const value: Node = { ...node.value, type: 'name', name: '' };
  // `map` stops at the first item that is not known.
  const values = hosts.items.map((item) => {
    const locals = new Map(context.locals).set('', { kind: 'list', items: [item] });
    return lazily(() => evaluateNode({ ...context, locals }, { ...node, value }));
  });
  return formula('extract', [
    ...others.map((part) => reduce(context, part)),
    noteValue(context, codeOf(context, node), tuple(values)),
  ]);
}

/** `hosts | map('extract', hostvars) | selectattr('a') | map(attribute='b')` depends only on these variables. */
function reduceSelection(
  context: Context,
  node: Extract<Node, { type: 'filter' | 'test' }>,
): Input | undefined {
  const selection = readSelection(node);
  const hosts = selection && tryValue(context, selection.hosts)?.value;
  if (selection === undefined || hosts === undefined || !isSequence(hosts)) return undefined;
  const { run } = context;
  const values = hosts.items.flatMap((host) =>
    selection.names.map((name) => lazily(() => getItem(run, force(run, host), name))),
  );
  const filters = selection.filters.map((one) =>
    formula(
      operationOf(one),
      partsOf(one)
        .slice(1)
        .map((part) => reduce(context, part)),
    ),
  );
  return formula('select', [...filters, noteValue(context, 'hostvars', tuple(values))]);
}

function lazily(resolve: () => Value): Raw {
  return { kind: 'template', text: '', resolve };
}

/**
 * Makes a value an input, and gives its formula: the parts that are known, and what the others depend on. An undefined
 * part, as in `[address]`, is evaluated already, so it depends on `origin`, which is what the whole has read.
 */
export function noteValue(context: Context, name: string, whole: Raw, origin: Inputs = []): Input {
  const { run } = context;
  const open: Input[] = [];
  const print = (value: Value): string => {
    if (isSequence(value)) return `[${value.items.map(printPart).join()}]`;
    if (isDict(value))
      return `{${Array.from(value.entries.values(), (one) => printPart(one.key) + printPart(one.value)).join()}}`;
    return isObject(value) && value.kind === 'callable'
      ? value.name + printPart(value.self ?? null)
      : repr(run, value);
  };
  const printPart = (raw: Raw): string => {
    spend(run.budget);
    const [text, read] = withReads(context, () =>
      tryQuietly(context, () => deeper(run, () => print(requireDefined(force(run, raw))))),
    );
    const isMissing = isObject(raw) && raw.kind === 'undefined';
    if (text === undefined) open.push(formula('?', isMissing ? origin : read));
    return text?.value ?? '?';
  };
  const input = decisive(name, printPart(whole));
  context.host.inputs().push(input);
  return formula('value', [input, ...open]);
}
