/** Joins the evaluator of variables with the renderer of files, and notes all that they read as inputs. */
import { once, oncePerObject } from '../../../base/data/memo.js';
import { isRedacted } from '../../../base/secrecy/secrecy.js';
import { isVaultText } from '../../../base/secrecy/vault-text.js';
import { textAt } from '../../../base/source/source.js';
import { pathText } from '../../../base/text/path-text.js';
import type { Node } from '../../../formats/yaml/node.js';
import type { Raw, Unknown } from '../../../inventory/expr/expressions.js';
import {
  createFileInterpreter,
  listInputs,
  parseVariable,
  type FileFailure,
  type FileHost,
  type FileInterpreter,
  type NamedText,
  type ParsedFiles,
  type Use,
} from '../../../inventory/expr/template-files.js';
import { keyOfValue } from '../../playbooks/nodes.js';
import type { Interpreter } from '../../plays/trace.js';
import type { Controller } from '../../templates/controller.js';
import { createPasswordTest, type Converter, type Path } from '../../templates/convert-value.js';
import { createEvaluator, type Evaluator } from '../../templates/evaluator.js';
import { createFrame, type Frame } from '../../templates/frames.js';
import type { SecretOptions } from '../../templates/read-secret.js';
import type { TemplateScope } from '../../templates/scopes.js';
import { decisive, unknownFor, type Input, type Inputs, type Segment } from './model.js';

/** All but `evaluate` work only during it. */
export interface Engine
  extends Pick<Evaluator, 'openScope' | 'isWritten'>, Pick<FileInterpreter, 'listItems'> {
  readonly isOldCore: boolean;
  /** One evaluation within the limits. Calls must not be nested. */
  readonly evaluate: <T>(finder: Finder, action: () => T) => T | undefined;
  readonly render: (
    scope: TemplateScope,
    file: NamedText,
    use: Use,
    given?: Raw,
  ) => readonly Segment[] | FileFailure;
  /** During the action, a name that nothing sets is a hole. */
  readonly leniently: <T>(action: () => T) => T;
  readonly convert: Converter;
  readonly note: (input: Input | Inputs) => void;
  /** `listUnread` gives the files that may set the name, if there are any. */
  readonly noteUnset: (input: Input, listUnread: () => Inputs) => void;
}

export type Finder = Pick<FileHost, 'load' | 'glob'>;

/** Under this name, a template reads the value that `render` is given. */
export const givenName = '_given';

export interface EngineOptions extends SecretOptions {
  readonly controller: Controller;
}

/** A template is parsed once for both sides of a comparison, and for all edits. */
const parsedTexts = oncePerObject((_texts: object) => ({
  files: new Map() as ParsedFiles,
  variables: { trees: new Map(), paths: new Map(), parseText: parseVariable },
}));

/** All its evaluations share their limits. */
export function createEngine({ project, hosts }: Interpreter, options: EngineOptions): Engine {
  const parsed = parsedTexts(project.files.all.texts);
  const inputs = createInputs(() => evaluator.parts);
  let [finder, isLenient]: [Finder | undefined, boolean] = [undefined, false];
  const interpreter = createFileInterpreter(
    {
      ...inputs,
      excuse: (name) => inputs.excuse(name, isLenient),
      load: (use, name) => finder?.load(use, name),
      glob: (pattern) => finder?.glob(pattern) ?? [],
    },
    parsed.files,
  );
  const variablesOf = once(() => ({ get: () => undefined }));
  const evaluator: Evaluator = createEvaluator(
    { files: [], read: hosts.read, controller: options.controller, variablesOf },
    {
      ...options,
      interpreter,
      parsed: parsed.variables,
      isForNames: true,
      noteRead: inputs.noteRead,
    },
  );
  const { convert, lookUp, evaluate } = evaluator.parts;
  return {
    ...evaluator,
    isOldCore: options.controller.oldCore !== undefined,
    listItems: interpreter.listItems,
    convert,
    noteUnset: inputs.noteUnset,
    note: (input) => inputs.inputs().push(input),
    evaluate<T>(own: Finder, action: () => T) {
      let result: T | undefined;
      [finder, isLenient] = [own, false];
      evaluate(() => (result = action()));
      return result;
    },
    leniently(action) {
      const before = isLenient;
      isLenient = true;
      const result = action();
      isLenient = before;
      return result;
    },
    render: (scope, file, use, given) =>
      interpreter.renderFile(file, use, (name) =>
        name === givenName ? given : lookUp(scope, name),
      ),
  };
}

