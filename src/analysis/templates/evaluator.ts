/**
 * Evaluates the templates in variables as ansible-core 2.19 and later do, without running anything. The result is an
 * `Evaluation`: the value, or the reason why it is not known, and whether a secret was read.
 *
 *     url: "https://{{ domain }}"
 *     domain: "{{ stage }}.example.com"
 *
 * For `url`, the Jinja interpreter looks up `domain` in the *scope*, the variables of one host. A variable that is a
 * template is a *placeholder*, which calls `resolve` when it is read. Each template is evaluated in a *frame*, which
 * records what it reads, so the frame of `domain` lies on that of `url` in a stack. A second host with the same `stage`
 * reuses both results. `resolve-template.ts` handles the frames, and this file turns their values into an `Evaluation`.
 */
import { asSensitive } from '../../base/secrecy/secrecy.js';
import type { Node, StringNode } from '../../formats/yaml/node.js';
import { nodeOfResult } from '../../inventory/expr/convert.js';
import type { Expression, Raw } from '../../formats/jinja/expressions.js';
import { createFileInterpreter, type FileInterpreter } from '../../formats/jinja/template-files.js';
import {
  createConverter,
  deferred,
  isTemplate,
  createPasswordTest,
  type Converter,
  type Path,
} from './convert-value.js';
import { finderOf } from './finder.js';
import { addOldCoreNote } from './old-cores.js';
import { createTrial } from './trial.js';
import { createFrame, inheritOrigin, type Frame, innermost } from './frames.js';
import {
  describeFailure,
  findEndlessValue,
  hideValues,
  tooDeep,
  allowForUnread,
} from './obstacles.js';
import type { Span } from '../../base/source/source.js';
import { createSecretReader, type SecretOptions } from './read-secret.js';
import { createScopes, findHidden, type TemplateScope, type Trial } from './scopes.js';
import {
  createParsed,
  createTemplateReader,
  type NamedPaths,
  type ParsedTemplates,
} from './parse-template.js';
import type { Evaluation, Lookup, TemplateInventory } from './template-inventory.js';
import { readResult, resolve, type FrameState } from './resolve-template.js';

export interface Evaluator extends Pick<State, 'openScope' | 'scopeInHostvars'> {
  readonly inventory: TemplateInventory;
  /** Evaluates a value of a host with all its templates. `path` names it in the chain of a cycle. */
  readonly evaluate: (scope: TemplateScope, node: Node, path: Path) => Evaluation;
  /**
   * Evaluates an expression, such as a condition. Its result gets the position `span`. With `asksInventory`, a name
   * such as `environment` is the host's variable even though Ansible would hide it.
   */
  readonly evaluateExpression: (
    scope: TemplateScope,
    expression: Expression,
    span: Span,
    asksInventory?: boolean,
  ) => Evaluation;
  /** What a template has looked up when it was evaluated in this scope, in order. */
  readonly listLookups: (scope: TemplateScope, node: StringNode) => readonly Lookup[];
  /** The names that the text of a template reads. It is not evaluated. */
  readonly listPaths: (text: string) => NamedPaths;
  /** Whether a name is written in a template that was evaluated, and so not computed from a value. */
  readonly isWritten: (name: string) => boolean;
  readonly parts: EvaluatorParts;
}

/** For a caller that drives the Jinja interpreter itself, as the renderer of files does. */
interface EvaluatorParts extends Pick<
  State,
  'stack' | 'parse' | 'interpreter' | 'convert' | 'lookUp'
> {
  /** Runs the action as one evaluation, whose result gets the position `span`. The other parts work only during it. */
  readonly finish: (span: Span, action: () => Raw) => Evaluation;
}

