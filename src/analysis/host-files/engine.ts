/**
 * The *engine* renders the templates of tasks. A part that only a run knows becomes a *hole*, so with `port: 80`, the
 * text `{{ port }} on {{ ansible_fqdn }}` gives `80 on ⟦ansible_fqdn⟧`. The engine also records the *inputs* of each
 * expression, which are the values, files and unset names that it has read.
 *
 * `createEngine` wires four parts together:
 * - the evaluator (`../templates/`) gives the values of variables;
 * - the file interpreter (`formats/jinja/`) runs the Jinja of a file, and leaves the holes;
 * - the `Watcher` below keeps track of the expression that is being evaluated, and collects notes on its result;
 * - the `Recorder` below adds each read to the inputs of that expression.
 */
import { oncePerObject } from '../../base/data/memo.js';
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
import { createFrame, type Frame, innermost, addInput } from '../templates/frames.js';
import type { ResultNote } from '../templates/notes.js';
import { addOldCoreNote } from '../templates/old-cores.js';
import { holdsUnlogged } from '../templates/origin.js';
import { parsedOf, type ParsedTemplate, findSoleOutput } from '../templates/parse-template.js';
import type { SecretOptions } from '../templates/read-secret.js';
import type { TemplateScope } from '../templates/scopes.js';
import { listOrderNotes } from '../templates/result-order.js';
import type { Input, Inputs, Segment } from './model.js';
import { effortOf, type Effort } from './effort.js';
import { findFactName } from '../templates/fact-keys.js';

/** The functions of an engine that evaluate Jinja work only inside a call of `evaluate`. */
export interface Engine
  extends
    Pick<Evaluator, 'openScope' | 'scopeInHostvars' | 'isWritten'>,
    Pick<Watcher, 'observe' | 'leniently'>,
    Pick<Recorder, 'inputs' | 'note' | 'noteUnset' | 'findOwner'> {
  /** The version and settings of the installed Ansible. */
  readonly controller: Controller;
  /** True if the installed ansible-core is older than 2.19. */
  readonly isOldCore: boolean;
  /** Counts the expressions and reads so far. */
  readonly effort: Effort;
  /** True if holes get all their inputs, so that they can be compared. */
  readonly isCompared: boolean;
  /** The expression of a text that is one `{{ … }}`. */
  readonly parseOutput: (text: string) => Expression | undefined;
  /** Runs the action as one evaluation. Undefined if it exceeds the limits on work. Calls must not be nested. */
  readonly evaluate: <T>(action: () => T) => T | undefined;
  /** Gives another engine with the same options. */
  readonly createTwin: () => Engine;
  /** The items of `loop`, or of `with_PLUGIN`. */
  readonly listItems: (
    scope: TemplateScope,
    plugin: string | undefined,
    terms: Raw,
  ) => Captured<readonly LoopItem[]> | FileFailure;
  /** The value of an expression, with its inputs. The parts of a list or map are not evaluated yet. */
  readonly capture: (
    scope: TemplateScope,
    expression: Expression,
    given?: Raw,
  ) => Captured | FileFailure;
  readonly render: (scope: TemplateScope, file: NamedText, use: Use) => Rendering;
  /** Renders a string in YAML, such as an argument. It can read `given` under the name `givenName`. */
  readonly renderText: (scope: TemplateScope, text: string, given?: Raw) => Rendering;
  readonly convert: Converter;
}

export type Rendering = readonly Segment[] | FileFailure;

/** The variable, argument or loop that has a template as its value, or as a part of that. */
interface TemplateOwner {
  readonly name: string;
  /** True if any value with this text is a secret, or lies under the name of one. */
  readonly isSecret: boolean;
}

/** What the expressions of an action have found beside their results. */
interface Observed {
  /** Why a play may get another result, by the text of each note. */
  readonly notes: Map<string, ResultNote>;
  /** The names and keys that `leniently` has turned into holes. */
  readonly excused: Set<string>;
}

/** Under this name, a template reads the value that `renderText` or `capture` is given. */
export const givenName = '_given';

export const givenTemplate = `{{ ${givenName} }}`;

/** The expression with which `capture` evaluates the value that it is given. */
export const givenExpression: Expression = {
  text: givenName,
  node: { type: 'name', name: givenName, start: 0, end: givenName.length },
};

interface EngineOptions extends SecretOptions {
  readonly controller: Controller;
  readonly isCompared?: boolean | undefined;
}

/** The cache of parsed templates. Its key, `texts`, is shared by both sides of a comparison and by all edits. */
const parsedFilesOf = oncePerObject((_texts: object): ParsedFiles => new Map());

