/**
 * Decides which of the entries that set one variable on one host of a typed inventory are needed:
 *
 *     vars: {port: 80}                   # overridden
 *     tags:
 *       web: {vars: {port: 8080}}        # needed
 *     hosts:
 *       web1: {tags: [web], vars: {port: 8080}}   # repeats the value of the tag
 *
 * A value is needed if removing it would change what the host gets: it is part of the result, or hides another value
 * that would otherwise appear. It is also needed if it is not known yet, or if a YAML alias copies it to a place where
 * it wins. Of several equal values, one that is needed for another reason is kept, or else the lowest.
 *
 * The code replays the merge, from the lowest *order* (the precedence of a tag, say) to the highest. `traceEntries`
 * lists the steps of the merge for each path of the variable, such as `db` and `db.port`. `fold` calls one handler for
 * each step, and the handlers keep track of the `Survivors`, the entries that still matter.
 */
import {
  fold,
  traceEntries,
  type Algebra,
  type Trace,
  type Write,
} from '../inventory/resolve/trace.js';
import { identical } from '../inventory/resolve/unify.js';
import type { Entry, Node } from '../formats/yaml/node.js';
import { pushAll } from '../base/data/arrays.js';
import type { Span } from '../base/source/source.js';
import { entriesOf } from '../formats/yaml/look-up.js';

/** What each written value does for the hosts, collected over all of them. A map with keys is judged by its entries. */
export interface Marks {
  /** Values that some host gets, or that hide another value on some host. */
  readonly wins: Set<Entry>;
  /** The nodes that reach at least one host, directly or through any alias. */
  readonly nodes: Set<Node>;
  /** Values that some host would still get if they were removed. */
  readonly repeats: Set<Entry>;
  /** Choices between equal values, which are made after all hosts have been traced. */
  readonly choices: Choice[];
  /** Maps each overridden value to the first override found and the host on which it occurs. */
  readonly overriddenBy: Map<Entry, { readonly span: Span; readonly host: string }>;
}

/** Equal values in consecutive layers. Only one of them is needed. */
interface Choice {
  readonly node: Node;
  /** The entries with the lowest order. */
  readonly writers: readonly Entry[];
  /** The entries that set the same value again at higher orders. */
  readonly repeaters: Entry[];
}

/** The entries that still matter at one path of the variable, after the orders that have been merged so far. */
interface Survivors {
  readonly needed: Entry[];
  /** Entries that add nothing to the lower layers. */
  readonly redundant: Entry[];
  /**
   * The equal values that currently win; undefined if the result was merged from several values.
   */
  choice: Choice | undefined;
  /**
   * True if these entries hide a lower map or list. They are then needed even below a higher value that can merge:
   * without them, that value would merge with the hidden one.
   */
  blocksLowerMerge: boolean;
  /** False before the first value, and after `!unset`. */
  isSet: boolean;
}

/**
 * The step in which the entries of one order, its `writers`, set a path to the value `node`. `lowerKind` is the kind of
 * the value that was there before, if any. The type argument says that the steps carry no data about their layers.
 */
type MergeStep = Write<undefined>;

/**
 * What `fold` calls for each step of the merge. `write` applies a value at this path. `cover` applies a value at a
 * parent path that hides this one. `drop` is for a value that the merge ignores.
 */
type Handlers = Algebra<undefined, Survivors>;

/**
 * Marks the entries that set one variable on one host. `orders` groups them by order, lowest first.
 */
type MarkValues = (orders: readonly (readonly Entry[])[], host: string) => void;

/** Returns a `MarkValues` function that records its results in `marks`. */
export function valueMarker(marks: Marks): MarkValues {
  // The host that is being traced, for `overriddenBy`.
  let host = '';
  const markOverridden = (losers: Survivors, span: Span): void => {
    for (const entry of listSurvivors(losers))
      if (!marks.overriddenBy.has(entry)) marks.overriddenBy.set(entry, { span, host });
  };
  const handlers: Handlers = {
    initial: noSurvivors,
    drop: (lower) => lower,
    write(lower, step) {
      // The step repeats the value that wins so far.
      if (
        lower.choice !== undefined &&
        isPlainReplacement(step) &&
        identical(lower.choice.node, step.node)
      ) {
        pushAll(lower.choice.repeaters, listWritten(step));
        return lower;
      }
      // The step merges with the lower value, as a map does, or adds to it.
      if (step.keepsLower) return afterExtending(lower, step);
      if (step.lowerKind !== undefined) markOverridden(lower, step.writers[0].entry);
      return afterReplacing(lower, step);
    },
    cover(lower, { writer, isCertain }) {
      // An uncertain cover is a value that is not known yet. It may be a map that merges, so the lower values are
      // needed.
      if (isCertain) markOverridden(lower, writer.entry);
      else markNeeded(listSurvivors(lower), marks);
      return { ...noSurvivors(), blocksLowerMerge: !isCertain };
    },
  };
  return (orders, hostName) => {
    host = hostName;
    markPath(traceEntries(orders), marks, handlers);
  };
}

function noSurvivors(): Survivors {
  return { needed: [], redundant: [], choice: undefined, blocksLowerMerge: false, isSet: false };
}

function listSurvivors({ needed, redundant, choice }: Survivors): Entry[] {
  return [...needed, ...redundant, ...(choice?.writers ?? []), ...(choice?.repeaters ?? [])];
}

/**
 * The entries that set the value in this step of the merge. `duplicates` are those of the same order with an identical
 * value.
 */
function listWritten({ writers, duplicates }: MergeStep): Entry[] {
  return [...writers, ...duplicates].map(({ entry }) => entry);
}

/**
 * Whether the step is one entry that replaces the lower value, and is no map. Repeating it higher up would change
 * nothing.
 */
