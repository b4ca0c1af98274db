/**
 * Renders the statements of a template file to segments. Both sides of an unknown `if` are rendered, and the
 * body of an unknown `for` once. What they set becomes unknown.
 */
import { sorted, truthy } from '../compare.js';
import { failWithSafeMessage, JinjaError, withSpan } from '../error.js';
import { spend, spendText } from '../limits.js';
import type { Branch, FileStatement, Node, Statement, Target } from '../nodes.js';
import { partsOf, listOperands } from '../parts.js';
import { loopValue } from '../render.js';
import { force, rawItems, requireDefined } from '../run.js';
import {
  isDict,
  isObject,
  tuple,
  type Entry,
  type Key,
  type Raw,
  type Unknown,
  type Value,
} from '../values.js';
import { attempt, capture, codeOf, toRaw, withInputs, type Captured } from './capture.js';
import { innerFrame, joinSegments, type Frame } from './frame.js';
import { renderCall, renderFileStatement } from './other-files.js';
import { renderOutput } from './render-output.js';
import { decisive, type Input, type Inputs, type OpenBranch, type Segment } from './segments.js';

import { readsOnlyHosts } from './shared-loops.js';
import { eitherOf } from './holes.js';

type For = Extract<Statement, { type: 'for' }>;

export function renderBody(frame: Frame, statements: readonly Statement[]): void {
  for (const statement of statements) {
    spend(frame.run.budget);
    switch (statement.type) {
      case 'text':
        spendText(frame.run.budget, statement.text);
        frame.output.push({ kind: 'text', text: statement.text });
        break;
      case 'output':
        if (!renderCall(frame, statement.value)) renderOutput(frame, statement.value);
        break;
      case 'if':
        renderIf(frame, statement.branches);
        break;
      case 'for':
        renderLoop(frame, statement);
        break;
      case 'set':
        assign(frame, statement.targets, readAssigned(frame, statement.value));
        break;
      case 'set block': {
        const inner = innerFrame(frame, []);
        renderBody(inner, statement.body);
        const rendering = { segments: inner.output, hasGivenVariables: false };
        const resolve = (): Value => {
          frame.host.inputs().push({ kind: 'rendered', name: statement.name, text: '', rendering });
          return joinSegments(frame, inner.output);
        };
        frame.locals.set(statement.name, { kind: 'template', text: '', resolve });
        break;
      }
      case 'of file':
        if (statement.statement.type === 'set attribute') setAttribute(frame, statement.statement);
        else if (statement.statement.type === 'with') renderWith(frame, statement.statement);
        else renderFileStatement(frame, statement.statement);
    }
  }
}

function renderWith(frame: Frame, statement: Extract<FileStatement, { type: 'with' }>): void {
  const inner = innerFrame(frame);
  for (const { name, fallback } of statement.parameters)
    inner.locals.set(name, readAssigned(frame, fallback));
  renderBody(inner, statement.body);
}

function renderIf(frame: Frame, branches: readonly Branch[]): void {
  const open: { written: string; inputs: Inputs; body: readonly Statement[] }[] = [];
  let unknown: Unknown | undefined;
  for (const { test, body } of branches) {
    const result = test && decide(frame, test, unknown);
    if (result !== undefined && 'value' in result && !result.value) continue;
    if (unknown === undefined && result?.unknown === undefined) {
      renderBody(frame, body);
      return;
    }
    if (test === undefined || result?.unknown === undefined) {
      open.push({ written: 'else', inputs: [], body });
      break;
    }
    open.push({
      written: `${unknown ? 'elif' : 'if'} ${codeOf(frame, test)}`,
      inputs: result.inputs,
      body,
    });
    unknown ??= result.unknown;
  }
  if (unknown === undefined) return;
  const doubts = open.map(({ written, inputs }) => [decisive('', written), inputs]);
  const frames = open.map(({ body }) => renderPossible(innerFrame(frame, []), body, doubts));
  forgetNames(frame, frames, unknown, doubts);
  const toBranch = ({ written, inputs }: (typeof open)[number], index: number): OpenBranch => ({
    written,
    inputs,
    segments: frames[index]?.output ?? [],
  });
  if (frames.some(({ output }) => output.length > 0))
    frame.output.push({ kind: 'open', statement: 'if', unknown, branches: open.map(toBranch) });
}

/** After a condition that is not known, the next one only may be evaluated, and so only may fail. */
function decide(frame: Frame, test: Node, before: Unknown | undefined): Captured<boolean> {
  try {
    const result = capture(frame, test, (value) => withSpan(test, () => truthy(value)));
    return result.unknown === undefined ? result : (decideByPart(frame, test, result) ?? result);
  } catch (error) {
    if (before === undefined || !isFailure(error)) throw error;
    return { unknown: before, inputs: [] };
  }
}

