/**
 * Computes the value of a `set_fact`, or the items of a loop, part by part. A part that is unknown or secret leaves the
 * others known:
 *
 *     set_fact:
 *       db: {port: 5432, host: "{{ probe.stdout }}"}    # `db.port` is known, and `db.host` is not
 *
 * Each part also gets its *origin*: the values that it was computed from (`inputs`), and whether one of them is a
 * secret that output must hide (`readsHidden`).
 */
import type { Node } from '../../formats/yaml/node.js';
import { stopAt, type Raw } from '../../formats/jinja/expressions.js';
import type { LoopItem } from '../../formats/jinja/template-files.js';
import {
  unknownBecause,
  templateOf,
  computedNodes,
  openContainer,
  type Container,
} from '../templates/convert-value.js';
import type { Evaluator } from '../templates/evaluator.js';
import { finderOf } from '../templates/finder.js';
import { distinctNotes } from '../templates/notes.js';
import { withOwnOrigin, withOrigin, type Origin } from '../templates/origin.js';
import type { TemplateScope } from '../templates/scopes.js';
import { isOrderNote } from '../templates/result-order.js';
import type { Evaluation } from '../templates/template-inventory.js';
import { mapAt, textAt, undecidedAt, hasUnknownPart, listOf } from './nodes.js';
import { knownValue, unknownValue, type Value, type UnknownValue } from './value.js';

/** One value to evaluate. */
export interface Job {
  readonly evaluator: Evaluator;
  readonly scope: TemplateScope;
  /** The value as it is written, with its templates. */
  readonly written: Node;
  /** True if the evaluator records the values that it reads, so that origins can list them. */
  readonly notesReads: boolean;
  /** Says why a result does not count as known. Undefined if it is known. */
  readonly findUnknown: (result: Evaluation) => UnknownValue | undefined;
}

/** A job, with what has been learned while its parts are computed. */
interface Progress extends Job {
  /** The cause of the first unknown part. */
  unknown?: UnknownValue | undefined;
  /** The parts of an earlier result that were taken over as they are. */
  readonly reused: Set<Node>;
}

/** Deeper lists and maps are known as a whole, or not at all. */
const maxDepth = 4;

/**
 * Computes a value. Two functions of the evaluator do the work here and below:
 * - `convert` turns YAML into a `Raw` value, whose templates are not evaluated yet. The path `['']` says that the value
 *   is written in a task, and is no variable.
 * - `finish` runs an action as one evaluation, and completes the value that it returns. An action that returns `null`
 *   is run only to learn what it reads, and whether that is known.
 */
export function computeParts(job: Job): Value {
  const { evaluator, scope, written } = job;
  const progress: Progress = { ...job, reused: new Set() };
  const raw = evaluator.parts.convert(written, [''], scope);
  const node = computeContainer(progress, raw, undefined, 0);
  return node ? conclude(progress, node) : unknownValue('unsupported', written);
}

/**
 * Computes the list of items of `with_PLUGIN`, or of `loop` without a plugin. An item that is an unknown text stays as
 * it is written, so that its fixed text still narrows the name of a file.
 */
export function computeItems(job: Job, plugin: string | undefined): Value {
  const { evaluator, scope, written } = job;
  const { finish, interpreter, convert, stack } = evaluator.parts;
  let items: readonly LoopItem[] = [];
  // The action only fills `items`, and leaves each unevaluated. `listing` says whether the list itself is known.
  const listing = finish(written, () => {
    const result = interpreter.listItems(
      plugin,
      convert(written, [''], scope),
      finderOf(stack, scope),
    );
    // A result with a `kind` is an error. `stopAt` ends the evaluation, which `finish` then reports as unknown.
    if ('kind' in result) return stopAt(unknownBecause({ kind: 'error', message: result.message }));
    items = result.unknown ? stopAt(result.unknown) : result.value;
    return null;
  });
  const unknown = job.findUnknown(listing);
  // If an item may turn out to be a list that the loop flattens, even the number of items is unknown.
  if (unknown !== undefined || items.some(({ mayBeList }) => mayBeList))
    return unknown ?? unknownValue('input', written);
  const origin = originOf(job, listing, undefined);
  // A note that the order of the items is uncertain belongs to the list, but not to any single item.
  const originOfItems = { ...origin, notes: origin.notes.filter((note) => !isOrderNote(note)) };
  const progress: Progress = { ...job, reused: new Set() };
  const nodes = items.flatMap(({ raw }) => {
    const node = computePart(progress, raw, originOfItems, 1);
    // `templateOf` is the text as it is written, and empty for an item that is no template.
    return node?.kind === 'unknown' && templateOf(raw) !== ''
      ? textAt(written, templateOf(raw))
      : (node ?? []);
  });
  return conclude(progress, withOwnOrigin(listOf(written, nodes), origin));
}

