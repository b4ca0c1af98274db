/** Joins the evaluator of variables with the renderer of files, and notes all that they read as inputs. */
import { once, oncePerObject } from '../../base/data/memo.js';
import { isRedacted } from '../../base/secrecy/secrecy.js';
import { isVaultText } from '../../base/secrecy/vault-text.js';
import { nowhere } from '../../base/source/source.js';
import type { Node } from '../../formats/yaml/node.js';
import type { Expression, Raw, Unknown } from '../../formats/jinja/expressions.js';
import {
  createFileInterpreter,
  listInputs,
  type FileFailure,
  type Captured,
  type LoopItem,
  type Surroundings,
  type FileHost,
  type NamedText,
  type ParsedFiles,
  type Use,
} from '../../formats/jinja/template-files.js';
import { describeRead } from '../playbooks/describe-read.js';
import type { Interpreter } from '../plays/trace.js';
import type { Controller } from '../templates/controller.js';
import {
  createPasswordTest,
  unknownFor,
  type Converter,
  type Path,
} from '../templates/convert-value.js';
import { createEvaluator, type Evaluator } from '../templates/evaluator.js';
import { finderOf } from '../templates/finder.js';
import { createFrame, type Frame } from '../templates/frames.js';
import type { ResultNote } from '../templates/notes.js';
import { addOldCoreNote } from '../templates/old-cores.js';
import { holdsUnlogged } from '../templates/origin.js';
import type { ParsedTemplate } from '../templates/parse-template.js';
import type { SecretOptions } from '../templates/read-secret.js';
import type { TemplateScope } from '../templates/scopes.js';
import { listOrderNotes } from '../templates/result-order.js';
import type { Input, Inputs, Segment } from './model.js';
import { effortOf, type Effort } from './effort.js';
import { findFactName } from '../templates/fact-keys.js';

/** All but `evaluate` work only during it. */
export interface Engine extends Pick<Evaluator, 'openScope' | 'scopeInHostvars' | 'isWritten'> {
  readonly controller: Controller;
  readonly isOldCore: boolean;
  readonly effort: Effort;
  /** True if holes get all their inputs, so that they can be compared. */
  readonly isCompared: boolean;
  /** The variable whose value is this template, if one was read. */
  readonly findOwner: (template: string) => TemplateOwner | undefined;
  /** The expression of a text that is one `{{ … }}`. */
  readonly parseOutput: (text: string) => Expression | undefined;
  /** One evaluation within the limits. Calls must not be nested. */
  readonly evaluate: <T>(action: () => T) => T | undefined;
  /** Gives another engine with the same options. */
  readonly createTwin: () => Engine;
  readonly listItems: (
    scope: TemplateScope,
    plugin: string | undefined,
    terms: Raw,
  ) => Captured<readonly LoopItem[]> | FileFailure;
  readonly capture: (
    scope: TemplateScope,
    expression: Expression,
    given?: Raw,
  ) => Captured | FileFailure;
  readonly render: (
    scope: TemplateScope,
    file: NamedText,
    use: Use,
    given?: Raw,
  ) => readonly Segment[] | FileFailure;
  /** Runs the action, and gives what it has found beside its result. */
  readonly observe: <T>(action: () => T) => Observed & { readonly result: T };
  /** During the action, a name that nothing sets is a hole. */
  readonly leniently: <T>(action: () => T) => T;
  readonly convert: Converter;
  readonly inputs: FileHost['inputs'];
  readonly note: (input: Input | Inputs) => void;
  /** `listUnread` gives the files that may set the name, if there are any. */
  readonly noteUnset: (input: Input, listUnread: () => Inputs) => void;
}

/** The variable, argument or loop that has a template as its value, or as a part of that. */
interface TemplateOwner {
  readonly name: string;
  /** True if any value with this text is a secret, or lies under the name of one. */
  readonly isSecret: boolean;
}

interface Observed {
  /** Why a play may get another result, by the text of each note. */
  readonly notes: Map<string, ResultNote>;
  /** The names and keys that `leniently` has turned into holes. */
  readonly excused: Set<string>;
}

/** Under this name, a template reads the value that `render` is given. */
export const givenName = '_given';

/** The expression with which `capture` evaluates the value that it is given. */
export const givenExpression: Expression = {
  text: givenName,
  node: { type: 'name', name: givenName, start: 0, end: givenName.length },
};