/** `a and b` is false if either is, and `a or b` true, even if the other is not known. */
function decideByPart(
  frame: Frame,
  test: Node,
  whole: Captured<boolean> & { unknown: Unknown },
): Captured<boolean> | undefined {
  if (test.type !== 'logic' || frame.mutations.count() > 0) return undefined;
  const value = test.operator === 'or';
  const parts = listOperands(test, test.operator).map((part) => decide(frame, part, whole.unknown));
  return parts.some((part) => 'value' in part && part.value === value)
    ? { value, inputs: whole.inputs }
    : undefined;
}

function isFailure(error: unknown): error is JinjaError {
  return error instanceof JinjaError && !/^(?:limit|unsupported|syntax)$/.test(error.kind);
}

/** Renders statements that only may run. A failure in them is a hole. */
function renderPossible(frame: Frame, body: readonly Statement[], doubts: Inputs): Frame {
  const { depth } = frame.run;
  for (const statement of body)
    try {
      frame.mutations.asPossible(() => {
        renderBody(frame, [statement]);
      }, doubts);
    } catch (error) {
      if (!isFailure(error)) throw error;
      frame.run.depth = depth;
      const unknown: Unknown = { kind: 'unknown', reason: 'the template fails if it gets here' };
      frame.output.push({ kind: 'hole', written: 'fails', unknown, inputs: [] });
    }
  return frame;
}

/** Makes the names unknown that any of the branches has set. */
function forgetNames(
  frame: Frame,
  branches: readonly Frame[],
  unknown: Unknown,
  doubts: Inputs,
): void {
  const names = branches.flatMap(({ locals }) =>
    [...locals].flatMap(([name, raw]) => (frame.locals.get(name) === raw ? [] : name)),
  );
  const isAlwaysSet = (name: string): boolean =>
    branches.length > 1 && branches.every(({ locals }) => locals.has(name));
  for (const name of new Set(names)) {
    const options = [frame, ...branches].map(
      ({ locals }) => locals.get(name) ?? (isAlwaysSet(name) ? null : frame.lookup(name)) ?? null,
    );
    frame.locals.set(name, eitherOf(frame, options, unknown, doubts));
  }
}

function renderLoop(frame: Frame, statement: For): void {
  const { host, locals, mutations } = frame;
  const isShared =
    host.shareLoop &&
    readsOnlyHosts(statement) &&
    !locals.has('groups') &&
    !locals.has('hostvars') &&
    mutations.count() === 0;
  const hostvars = isShared ? (frame.lookup('hostvars') ?? null) : null;
  if (!isObject(hostvars)) {
    renderFor(frame, statement);
    return;
  }
  const render = (): readonly Segment[] => {
    const inner = innerFrame(frame, []);
    renderFor(inner, statement);
    return inner.output;
  };
  for (const segment of host.shareLoop?.(statement, hostvars, render) ?? [])
    frame.output.push(segment);
}

/** Names that are set inside a loop are removed after each iteration, as in Jinja2. */
function renderFor(frame: Frame, statement: For): void {
  const all = listLoopItems(frame, statement.iterable);
  if (all.unknown !== undefined) {
    renderOpenFor(frame, statement, all.unknown, all.inputs);
    return;
  }
  const enter = (item: Raw): Frame => {
    const inner = innerFrame(frame);
    assign(inner, statement.targets, item);
    return inner;
  };
  const { condition, body, otherwise = [] } = statement;
  const items = all.value.flatMap((raw) => {
    const item = withInputs(frame, raw, all.inputs);
    const test = condition && decide(enter(item), condition, undefined);
    return test && 'value' in test && !test.value ? [] : { item, test };
  });
  const doubt = items.find(({ test }) => test?.unknown)?.test?.unknown;
  const doubts = items.map(({ test }) => test?.inputs ?? []);
  const raws = items.map(({ item }) => item);
  for (const [index, { item, test }] of items.entries()) {
    const inner = enter(item);
    inner.locals.set('loop', doubt ? withInputs(frame, doubt, doubts) : loopValue(raws, index));
    renderBody(
      inner,
      test?.unknown ? [{ type: 'if', branches: [{ test: condition, body }] }] : body,
    );
  }
  if (items.length === 0) renderBody(innerFrame(frame), otherwise);
  else if (doubt !== undefined && otherwise.length > 0)
    frame.output.push({ kind: 'hole', written: 'else of a loop', unknown: doubt, inputs: doubts });
}