export interface EvaluatorOptions extends SecretOptions {
  /** Pass the same one to evaluators that are to share their limits. */
  readonly interpreter?: FileInterpreter | undefined;
  /** Pass the same to evaluators that read the same templates. */
  readonly parsed?: ParsedTemplates | undefined;
  /** True if only results matter, and not whether ansible-core before 2.19 fails on an unread part of a variable. */
  readonly isForNames?: boolean;
  /** Learns of each value and template that is read. With it, no result is reused for another scope. */
  readonly noteRead?: (node: Node, path: Path, scope?: TemplateScope) => void;
}

interface State extends FrameState {
  readonly convert: Converter;
  /** Undefined in the second evaluator, which makes the trials. */
  readonly trial: Trial | undefined;
}

/** The templates of one evaluator share the limits of the Jinja interpreter on work and size. */
export function createEvaluator(
  inventory: TemplateInventory,
  options: EvaluatorOptions = {},
): Evaluator {
  const parsed = options.parsed ?? createParsed();
  // A second evaluator tries the templates that Ansible evaluates although the result does not need them, such as the
  // other keys of a map. `failsAsWhole` says whether any template in a variable fails.
  const trial = createTrial(inventory, (withoutNotes) =>
    assembleEvaluator(withoutNotes, { parsed }),
  );
  return assembleEvaluator(
    inventory,
    { ...options, parsed },
    options.isForNames === true ? { ...trial, failsAsWhole: () => false } : trial,
  );
}

type OptionsWithCache = EvaluatorOptions & { readonly parsed: ParsedTemplates };

function assembleEvaluator(
  inventory: TemplateInventory,
  options: OptionsWithCache,
  trial?: Trial,
): Evaluator {
  const state = createState(inventory, options, trial);
  return {
    // The state supplies `openScope`, `scopeInHostvars`, `listPaths` and `isWritten`.
    ...state,
    inventory,
    parts: { ...state, finish: (span, action) => finish(state, span, action) },
    listLookups: (scope, node) => {
      const { lookups = [], indirect = [] } = scope.frames.get(node) ?? {};
      return [...lookups, ...indirect];
    },
    evaluate: (scope, node, path) => evaluateNode(state, scope, node, path),
    evaluateExpression: (scope, { text, node }, span, asksInventory = false) => {
      state.noteWritten(text);
      return finish(state, span, () =>
        state.interpreter.render(
          { text, statements: [{ type: 'output', value: node }] },
          {
            lookUp: (name) =>
              state.lookUp(scope, name, asksInventory ? findHidden(scope, name) : undefined),
            finder: finderOf(state.stack, scope),
          },
        ),
      );
    },
  };
}

function createState(
  inventory: TemplateInventory,
  options: OptionsWithCache,
  trial: Trial | undefined,
): State {
  const { interpreter = createFileInterpreter(), noteRead } = options;
  const stack: Frame[] = [];
  const currentFrame = (): Frame => innermost(stack);
  const isPasswordName = createPasswordTest();
  const secrets = createSecretReader(currentFrame, options);
  const convert = createConverter({
    // These callbacks mark the current frame as secret when a secret is read.
    ...secrets,
    isPasswordName,
    noteRead,
    noteOrigin: (origin) => {
      inheritOrigin(currentFrame(), origin);
    },
  });
  const state: State = {
    // `parse`, `listPaths`, `noteWritten` and `isWritten`.
    ...createTemplateReader(options.parsed),
    // `openScope`, `scopeInHostvars` and `lookUp`.
    ...createScopes(inventory, {
      current: currentFrame,
      convert,
      trial,
      spend: interpreter.spend,
      // A scope calls this when a template reads a placeholder. By then, `state` is complete.
      resolve: (scope, node, path) => {
        noteRead?.(node, path, scope);
        return readResult(state, scope, node, path);
      },
    }),
    interpreter,
    convert,
    isPasswordName,
    readSecret: secrets.readSecret,
    oldCore: inventory.controller?.oldCore,
    trial,
    stack,
    // `latest` lets one host reuse the frames of another, whose reads `noteRead` would then miss.
    latest: noteRead ? undefined : new Map(),
  };
  return state;
}