/** The value of the whole: known if all parts are, and otherwise unknown with the parts attached. */
function conclude({ unknown }: Progress, node: Node): Value {
  if (unknown === undefined) return knownValue(node);
  return node.kind === 'unknown' ? unknown : { ...unknown, parts: node };
}

/** Computes one item or entry. Returns undefined for `omit`. `outer` is the origin of the list or map around it. */
function computePart(progress: Progress, raw: Raw, outer: Origin, depth: number): Node | undefined {
  const { evaluator, written, reused, findUnknown } = progress;
  // In `x: "{{ x + [item] }}"`, the items from earlier iterations of the task are not evaluated again. `computedNodes`
  // leads from such an item back to its node, which has the span of the task's value.
  const earlier = typeof raw === 'object' && raw !== null ? computedNodes.get(raw) : undefined;
  const isOfSameTask = earlier?.source === written.source && earlier.start === written.start;
  if (isOfSameTask && !reused.has(earlier) && !hasUnknownPart(earlier)) {
    reused.add(earlier);
    return earlier;
  }
  // The part is first evaluated as a whole. It is split only if some of it is unknown or secret.
  const whole = evaluator.parts.finish(written, () => raw);
  const exceedsWorkLimit = whole.kind === 'unknown' && whole.obstacle.kind === 'limit';
  const hasSecretOrUnknownPart = whole.readsHidden || findUnknown(whole) !== undefined;
  return hasSecretOrUnknownPart && !exceedsWorkLimit && depth < maxDepth
    ? computeContainer(progress, raw, outer, depth)
    : toNode(progress, whole, outer);
}

/**
 * Evaluates a value just far enough to get its items or entries, and then each of these. Any other value stays whole.
 */
function computeContainer(
  progress: Progress,
  raw: Raw,
  outer: Origin | undefined,
  depth: number,
): Node | undefined {
  const {
    evaluator: { parts: tools },
    written,
  } = progress;
  // The action below sets `container`. Without the cast, TypeScript would take it to be undefined ever after.
  let container = undefined as Container | undefined;
  const outermost = tools.finish(written, () => {
    // `force` evaluates a template, but not the templates inside the list or map that it gives.
    const value = tools.interpreter.force(raw);
    container = openContainer(value);
    // A list or map must not be completed, since its parts are computed one by one. Any other value is the result.
    return container ? null : value;
  });
  if (container === undefined || progress.findUnknown(outermost))
    return toNode(progress, outermost, outer);
  const origin = originOf(progress, outermost, outer);
  const entries = container.parts.flatMap(([key, part]) => {
    const node = computePart(progress, part, origin, depth + 1);
    return node ? [[key, node] as const] : [];
  });
  const node: Node =
    container.kind === 'map'
      ? mapAt(written, entries)
      : listOf(
          written,
          entries.map(([, item]) => item),
        );
  return withOwnOrigin(node, origin);
}

/** Turns a result that is not split further into a node with its origin. Returns undefined for `omit`. */
function toNode(
  progress: Progress,
  result: Evaluation,
  outer: Origin | undefined,
): Node | undefined {
  if (result.kind === 'omit' && !result.isSecret) return undefined;
  const unknown = progress.findUnknown(result);
  progress.unknown ??= unknown;
  if (unknown !== undefined || result.kind !== 'value') return undecidedAt(progress.written);
  const origin = originOf(progress, result, outer);
  // Inputs and secrecy must be found from any key of the value, so `withOrigin` marks all that lies inside it. Notes
  // alone go only on the value itself (`withOwnOrigin`), and only if it is a part of a list or map.
  if (origin.inputs !== undefined || origin.readsHidden) return withOrigin(result.value, origin);
  return outer ? withOwnOrigin(result.value, origin) : result.value;
}

/** The origin of a part, which includes that of the list or map around it. */
function originOf({ notesReads }: Job, result: Evaluation, outer: Origin | undefined): Origin {
  const inputs = result.kind === 'value' ? result.inputs : undefined;
  return {
    inputs: notesReads ? [outer?.inputs ?? [], inputs ?? []] : undefined,
    readsHidden: result.readsHidden || outer?.readsHidden === true,
    notes: distinctNotes([
      ...(outer?.notes ?? []),
      ...result.notes.filter(({ kind }) => kind !== 'assumption'),
    ]),
  };
}