/** The values of a dict are not read until the body needs them, so that one secret does not hide the others. */
function listLoopItems(frame: Frame, node: Node): Captured<readonly Raw[]> {
  const { run } = frame;
  const isItems =
    node.type === 'call' && node.callee.type === 'attribute' && node.callee.name === 'items';
  const isSorted = node.type === 'filter' && node.name === 'dictsort' && partsOf(node).length === 1;
  const [owner] = isItems ? partsOf(node.callee) : partsOf(node);
  const toPairs = (value: Value): readonly Raw[] | undefined => {
    const entries = isDict(value) && !value.isNamespace ? [...value.entries.values()] : undefined;
    const keyOf = ({ key }: Entry): Value => (typeof key === 'string' ? key.toLowerCase() : key);
    return (entries && isSorted ? sorted(run, entries, keyOf) : entries)?.map((entry) =>
      tuple([entry.key, entry.value]),
    );
  };
  const pairs = (isItems || isSorted) && owner ? capture(frame, owner, toPairs) : undefined;
  if (pairs !== undefined && 'value' in pairs && pairs.value !== undefined)
    return { ...pairs, value: pairs.value };
  return capture(frame, node, (value) =>
    withSpan(node, () => [...rawItems(run, requireDefined(value))]),
  );
}

function renderOpenFor(frame: Frame, statement: For, unknown: Unknown, inputs: Inputs): void {
  const { targets, iterable, condition, body, otherwise } = statement;
  const written = `for ${targets.names.join(', ')} in ${codeOf(frame, iterable)}`;
  const doubts = [decisive('', written), inputs];
  const guarded: Statement[] = [{ type: 'if', branches: [{ test: condition, body }] }];
  const render = (): readonly Segment[] => {
    const inner = innerFrame(frame, []);
    for (const name of [...targets.names, 'loop'])
      inner.locals.set(name, withInputs(frame, unknown, [inputs, decisive('', name)]));
    return renderPossible(inner, condition ? guarded : body, doubts).output;
  };
  // The next iteration sees what this one has changed.
  const before = frame.mutations.count();
  const first = render();
  const segments = frame.mutations.count() === before ? first : render();
  const branches: OpenBranch[] = [{ written, inputs, segments }];
  if (otherwise !== undefined) {
    const { output } = renderPossible(innerFrame(frame, []), otherwise, doubts);
    branches.push({ written: 'else', inputs: [], segments: output });
  }
  if (branches.some((branch) => branch.segments.length > 0))
    frame.output.push({ kind: 'open', statement: 'for', unknown, branches });
}

/** A string that the template sets counts like that of a variable, since it may be a secret. */
function readAssigned(frame: Frame, node: Node): Raw {
  const result = capture(frame, node, (value) => value);
  const own = listLiterals(node).map((text): Input => ({ kind: 'string', name: '', text }));

  return toRaw(frame, { ...result, inputs: [result.inputs, own] });
}

function listLiterals(node: Node): readonly string[] {
  if (node.type === 'constant') return typeof node.value === 'string' ? [node.value] : [];
  if (node.type === 'dict') return node.pairs.flatMap(({ value }) => listLiterals(value));
  const isBuilt = /^(?:list|tuple|concat|binary)$/.test(node.type);
  const parts = partsOf(node).slice(Number(node.type === 'conditional'));
  return isBuilt || node.type === 'conditional' ? parts.flatMap(listLiterals) : [];
}

function assign(frame: Frame, target: Target, raw: Raw): void {
  const { run, host, locals } = frame;
  const { names, unpack } = target;
  if (!unpack) {
    locals.set(names[0] ?? '', raw);
    return;
  }
  let parts: readonly Raw[] = [];
  const inputs = host.watch(() => {
    const outcome = attempt(frame, () => rawItems(run, requireDefined(force(run, raw))));
    parts = outcome.unknown ? names.map(() => outcome.unknown) : outcome.value;
  });
  if (parts.length !== names.length)
    withSpan(target, () =>
      failWithSafeMessage(
        'value',
        `an item cannot be unpacked into \`${names.join(', ')}\`, since it has another length`,
      ),
    );
  for (const [index, name] of names.entries())
    locals.set(
      name,
      withInputs(frame, parts[index] ?? null, [inputs, decisive('', String(index))]),
    );
}

function setAttribute(
  frame: Frame,
  { object, name, value }: Extract<FileStatement, { type: 'set attribute' }>,
): void {
  const owner = capture(frame, object, (own) => own);
  const raw = readAssigned(frame, value);
  if (owner.unknown !== undefined) return;
  if (!isDict(owner.value) || !owner.value.isNamespace)
    return withSpan(object, () =>
      failWithSafeMessage('type', 'only the attribute of a namespace can be set'),
    );
  const entries = owner.value.entries as Map<Key, Entry>;
  const doubts = frame.mutations.findDoubts();
  const unknown: Unknown = {
    kind: 'unknown',
    reason: 'only a run decides whether it is set',
    isUndecided: true,
  };
  const options = [entries.get(name)?.value ?? null, raw];
  entries.set(name, { key: name, value: doubts ? eitherOf(frame, options, unknown, doubts) : raw });
  frame.mutations.count(1);
}