/** All evaluations of one engine share the limits on work. */
export function createEngine(plays: Interpreter, options: EngineOptions): Engine {
  const { project, hosts } = plays;
  const { controller } = options;
  const isOldCore = controller.oldCore !== undefined;
  const { texts } = project.files.all;
  const effort = effortOf(project);
  // The evaluator needs these two, and they need its stack. So they get functions that reach it once it exists.
  const watcher = createWatcher(() => stack, controller, effort);
  const recorder = createRecorder(() => evaluator.parts, effort);

  // An undefined name is *excused* if it becomes a hole instead of an error.
  const excuse = (name: string): Unknown | undefined =>
    recorder.excuseByUnread(name) ?? watcher.excuseLeniently(name);
  // `readsDiffering` is true once an expression has read something that a core before 2.19 may evaluate differently.
  const core = { isOld: isOldCore, readsDiffering: () => innermost(stack).readsDiffering };
  const interpreter = createFileInterpreter(
    { ...watcher, ...recorder, excuse, core, findFactName, injectsFacts: controller.injectsFacts },
    parsedFilesOf(texts),
  );
  // The scopes of `scopes.ts` supply all variables, so the inventory of the evaluator has none.
  const evaluator: Evaluator = createEvaluator(
    { files: [], read: hosts.read, controller, variablesOf: () => ({ get: () => undefined }) },
    {
      ...options,
      interpreter,
      parsed: parsedOf(texts),
      isForNames: true,
      noteRead: recorder.noteRead,
    },
  );
  const { convert, lookUp, finish, stack, parse } = evaluator.parts;
  /** What the renderer needs to look up the variables and files of a scope. */
  const surroundingsOf = (scope: TemplateScope, given?: Raw): Surroundings => ({
    lookUp: (name) => (name === givenName ? given : lookUp(scope, name)),
    finder: finderOf(stack, scope),
  });
  return {
    ...evaluator,
    ...watcher,
    ...recorder,
    effort,
    controller,
    isOldCore,
    convert,
    isCompared: options.isCompared === true,
    createTwin: () => createEngine(plays, options),
    parseOutput: (text) => findOutput(parse(text)),
    listItems: (scope, plugin, terms) =>
      interpreter.listItems(plugin, terms, finderOf(stack, scope)),
    capture: (scope, expression, given) =>
      interpreter.capture(expression, surroundingsOf(scope, given)),
    render: (scope, file, use) => interpreter.renderFile(file, use, surroundingsOf(scope)),
    renderText: (scope, text, given) =>
      interpreter.renderFile({ name: '', text }, 'argument', surroundingsOf(scope, given)),
    evaluate<T>(action: () => T) {
      let result: T | undefined;
      // `finish` runs a function under the limits on work, and wants a Jinja value from it, which is not used here.
      finish(nowhere, () => {
        result = action();
        return null;
      });
      return result;
    },
  };
}

function findOutput(parsed: ParsedTemplate): Expression | undefined {
  if (parsed.obstacle) return undefined;
  const node = findSoleOutput(parsed.template);
  return node && { text: parsed.template.text, node };
}

interface Watcher extends Required<Pick<FileHost, 'watch' | 'shareLoop'>> {
  /** Runs the action, and gives what it has found beside its result. */
  readonly observe: <T>(action: () => T) => Observed & { readonly result: T };
  /** During the action, a name that nothing sets is a hole, and no error. */
  readonly leniently: <T>(action: () => T) => T;
  /** Inside `leniently`, gives the unknown value for such a name, and tells the observer of it. */
  readonly excuseLeniently: (name: string) => Unknown | undefined;
}

const readsSecret: Input = { kind: 'secret', name: '', text: '' };

/**
 * `watch` runs one expression of a file with a *frame* of its own on the stack, which is the record of what it reads
 * (`../templates/frames.ts`). `observe` collects the *notes* of all expressions in an action, which say why a real run
 * may get another result.
 */
function createWatcher(getStack: () => Frame[], { oldCore }: Controller, effort: Effort): Watcher {
  let observed: Observed | undefined;
  let isLenient = false;
  const observe: Watcher['observe'] = (action) => {
    const outer = observed;
    const inner: Observed = { notes: new Map(), excused: new Set() };
    observed = inner;
    try {
      return { ...inner, result: action() };
    } finally {
      observed = outer;
    }
  };
  /** A loop over `hostvars` often gives the same text in the files of all hosts, so `shareLoop` caches that text. */
  const renderedLoops = oncePerObject(
    (_hostvars: object) => new Map<object, Observed & { readonly result: readonly Segment[] }>(),
  );
  return {
    observe,
    shareLoop(loop, hostvars, render) {
      const shared = renderedLoops(hostvars).get(loop) ?? observe(render);
      // A text in which `leniently` has made holes is not cached, since it would fail outside of `leniently`.
      if (shared.excused.size === 0) renderedLoops(hostvars).set(loop, shared);
      for (const name of shared.excused) observed?.excused.add(name);
      for (const [text, note] of shared.notes) observed?.notes.set(text, note);
      return shared.result;
    },
    leniently(action) {
      const wasLenient = isLenient;
      isLenient = true;
      try {
        return action();
      } finally {
        isLenient = wasLenient;
      }
    },
    excuseLeniently(name) {
      if (!isLenient) return undefined;
      observed?.excused.add(name);
      return unknownFor('undefined', 'nothing sets it');
    },
    watch(action, node) {
      effort.expressions++;
      const stack = getStack();
      const frame = createFrame();
      const depth = stack.push(frame) - 1;
      try {
        action();
      } finally {
        stack.length = depth;
      }
      // Only two sorts of notes are passed on: that the result depends on an order which differs between runs, and that
      // the installed core is older than 2.19 and may give another result.
      const orderNotes = node ? listOrderNotes(node, frame.notes) : [];
      const notes =
        oldCore && frame.readsDiffering ? addOldCoreNote(orderNotes, oldCore) : orderNotes;
      for (const note of notes) observed?.notes.set(note.text, note);
      if (frame.isSecret || frame.readsHidden || frame.hasPassword) addInput(frame, readsSecret);
      return frame.inputs ?? [];
    },
  };
}

