/** Macros, blocks, and the statements that name other template files. */
import { fail, failWithSafeMessage, withSpan } from '../error.js';
import { evaluateNode } from '../evaluate.js';
import { dumpJson } from '../json.js';
import type { FileStatement, Node, Statement } from '../nodes.js';
import { bodiesOf } from '../parts.js';
import { deeper } from '../repr.js';
import { force, requireDefined } from '../run.js';
import { holdsTemplate } from '../template-markers.js';
import {
  dictOf,
  isDict,
  isObject,
  isSequence,
  tuple,
  undefinedValue,
  type Callable,
  type Raw,
  type Unknown,
  type Value,
} from '../values.js';
import { attempt, capture, codeOf, toRaw, withInputs } from './capture.js';
import { inFile, innerFrame, type Frame, type Macro } from './frame.js';
import { asItems } from './list-items.js';
import { withLastNewlines } from './newlines.js';
import { applyOptions } from './options.js';
import { variableLayout } from './parse-file.js';
import { anything, type NamedText, type Segment } from './segments.js';

const macros = new WeakMap<object, Macro>();

export function toCallable(macro: Macro): Callable {
  const callable: Callable = { kind: 'callable', name: macro.definition.name, self: undefined };
  macros.set(callable, macro);
  return callable;
}

export function findMacro(value: Value): Macro | undefined {
  return isObject(value) ? macros.get(value) : undefined;
}

export interface MacroArguments {
  readonly positional: readonly Raw[];
  readonly named: ReadonlyMap<string, Raw>;
}

export function renderMacro(macro: Macro, args: MacroArguments, output: Frame['output']): void {
  const { name, parameters, body, type } = macro.definition;
  const frame = innerFrame(macro.frame, output);
  const isKnown = (key: string): boolean => parameters.some((one) => one.name === key);
  if (args.positional.length > parameters.length || ![...args.named.keys()].every(isKnown))
    fail('unsupported', `the macro \`${name}\` gets more arguments than it names`);
  // A macro without further arguments still has the names for them.
  if (type === 'macro') frame.locals.set('varargs', tuple([])).set('kwargs', dictOf([]));
  for (const [index, { name: key, fallback }] of parameters.entries()) {
    const given = index < args.positional.length ? args.positional[index] : args.named.get(key);
    const otherwise = (): Raw =>
      fallback
        ? toRaw(
            frame,
            capture(frame, fallback, (value) => value),
          )
        : undefinedValue(`parameter '${key}' was not provided`, { isSafeToShow: true });
    frame.locals.set(key, given === undefined ? otherwise() : given);
  }
  const definitions = type === 'block' ? (frame.blocks.get(name) ?? []) : [];
  const parent = definitions[definitions.indexOf(macro) + 1];
  if (parent !== undefined) frame.locals.set('super', toCallable(parent));
  inFile(frame, () => {
    deeper(frame.run, () => {
      frame.renderBody(frame, body);
    });
  });
}

const noArguments: MacroArguments = { positional: [], named: new Map() };

/**
 * Who renders a text: the action `template`, the same of a core before 2.19, its lookup, or a task that has
 * it as an argument. From 2.19, a result that is one number or list loses the newline of its template.
 */
export type Use = 'template' | 'old template' | 'lookup' | 'argument';

export function renderWhole(frame: Frame, file: NamedText, use: Use): readonly Segment[] {
  const given = use === 'argument' ? variableLayout : frame.layout;
  const layout = file.options ? applyOptions(given, file.options) : given;
  if (use !== 'old template' && !holdsTemplate(file.text) && layout.delimiters === undefined)
    return [{ kind: 'text', text: file.text }];
  renderTemplate({ ...frame, layout }, file, false);
  const { output, run } = frame;
  const [only, second] = output;
  if (use === 'old template' || second !== undefined) return withLastNewlines(output, file.text);
  if (only?.kind !== 'value' || typeof only.value === 'string')
    return only === undefined ? [] : withLastNewlines(output, file.text);
  if (use !== 'argument' || !(isDict(only.value) || isSequence(only.value))) return output;
  const options = { indent: undefined, sortKeys: false, ascii: true, separators: undefined };
  return [{ ...only, text: dumpJson(run, only.value, options), typedText: only.text }];
}

