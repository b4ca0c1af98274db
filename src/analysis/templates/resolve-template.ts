/**
 * Gives the value of one template on one host, and evaluates it as rarely as it can. Each evaluation has a *frame*,
 * which keeps the value and the variables that were read. The *scope*, the variables of a host, keeps its frames.
 *
 *     domain: "{{ stage }}.example.com"
 *
 * 1. `web1` reads `domain`. It is rendered in a new frame, which records that `stage` was `prod`.
 * 2. `web1` reads it again, and finds that frame in its scope.
 * 3. `web2` reads it. Only `stage` is looked up. If that is `prod` too, `web2` gets the frame of `web1`.
 */
import { isSensitive } from '../../base/secrecy/secrecy.js';
import type { Node, StringNode } from '../../formats/yaml/node.js';
import { stopAt, type Raw, type Value } from '../../formats/jinja/expressions.js';
import type { FileInterpreter } from '../../formats/jinja/template-files.js';
import { unknownBecause, type Path, stopFor } from './convert-value.js';
import { checkUnmodelled } from './assess.js';
import type { OldCore } from './controller.js';
import { finderOf } from './finder.js';
import { isNumberOrNull, type LookedUp } from './old-cores.js';
import { setOrderNote } from './result-order.js';
import { addNotes, createFrame, inherit, hasSameMarks, type Frame, innermost } from './frames.js';
import { describeCycle } from './obstacles.js';
import type { TemplateScope, Scopes } from './scopes.js';
import type { TemplateReader } from './parse-template.js';
import { hidePlainSecrets } from '../../base/secrecy/hide-plain-secrets.js';
import { isPlainSecret } from '../../base/secrecy/plain-secrets.js';

/** The part of an evaluator's state that these functions use. */
export interface FrameState extends Scopes, TemplateReader {
  readonly interpreter: FileInterpreter;
  readonly isPasswordName: (path: Path) => boolean;
  /** Marks the running evaluation as secret, and ends it unless secrets are revealed. */
  readonly readSecret: () => void;
  /** Set if the installed ansible-core is older than 2.19, whose results may differ from ours. */
  readonly oldCore: OldCore | undefined;
  /** The frames of the templates that are being evaluated, innermost last. The first stands for the caller. */
  readonly stack: Frame[];
  /** The last evaluation of each template, on any host. */
  readonly latest: Map<Node, Frame> | undefined;
}

/**
 * Evaluates a template, or takes the result of its frame in this scope, and passes its secrecy and notes on to the
 * frame that reads it. Templates inside the value stay placeholders. `stopAt` throws, and so makes the reader unknown
 * too.
 */
export function resolve(
  state: FrameState,
  scope: TemplateScope,
  node: StringNode,
  path: Path,
): Value {
  const { stack } = state;
  const reader = innermost(stack);
  // A frame without a value is still running if it is on the stack. Otherwise, a limit has broken it off.
  let frame = scope.frames.get(node);
  if (frame === undefined || (frame.value === undefined && !stack.includes(frame)))
    frame = evaluateFrame(state, scope, node, path);
  else if (frame.value === undefined) {
    // The template is still being evaluated, so it reads itself.
    const chain = stack.slice(stack.indexOf(frame));
    reader.isSecret ||= chain.some(({ isSecret }) => isSecret);
    return stopAt(unknownBecause(describeCycle(chain)));
  }
  inherit(reader, frame);
  const { value = null, unknown } = frame;
  // The result of `db_password: "{{ word }}"` is a password, although `word` is not.
  if ((typeof value === 'string' || typeof value === 'bigint') && state.isPasswordName(path))
    reader.hasPassword ||= isPlainSecret(String(path.at(-1)), {
      kind: 'unsafe',
      value: String(value),
    });
  return unknown === undefined ? value : stopAt(unknown);
}

/**
 * Evaluates a template that another one reads, and tells the reader if the result looks like a secret. The name of the
 * variable may make it one, and so may its text, as in `"https://bob:{{ word }}@host"`.
 */