interface EngineOptions extends SecretOptions {
  readonly controller: Controller;
  readonly isCompared?: boolean | undefined;
}

/** A template is parsed once for both sides of a comparison, and for all edits. */
const parsedTexts = oncePerObject((_texts: object) => ({
  files: new Map() as ParsedFiles,
  variables: { trees: new Map(), paths: new Map() },
}));

/** All its evaluations share their limits. */
export function createEngine(plays: Interpreter, options: EngineOptions): Engine {
  const { project, hosts } = plays;
  const parsed = parsedTexts(project.files.all.texts);
  const inputs = createInputs(() => evaluator.parts, options.controller, effortOf(project));
  let isLenient = false;
  const interpreter = createFileInterpreter(
    { ...inputs, findFactName, excuse: (name) => inputs.excuse(name, isLenient) },
    parsed.files,
  );
  const variablesOf = once(() => ({ get: () => undefined }));
  const { noteRead } = inputs;
  const evaluator: Evaluator = createEvaluator(
    { files: [], read: hosts.read, controller: options.controller, variablesOf },
    { ...options, interpreter, parsed: parsed.variables, isForNames: true, noteRead },
  );
  const { convert, lookUp, finish, stack } = evaluator.parts;
  const surround = (scope: TemplateScope, given?: Raw): Surroundings => ({
    lookUp: (name) => (name === givenName ? given : lookUp(scope, name)),
    finder: finderOf(stack, scope),
  });
  return {
    ...evaluator,
    effort: effortOf(project),
    controller: options.controller,
    isOldCore: options.controller.oldCore !== undefined,
    isCompared: options.isCompared === true,
    parseOutput: (text) => findOutput(evaluator.parts.parse(text)),
    listItems: (scope, plugin, terms) =>
      interpreter.listItems(plugin, terms, finderOf(stack, scope)),
    capture: (scope, expression, given) => interpreter.capture(expression, surround(scope, given)),
    convert,
    createTwin: () => createEngine(plays, options),
    noteUnset: inputs.noteUnset,
    findOwner: inputs.findOwner,
    observe: inputs.observe,
    inputs: inputs.inputs,
    note: (input) => inputs.inputs().push(input),
    evaluate<T>(action: () => T) {
      let result: T | undefined;
      isLenient = false;
      finish(nowhere, () => {
        result = action();
        return null;
      });
      return result;
    },
    leniently(action) {
      const before = isLenient;
      isLenient = true;
      const result = action();
      isLenient = before;
      return result;
    },
    render: (scope, file, use, given) => interpreter.renderFile(file, use, surround(scope, given)),
  };
}

function findOutput(parsed: ParsedTemplate): Expression | undefined {
  if (parsed.obstacle) return undefined;
  const {
    text,
    statements: [only, other],
  } = parsed.template;
  return only?.type === 'output' && other === undefined ? { text, node: only.value } : undefined;
}

interface Recorder
  extends
    Pick<FileHost, 'core' | 'injectsFacts' | 'shareLoop' | 'watch' | 'inputs' | 'findLastTemplate'>,
    Pick<Engine, 'noteUnset' | 'observe' | 'findOwner'> {
  readonly excuse: (name: string, isLenient: boolean) => Unknown | undefined;
  readonly noteRead: (node: Node, path: Path, scope?: TemplateScope) => void;
}

const readsSecret: Input = { kind: 'secret', name: '', text: '' };

interface Watcher extends Pick<Recorder, 'watch' | 'observe' | 'shareLoop'> {
  readonly noteExcused: (name: string) => void;
}