interface Recorder
  extends Pick<FileHost, 'watch' | 'inputs' | 'findLastTemplate'>, Pick<Engine, 'noteUnset'> {
  readonly excuse: (name: string, isLenient: boolean) => Unknown | undefined;
  readonly noteRead: (node: Node, path: Path, scope?: TemplateScope) => void;
}

const readsSecret: Input = { kind: 'secret', name: '', text: '' };

function createInputs(parts: () => Evaluator['parts']): Recorder {
  const current = (): Frame => parts().stack.at(-1) ?? createFrame([], undefined);
  const inputs: Recorder['inputs'] = () => (current().inputs ??= []);
  const excuses = new WeakMap<Input, () => Inputs>();
  const last = new WeakMap<Frame, readonly [string, TemplateScope] | undefined>();
  const isPasswordName = createPasswordTest();
  return {
    inputs,
    watch(action) {
      const { stack } = parts();
      const frame = createFrame([], undefined);
      const depth = stack.push(frame) - 1;
      try {
        action();
      } finally {
        stack.length = depth;
      }
      const own = frame.inputs ?? [];
      if (frame.isSecret || frame.readsHidden || frame.hasPassword) own.push(readsSecret);
      return own;
    },
    noteRead(node, path, scope) {
      inputs().push(describeRead(node, path, scope !== undefined));
      if (scope === undefined || node.kind !== 'string') return;
      last.set(
        current(),
        isRedacted(node) || isPasswordName(path) ? undefined : [node.value, scope],
      );
    },
    findLastTemplate() {
      const [text = '', scope] = last.get(current()) ?? [];
      const parsed = parts().parse(text);
      if (scope === undefined || parsed.obstacle) return undefined;
      return { ...parsed.template, lookUp: (name) => parts().lookUp(scope, name) };
    },
    noteUnset(input, listUnread) {
      excuses.set(input, listUnread);
      inputs().push(input);
    },
    excuse(name, isLenient) {
      const missed = listInputs(inputs()).findLast(
        (one) => one.kind === 'unset' && one.name === name,
      );
      const unread = missed && excuses.get(missed)?.();
      if (unread === undefined || unread.length === 0)
        return isLenient ? unknownFor('undefined', 'nothing sets it') : undefined;
      const isSecret = listInputs(unread).some(({ text }) => isVaultText(text));
      inputs().push(unread, isSecret ? [{ kind: 'secret', name, text: '' }] : []);
      return unknownFor(
        isSecret ? 'encrypted' : 'undefined',
        'a file that was not read may set it',
      );
    },
  };
}

function describeRead(node: Node, path: Path, isTemplate: boolean): readonly Input[] {
  const name = pathText(path);
  if (isRedacted(node))
    return [{ kind: 'secret', name, text: '' }, decisive(name, keyOfValue(node))];
  if (!('value' in node)) return [];
  const text = String(node.value);
  if (isTemplate) return hasOwnText(text) ? [{ kind: 'string', name, text }] : [];
  if (typeof node.value !== 'string') return [{ kind: 'scalar', name, text }];
  // The result of a task may be made of other strings, and so does not pass for the value of a variable.
  return [
    {
      kind: 'string',
      name: node.kind === 'string' || textAt(node).includes(text) ? name : '',
      text,
    },
  ];
}

/** Whether a template has words outside its code, or strings that are not just keys. */
function hasOwnText(template: string): boolean {
  const outside = template.split(/\{[{%#]/).map((part, index) =>
    index === 0
      ? part
      : part
          .split(/[}%#]\}/)
          .slice(1)
          .join(),
  );
  return (
    /[\p{L}\d]/u.test(outside.join()) ||
    /["'][^"']*\w/.test(template.replaceAll(/\[["']\w+["']\]|\(["']\W*["']\)/g, ''))
  );
}