/** Implements `Evaluator.evaluate`, for a single template or for any other value with templates inside. */
function evaluateNode(state: State, scope: TemplateScope, node: Node, path: Path): Evaluation {
  const { oldCore, trial } = state;
  const evaluation = isTemplate(node)
    ? evaluateTemplate(state, scope, node, path)
    : finish(state, node, () => state.convert(node, path, scope));
  if (evaluation.kind === 'unknown')
    // Nesting that is too deep may come from a value that contains itself, which is the better reason to give.
    return evaluation.obstacle === tooDeep
      ? { ...evaluation, obstacle: findEndlessValue(scope, node, path) ?? tooDeep }
      : evaluation;
  // Before 2.19, Ansible evaluates a whole variable to read any part of it.
  return oldCore !== undefined && trial?.failsAsWhole(scope, String(path[0])) === true
    ? { ...evaluation, notes: addOldCoreNote(evaluation.notes, oldCore) }
    : evaluation;
}

/**
 * Evaluates a value that is one template. The result is kept in its frame, so hosts that share the frame share the
 * result too.
 */
function evaluateTemplate(
  state: State,
  scope: TemplateScope,
  node: StringNode,
  path: Path,
): Evaluation {
  // `finish` runs the placeholder that `deferred` makes. `frame` stays undefined if `resolve` throws, as it does
  // for an unknown value.
  let frame: Frame | undefined;
  const evaluation = finish(state, node, () =>
    deferred(() => {
      const value = resolve(state, scope, node, path);
      frame = scope.frames.get(node);
      // If the frame has its result already, that is returned below. Null then spares `finish` resolving the value.
      return frame?.evaluation === undefined ? value : null;
    }),
  );
  if (frame === undefined) return evaluation;
  // A result that has only exceeded a limit is not kept, since another attempt may succeed.
  const isLimited = evaluation.kind === 'unknown' && evaluation.obstacle.kind === 'limit';
  return isLimited ? evaluation : (frame.evaluation ??= evaluation);
}

/** Runs `start` as one evaluation, resolves all placeholders in its value, and describes the outcome. */
function finish(
  { interpreter, stack, isWritten, oldCore }: State,
  span: Span,
  start: () => Raw,
): Evaluation {
  // This frame belongs to no template. It collects the secrecy and the notes of all that the evaluation reads.
  const caller = createFrame();
  while (stack.length > 0) stack.pop();
  stack.push(caller);
  const result = interpreter.finish(start);
  const { isSecret, hasPassword, readsDiffering } = caller;
  // `isSecret`: a value marked as secret was read. `readsHidden`: an unencrypted one that looks like a secret was.
  // `hasPassword`: that value lies under a key that names a password.
  const secrecy = { isSecret, hasPassword, readsHidden: hasPassword || caller.readsHidden };
  // `readsDiffering`: an ansible-core before 2.19 may evaluate something differently that was read here.
  const notes = oldCore && readsDiffering ? addOldCoreNote(caller.notes, oldCore) : caller.notes;
  if (result.kind === 'omit') return { kind: 'omit', ...secrecy, notes };
  const node = result.kind === 'value' ? nodeOfResult(result.value, span, true) : undefined;
  if (node === undefined) {
    const failure = describeFailure(result);
    // `hideValues` drops a message that may quote a secret. `allowForUnread` adds that an unread file may set an
    // undefined variable.
    const obstacle = allowForUnread(
      secrecy.readsHidden ? hideValues(failure, isWritten) : failure,
      caller.hasUnreadFiles,
    );
    return { kind: 'unknown', obstacle, ...secrecy, notes };
  }
  const value = isSecret ? asSensitive(node) : node;
  return {
    kind: 'value',
    value,
    ...secrecy,
    notes,
    ...(caller.inputs && { inputs: caller.inputs }),
  };
}