/** Gives each expression of a file a frame of its own, and collects the notes of all of them. */
function createWatcher(
  parts: () => Evaluator['parts'],
  { oldCore }: Controller,
  effort: Effort,
): Watcher {
  let observed: Observed | undefined;
  const loops = oncePerObject(
    (_hostvars: object) => new Map<object, Observed & { readonly result: readonly Segment[] }>(),
  );
  const watcher: Watcher = {
    shareLoop(loop, hostvars, render) {
      const shared = loops(hostvars).get(loop) ?? watcher.observe(render);
      if (shared.excused.size === 0) loops(hostvars).set(loop, shared);
      for (const name of shared.excused) observed?.excused.add(name);
      for (const [text, note] of shared.notes) observed?.notes.set(text, note);
      return shared.result;
    },
    noteExcused: (name) => observed?.excused.add(name),
    observe(action) {
      const outer = observed;
      const inner = (observed = {
        notes: new Map<string, ResultNote>(),
        excused: new Set<string>(),
      });
      try {
        return { ...inner, result: action() };
      } finally {
        observed = outer;
      }
    },
    watch(action, node) {
      effort.expressions++;
      const { stack } = parts();
      const frame = createFrame([], undefined);
      const depth = stack.push(frame) - 1;
      try {
        action();
      } finally {
        stack.length = depth;
      }
      const ofOrder = node ? listOrderNotes(node, frame.notes) : [];
      const notes = oldCore && frame.readsDiffering ? addOldCoreNote(ofOrder, oldCore) : ofOrder;
      for (const note of notes) observed?.notes.set(note.text, note);
      const own = frame.inputs ?? [];
      if (frame.isSecret || frame.readsHidden || frame.hasPassword) own.push(readsSecret);
      return own;
    },
  };
  return watcher;
}

interface Owners extends Pick<Engine, 'findOwner'> {
  readonly noteTemplate: (text: string, path: Path, isHidden: boolean) => void;
}

/** Remembers for each template that is read whose value it is. */
function createOwners(isPasswordName: (path: Path) => boolean): Owners {
  const owners = new Map<string, TemplateOwner>();
  return {
    findOwner: (text) => owners.get(text),
    noteTemplate(text, path, isHidden) {
      if (owners.get(text)?.isSecret === true) return;
      const name = String(path[0] === 'hostvars' ? path[2] : path[0]);
      owners.set(text, { name, isSecret: isHidden || path.some((key) => isPasswordName([key])) });
    },
  };
}

function createInputs(
  parts: () => Evaluator['parts'],
  controller: Controller,
  effort: Effort,
): Recorder {
  const { noteExcused, ...watcher } = createWatcher(parts, controller, effort);
  const current = (): Frame => parts().stack.at(-1) ?? createFrame([], undefined);
  const inputs: Recorder['inputs'] = () => (current().inputs ??= []);
  const excuses = new WeakMap<Input, () => Inputs>();
  const last = new WeakMap<Frame, readonly [string, TemplateScope] | undefined>();
  const isOld = controller.oldCore !== undefined;
  const isPasswordName = createPasswordTest();
  const { noteTemplate, findOwner } = createOwners(isPasswordName);
  return {
    inputs,
    ...watcher,
    findOwner,
    injectsFacts: controller.injectsFacts,
    core: { isOld, readsDiffering: () => current().readsDiffering },
    noteRead(node, path, scope) {
      effort.reads++;
      inputs().push(describeRead(node, path, scope !== undefined));
      if (scope === undefined || node.kind !== 'string') return;
      const isHidden = isRedacted(node) || isPasswordName(path) || holdsUnlogged(node);
      last.set(current(), isHidden ? undefined : [node.value, scope]);
      // The parser may change the text, such as its line ends.
      const parsed = parts().parse(node.value);
      if (!parsed.obstacle) noteTemplate(parsed.template.text, path, isHidden);
    },
    findLastTemplate() {
      const [text = '', scope] = last.get(current()) ?? [];
      const parsed = parts().parse(text);
      if (scope === undefined || parsed.obstacle) return undefined;
      return {
        ...parsed.template,
        lookUp: (name) => parts().lookUp(scope, name),
        finder: finderOf(parts().stack, scope),
      };
    },
    noteUnset(input, listUnread) {
      excuses.set(input, listUnread);
      inputs().push(input);
    },
    excuse(name, isLenient) {
      const isMissed = (input: Input | Inputs): input is Input =>
        'kind' in input && input.kind === 'unset' && input.name === name;
      // The name was mostly missed in this frame, and all that its variables have read may be far more.
      const missed = inputs().findLast(isMissed) ?? listInputs(inputs()).findLast(isMissed);
      const unread = missed && excuses.get(missed)?.();
      if (unread === undefined || unread.length === 0) {
        if (isLenient) noteExcused(name);
        return isLenient ? unknownFor('undefined', 'nothing sets it') : undefined;
      }
      const isSecret = listInputs(unread).some(({ text }) => isVaultText(text));
      inputs().push(unread, isSecret ? [{ kind: 'secret', name, text: '' }] : []);
      return unknownFor(
        isSecret ? 'encrypted' : 'undefined',
        'a file that was not read may set it',
      );
    },
  };
}