export function readResult(
  state: FrameState,
  scope: TemplateScope,
  node: StringNode,
  path: Path,
): Value {
  const value = resolve(state, scope, node, path);
  const frame = scope.frames.get(node);
  if (typeof value !== 'string' || frame === undefined) return value;
  const result = { kind: 'unsafe', value, source: node.source, start: node.start, end: node.end };
  // The result looks like a secret if `hidePlainSecrets` replaces it. `frame.isHidden` caches that answer. The reader,
  // whose frame is the innermost, needs no answer if it has read such a secret before.
  innermost(state.stack).readsHidden ||= frame.isHidden ??=
    hidePlainSecrets(result, path) !== result;
  return value;
}

/**
 * Evaluates a template in a new frame, or reuses its last frame if this host gives it the same values. After an
 * exceeded limit the frame has no value, and is evaluated again when it is next read.
 */
function evaluateFrame(
  state: FrameState,
  scope: TemplateScope,
  node: StringNode,
  path: Path,
): Frame {
  const { interpreter, stack, latest } = state;
  const reader = innermost(stack);
  const frame = createFrame(path, scope.isTask ? undefined : scope.host);
  scope.frames.set(node, frame);
  const depth = stack.push(frame) - 1;
  try {
    if (isSensitive(node)) state.readSecret();
    const earlier = latest?.get(node);
    if (earlier !== undefined && hasSameInput(state, scope, frame, earlier)) {
      scope.frames.set(node, earlier);
      return earlier;
    }
    // `hasSameInput` may have recorded some lookups, which rendering will record again.
    frame.lookups = [];
    frame.indirect = undefined;
    frame.value = render(state, scope, node, frame);
    // A result is offered to other hosts unless it is secret, or has searched for files, which differ by role.
    if (!frame.isSecret && !frame.hasSearched) latest?.set(node, frame);
  } catch (error) {
    // An unknown result is thrown, and kept in the frame. Any other error goes on to the caller.
    frame.unknown = interpreter.unknownOf(error);
    inherit(reader, frame);
    if (frame.unknown === undefined) throw error;
    frame.value = null;
  } finally {
    while (stack.length > depth) stack.pop();
  }
  return frame;
}

/**
 * Whether the `earlier` evaluation of a template, on another host, also holds in this scope. Its variables are looked
 * up again while the new `frame` is innermost, and must give the same values, secrecy and notes.
 */
function hasSameInput(
  { lookUp, oldCore }: FrameState,
  scope: TemplateScope,
  frame: Frame,
  earlier: Frame,
): boolean {
  // Before 2.19, it matters whether a copied number or null is written or comes from a template.
  if (oldCore !== undefined && earlier.lookups.length === 1 && isNumberOrNull(earlier.value))
    return false;
  for (const { name, value } of earlier.lookups) if (lookUp(scope, name) !== value) return false;
  return !frame.isSecret && hasSameMarks(frame, earlier);
}

/** Runs the Jinja interpreter on the text of one template. `frame` must be the innermost one. */
function render(state: FrameState, scope: TemplateScope, node: StringNode, frame: Frame): Value {
  const parsed = state.parse(node.value);
  if (parsed.obstacle !== undefined) return stopAt(unknownBecause(parsed.obstacle));
  if (parsed.usesSets) addNotes(frame, [setOrderNote]);
  frame.ignoresGroupOrder = parsed.ignoresGroupOrder;
  const lookUp = (name: string): Raw | undefined =>
    state.lookUp(scope, name, node.variables?.get(name));
  // The results of `lookup('vars', …)`, which a core before 2.19 treats differently if they are undefined.
  const varsLookups: LookedUp[] = [];
  const readVariable = (name: string, hasDefault: boolean): Raw | undefined => {
    const raw = lookUp(name);
    varsLookups.push({ value: raw, hasDefault });
    return raw;
  };
  const value = state.interpreter.render(parsed.template, {
    lookUp,
    readVariable,
    finder: finderOf(state.stack, scope),
  });
  if (parsed.inspectsTypes && frame.hasOpaqueType)
    stopFor('unsupported', 'only Ansible knows this type');
  checkUnmodelled(
    frame,
    { scope, node, template: parsed.template, value, asked: varsLookups },
    state.oldCore,
  );
  return value;
}