/** Renders a file into the output of the frame, and sets its names there. */
function renderTemplate(outer: Frame, file: NamedText, isInner: boolean): void {
  const { text, statements, layout } = inFile(file, () => outer.parse(file, outer.layout, isInner));
  const frame: Frame = { ...outer, name: file.name, text, layout };
  for (const definition of listBlocks(statements))
    frame.blocks.set(definition.name, [
      ...(frame.blocks.get(definition.name) ?? []),
      { frame, definition },
    ]);
  if (frame.blocks.size > 0)
    frame.locals.set('self', { kind: 'unknown', reason: '`self` is not supported' });
  const index = statements.findIndex((one) => fileStatementOf(one)?.type === 'extends');
  const parent = fileStatementOf(statements[index]);
  inFile(frame, () => {
    deeper(frame.run, () => {
      frame.renderBody(frame, parent ? statements.slice(0, index) : statements);
      if (parent?.type !== 'extends') return;
      const rest = statements.slice(index + 1).filter((one) => !isOutput(one));
      frame.renderBody({ ...frame, output: [] }, rest);
      enter(frame, parent.file, frame);
    });
  });
}

function fileStatementOf(statement: Statement | undefined): FileStatement | undefined {
  return statement?.type === 'of file' ? statement.statement : undefined;
}

function isOutput(statement: Statement): boolean {
  return statement.type === 'output' || fileStatementOf(statement)?.type === 'block';
}

function listBlocks(statements: readonly Statement[]): readonly Macro['definition'][] {
  return statements.flatMap((statement) => {
    const own = fileStatementOf(statement);
    return own?.type === 'block' ? [own, ...listBlocks(own.body)] : listBlocks(bodiesOf(statement));
  });
}

/** Renders the file that a node names into `target`. If that is not known, it leaves a hole, and gives the reason. */
function enter(frame: Frame, node: Node, target: Frame, mayBeMissing = false): Unknown | undefined {
  const loaded = capture(frame, node, (value) => {
    for (const raw of asItems(requireDefined(value))) {
      const name = force(frame.run, raw);
      const { load } =
        frame.finder ?? fail('unsupported', 'other templates are only read by Ansible');
      const file = typeof name === 'string' ? load('include', name) : undefined;
      if (file !== undefined) return file;
    }
    return mayBeMissing
      ? undefined
      : withSpan(node, () =>
          failWithSafeMessage('value', `the template ${codeOf(frame, node)} does not exist`),
        );
  });
  if (loaded.unknown !== undefined)
    target.output.push({
      kind: 'hole',
      written: `include ${codeOf(frame, node)}`,
      ...loaded,
      inputs: [loaded.inputs, anything],
    });
  else if (loaded.value !== undefined) renderTemplate(target, loaded.value, true);
  return loaded.unknown;
}

export function renderFileStatement(
  frame: Frame,
  statement: Exclude<FileStatement, { type: 'set attribute' | 'with' }>,
): void {
  switch (statement.type) {
    case 'macro':
      frame.locals.set(statement.name, toCallable({ frame, definition: statement }));
      return;
    case 'block': {
      const [own = { frame, definition: statement }] = frame.blocks.get(statement.name) ?? [];
      renderMacro(own, noArguments, frame.output);
      return;
    }
    case 'include':
      enter(frame, statement.file, withoutBlocks(frame, frame.output), statement.ignoresMissing);
      return;
    case 'call':
      return withSpan(statement.call, () =>
        failWithSafeMessage('unsupported', 'the statement `call` is not supported'),
      );
    case 'extends':
      return fail('unsupported', '`extends` inside another statement is not supported');
    case 'import': {
      const alone = { ...frame, locals: new Map(), lookup: () => undefined };
      const module = withoutBlocks(statement.hasContext ? frame : alone, []);
      const unknown = enter(frame, statement.file, module);
      for (const { name, alias } of statement.names)
        frame.locals.set(
          alias,
          unknown ? withInputs(frame, unknown, [anything]) : findExport(module, name),
        );
    }
  }
}

function withoutBlocks(frame: Frame, output: Frame['output']): Frame {
  return { ...innerFrame(frame, output), blocks: new Map() };
}

function findExport({ locals }: Frame, name: string | undefined): Raw {
  if (name === undefined) return { ...dictOf(locals), isNamespace: true };
  const raw = locals.get(name);
  return raw === undefined
    ? undefinedValue(`the imported file lacks '${name}'`, { isSafeToShow: true })
    : raw;
}

/** Renders `{{ macro(…) }}` with its holes. False if the node is no such call. */
export function renderCall(frame: Frame, node: Node): boolean {
  if (node.type !== 'call' || node.args.star || node.args.starStar) return false;
  const { callee, args } = node;
  const root = callee.type === 'attribute' ? callee.object : callee;
  if (root.type !== 'name' || !frame.locals.has(root.name)) return false;
  let macro: Macro | undefined;
  frame.host.watch(() => attempt(frame, () => (macro = findMacro(evaluateNode(frame, callee)))));
  if (macro === undefined) return false;
  const read = (argument: Node): Raw =>
    toRaw(
      frame,
      capture(frame, argument, (value) => value),
    );
  const named = new Map(args.named.map(({ name, value }) => [name, read(value)]));
  renderMacro(macro, { positional: args.positional.map(read), named }, frame.output);
  return true;
}