function isPlainReplacement({ effect, node, writers }: MergeStep): boolean {
  return effect === 'replace' && node.kind !== 'map' && writers.length === 1;
}

export function hasKeys({ value }: Entry): boolean {
  return entriesOf(value).length > 0;
}

/** Updates the survivors for a value that adds to the lower one. */
function afterExtending(lower: Survivors, step: MergeStep): Survivors {
  const { node, lowerKind } = step;
  const entries = listWritten(step).filter((entry) => !hasKeys(entry));
  // A map adds nothing at this path, since its keys are judged at their own paths. Nor does an empty list.
  const addsNothing = node.kind === 'map' || (node.kind === 'list' && node.items.length === 0);
  // On top of a value that is not known yet, even such an entry may matter.
  if (addsNothing && lowerKind !== 'unknown') {
    pushAll(lower.redundant, entries);
    return lower;
  }
  // The lower value becomes a part of the result, so its choice is settled: the lowest of the equal values is needed.
  pushAll(lower.needed, lower.choice?.writers ?? []);
  pushAll(lower.needed, entries);
  pushAll(lower.redundant, lower.choice?.repeaters ?? []);
  // Here, a plain replacement is a value that is not known yet, and that keeps the lower one only if it is a map.
  lower.choice = isPlainReplacement(step) ? { node, writers: entries, repeaters: [] } : undefined;
  lower.blocksLowerMerge = true;
  return lower;
}

/** The kinds of value that a higher one can be merged with. */
const mergingKinds: readonly (Node['kind'] | undefined)[] = ['map', 'list', 'unknown'];

/**
 * Updates the survivors for a value that replaces the lower one. A replaced value may still be needed:
 *
 *     db: {host: a}     # the lowest order
 *     db: none          # hides a map, so its survivors get `blocksLowerMerge`
 *     db: {port: 1}     # replaces `none`, which stays needed: without it, the host would get `db.host` too
 *
 * The `effect` of a value is `merge` for a plain map, and `replace` for a scalar or plain list. A marker such as
 * `!replace`, `!append` or `!unset` gives it another.
 */
function afterReplacing(lower: Survivors, step: MergeStep): Survivors {
  const { node, effect, lowerKind, duplicates } = step;
  const entries = listWritten(step);
  const hasLower = lowerKind !== undefined || lower.blocksLowerMerge;
  // Whether this value would merge with a lower map or list, if it met one.
  const couldMerge =
    node.kind === 'unknown' ? node.mayBeMap : effect !== 'replace' && effect !== 'unset';
  // The lower entries stay needed only if they keep this value from merging with one that they hide.
  const survivors: Survivors = {
    needed:
      couldMerge && lower.blocksLowerMerge ? lower.needed.concat(lower.choice?.writers ?? []) : [],
    redundant: [],
    choice: isPlainReplacement(step) ? { node, writers: entries, repeaters: [] } : undefined,
    blocksLowerMerge:
      effect === 'unset' ? hasLower : lower.blocksLowerMerge || mergingKinds.includes(lowerKind),
    isSet: effect !== 'unset',
  };
  // A higher order may yet repeat a plain replacement, so `markPath` judges the entries of a choice at the end.
  if (survivors.choice !== undefined) return survivors;
  // A map with keys is judged by its entries, unless it is needed to replace something. An empty map of the same order
  // adds nothing to it, and is redundant.
  const isReplacing = effect === 'replace' && (hasLower || node.kind !== 'map');
  if (isReplacing || !entries.some(hasKeys)) pushAll(survivors.needed, entries);
  else
    pushAll(
      survivors.redundant,
      entries.filter((entry) => !hasKeys(entry)),
    );
  // Identical values of the same order must stay identical, or they would conflict.
  for (const { entry } of duplicates) pushAll(survivors.needed, leavesOf(entry));
  return survivors;
}

/** Marks the surviving entries at and below a path. Returns whether the host gets a value there. */
function markPath(path: Trace<undefined>, marks: Marks, handlers: Handlers): boolean {
  const { needed, redundant, choice, isSet } = fold(path, handlers);
  let hasContent = needed.length > 0 || choice !== undefined;
  for (const child of path.children.values())
    if (markPath(child, marks, handlers)) hasContent = true;
  markNeeded(needed, marks);
  // An entry that adds nothing, such as `{}`, is still needed if nothing else gives the path a value.
  if (hasContent) for (const entry of redundant) marks.repeats.add(entry);
  else markNeeded(redundant, marks);
  if (choice === undefined) return isSet;
  const { node, writers, repeaters } = choice;
  for (const entry of repeaters) marks.repeats.add(entry);
  // Among several equal values, `choose` picks one later. A single value, or one that is not known yet, is needed.
  if (node.kind !== 'unknown' && writers.length + repeaters.length > 1) marks.choices.push(choice);
  else markNeeded(writers, marks);
  return isSet;
}

function markNeeded(entries: readonly Entry[], { wins, nodes }: Marks): void {
  for (const entry of entries) {
    wins.add(entry);
    nodes.add(entry.value);
  }
}

/**
 * Picks one value from each set of equal values. Prefers one that is needed anyway, then the
 * lowest.
 */
export function choose(marks: Marks): void {
  for (const { writers, repeaters } of marks.choices) {
    if ([...writers, ...repeaters].some((entry) => marks.wins.has(entry)))
      for (const writer of writers) marks.repeats.add(writer);
    else markNeeded(writers, marks);
  }
}

/** The leaf entries below an entry; the entry itself if it does not contain keys. */
export function leavesOf(entry: Entry): Entry[] {
  return hasKeys(entry) ? entriesOf(entry.value).flatMap(leavesOf) : [entry];
}
