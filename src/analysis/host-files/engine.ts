/**
 * The *engine* renders the templates of tasks. A part that only a run knows becomes a *hole*, so with `port: 80`, the
 * text `{{ port }} on {{ ansible_fqdn }}` gives `80 on ⟦ansible_fqdn⟧`. The engine also records the *inputs* of each
 * expression, which are the values, files and unset names that it has read.
 *
 * An engine has four components:
 * - the evaluator (`../templates/`) gives the values of variables;
 * - the file interpreter (`formats/jinja/`) runs the Jinja of a file, and leaves the holes;
 * - the watcher (`watcher.ts`) keeps track of the expression that is being evaluated, and collects notes on its result;
 * - the recorder (`recorder.ts`) adds each read to the inputs of that expression.
 */
import { oncePerObject } from '../../base/data/memo.js';
import { nowhere } from '../../base/source/source.js';
import type { Expression, Raw } from '../../formats/jinja/expressions.js';
import {
  createFileInterpreter,
  type FileFailure,
  type FileHost,
  type Captured,
  type LoopItem,
  type Surroundings,
  type NamedText,
  type ParsedFiles,
  type Use,
} from '../../formats/jinja/template-files.js';
import type { Interpreter } from '../plays/trace.js';
import type { Controller } from '../templates/controller.js';
import type { Converter } from '../templates/convert-value.js';
import { createEvaluator, type Evaluator } from '../templates/evaluator.js';
import { finderOf } from '../templates/finder.js';
import { type Frame, innermost } from '../templates/frames.js';
import { parsedOf, type ParsedTemplate, findSoleOutput } from '../templates/parse-template.js';
import type { SecretOptions } from '../templates/read-secret.js';
import type { TemplateScope } from '../templates/scopes.js';
import type { Segment } from './model.js';
import { effortOf, type Effort } from './effort.js';
import { findFactName } from '../templates/fact-keys.js';
import { createRecorder, type Recorder } from './recorder.js';
import { createWatcher, type Watcher } from './watcher.js';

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

/**
 * The cache of parsed template files, as `parsedOf` is that of the templates in variables. The key of both, `texts`, is
 * shared by both sides of a comparison and by all edits.
 */
const parsedFilesOf = oncePerObject((_texts: object): ParsedFiles => new Map());

/** All evaluations of one engine share the limits on work. */
export function createEngine(plays: Interpreter, options: EngineOptions): Engine {
  const { controller } = options;
  const { texts } = plays.project.files.all;
  const effort = effortOf(plays.project);

  // The evaluator is built last, from the other three components. Yet these need its `parts`, such as its stack of the
  // expressions that are being evaluated. So they get two getters, which they call only once the engine is in use.
  const getParts = (): Evaluator['parts'] => evaluator.parts;
  const getStack = (): Frame[] => getParts().stack;
  const watcher = createWatcher(getStack, controller, effort);
  const recorder = createRecorder(getParts, effort);
  const interpreter = createFileInterpreter(
    toCallbacks(watcher, recorder, controller, getStack),
    parsedFilesOf(texts),
  );
  const evaluator = createEvaluator(
    // The scopes of `scopes.ts` supply all variables, so the inventory of the evaluator has none.
    {
      files: [],
      read: plays.hosts.read,
      controller,
      variablesOf: () => ({ get: () => undefined }),
    },
    {
      ...options,
      interpreter,
      parsed: parsedOf(texts),
      // Only results matter here. This flag skips the check whether a core before 2.19 fails on an unread part of a
      // variable.
      isForNames: true,
      noteRead: recorder.noteRead,
    },
  );

  const { convert, lookUp, finish, stack, parse } = getParts();
  /** Lets the file interpreter look up the variables of a scope, and find files as the task of that scope would. */
  const surroundingsOf = (scope: TemplateScope, given?: Raw): Surroundings => ({
    lookUp: (name) => (name === givenName ? given : lookUp(scope, name)),
    finder: finderOf(stack, scope),
  });
  return {
    ...evaluator, // `openScope`, `scopeInHostvars`, `isWritten`
    ...watcher, // `observe`, `leniently`
    ...recorder, // `inputs`, `note`, `noteUnset`, `findOwner`
    effort,
    controller,
    isOldCore: !!controller.oldCore,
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

/** What the file interpreter reports its reads to, and what it asks about the installed Ansible. */
function toCallbacks(
  watcher: Watcher,
  recorder: Recorder,
  controller: Controller,
  getStack: () => Frame[],
): FileHost {
  return {
    ...watcher, // `watch`, `shareLoop`
    ...recorder, // `inputs`, `findLastTemplate`
    // An undefined name becomes a hole instead of an error if an unread file may set it, or inside `leniently`.
    excuse: (name) => recorder.excuseByUnread(name) ?? watcher.excuseLeniently(name),
    core: {
      isOld: !!controller.oldCore,
      // True once the current expression has read something that a core before 2.19 may evaluate differently.
      readsDiffering: () => innermost(getStack()).readsDiffering,
    },
    // `findFactName` maps the key `fqdn` of `ansible_facts` to the variable `ansible_fqdn`. Such variables exist only
    // with `injectsFacts`.
    findFactName,
    injectsFacts: controller.injectsFacts,
  };
}

function findOutput(parsed: ParsedTemplate): Expression | undefined {
  if (parsed.obstacle) return undefined;
  const node = findSoleOutput(parsed.template);
  return node && { text: parsed.template.text, node };
}