/** Records the inputs of the expression that is being evaluated. */
interface Recorder extends Pick<FileHost, 'inputs' | 'findLastTemplate'> {
  readonly note: (input: Input | Inputs) => void;
  /** Notes a value or template of a variable. Only a template comes with a scope. */
  readonly noteRead: (node: Node, path: Path, scope?: TemplateScope) => void;
  /** Notes a name that is not set. `listUnread` gives the files that may set it, if there are any. */
  readonly noteUnset: (input: Input, listUnread: () => Inputs) => void;
  /** The unknown value for a name that was just missed. Undefined unless a file that was not read may set it. */
  readonly excuseByUnread: (name: string) => Unknown | undefined;
  /** The variable whose value is this template, if one was read. */
  readonly findOwner: (template: string) => TemplateOwner | undefined;
}

function createRecorder(parts: () => Evaluator['parts'], effort: Effort): Recorder {
  const currentFrame = (): Frame => innermost(parts().stack);
  const inputs: Recorder['inputs'] = () => (currentFrame().inputs ??= []);
  // For the input of each unset name, the function that lists the unread files which may set it.
  const unreadOfUnset = new WeakMap<Input, () => Inputs>();
  // The text and scope of the template that each expression has read last. Undefined if it must stay hidden.
  const lastTemplates = new WeakMap<Frame, readonly [string, TemplateScope] | undefined>();
  const owners = new Map<string, TemplateOwner>();
  const isPasswordName = createPasswordTest();
  return {
    inputs,
    note: (input) => inputs().push(input),
    findOwner: (text) => owners.get(text),
    noteRead(node, path, scope) {
      effort.reads++;
      inputs().push(describeRead(node, path, scope !== undefined));
      if (scope === undefined || node.kind !== 'string') return;
      // The value is a template, and is remembered for `findLastTemplate` and `findOwner`.
      const isHidden = isRedacted(node) || isPasswordName(path) || holdsUnlogged(node);
      lastTemplates.set(currentFrame(), isHidden ? undefined : [node.value, scope]);
      // The parser may change the text, such as its line ends.
      const parsed = parts().parse(node.value);
      if (parsed.obstacle || owners.get(parsed.template.text)?.isSecret === true) return;
      owners.set(parsed.template.text, {
        // A path starts with the variable, or with `hostvars`, the host and the variable.
        name: String(path[0] === 'hostvars' ? path[2] : path[0]),
        isSecret: isHidden || path.some((key) => isPasswordName([key])),
      });
    },
    findLastTemplate() {
      const [text = '', scope] = lastTemplates.get(currentFrame()) ?? [];
      const { parse, lookUp, stack } = parts();
      const parsed = parse(text);
      if (scope === undefined || parsed.obstacle) return undefined;
      return {
        ...parsed.template,
        lookUp: (name) => lookUp(scope, name),
        finder: finderOf(stack, scope),
      };
    },
    noteUnset(input, listUnread) {
      unreadOfUnset.set(input, listUnread);
      inputs().push(input);
    },
    excuseByUnread(name) {
      const isMissed = (input: Input | Inputs): input is Input =>
        'kind' in input && input.kind === 'unset' && input.name === name;
      // Mostly the expression itself has missed the name, so the far longer inputs of its variables come second.
      const missed = inputs().findLast(isMissed) ?? listInputs(inputs()).findLast(isMissed);
      const unread = missed && unreadOfUnset.get(missed)?.();
      if (!unread?.length) return undefined;
      const isSecret = listInputs(unread).some(({ text }) => isVaultText(text));
      inputs().push(unread, isSecret ? [{ kind: 'secret', name, text: '' }] : []);
      return unknownFor(
        isSecret ? 'encrypted' : 'undefined',
        'a file that was not read may set it',
      );
    },
  };
}
