/**
 * Merges a variable and records what each layer did at every path. `explain`, `diff`, `report` and
 * `lint` fold this history with an `Algebra`, so they need not know the merge rules. The rules come
 * from `overlay.ts` and `unify.ts`, which `--list` uses directly because it needs no history.
 * `tracedValue` must always equal the settled result of those two modules. The work is proportional
 * to the number of entries in all layers.
 */
import { findEntry, type Entry, type Node } from '../../formats/yaml/node.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo } from '../../base/data/memo.js';
import { effectOf, keepsLower, overlayAlone, settle, withValue, type Effect } from './overlay.js';
import { contradicts, identical, unify } from './unify.js';

/** A key and its value in one layer. `Layer` is the caller's own description of that layer. */
export interface Writer<Layer> {
  readonly layer: Layer;
  readonly entry: Entry;
  /** The writer of the map that contains it; absent for a whole variable. */
  readonly parent?: Writer<Layer>;
  /** True if it and its peers replace the lower value, whatever their markers are. */
  readonly isWhole?: boolean;
  /** Set if the value was merged from several layers before it met its peers: the history of that merge at this path. */
  readonly parts?: Trace<Layer> | undefined;
}

/** Writers of one path whose layers have the same order. */
type Peers<Layer> = readonly [Writer<Layer>, ...Writer<Layer>[]];

/** A step in which layers of equal order set the path. */
export interface Write<Layer> {
  readonly kind: 'write';
  /** There is more than one writer only if their values are, or may be, maps. */
  readonly writers: Peers<Layer>;
  /** Peers that only repeat an identical value. */
  readonly duplicates: readonly Writer<Layer>[];
  /**
   * The combined value of the writers. A map has no entries here: its keys have their own traces.
   */
  readonly node: Node;
  readonly effect: Effect;
  /** The kind of value that was there before. */
  readonly lowerKind: Node['kind'] | undefined;
  /** Whether that value is, or may be, a part of the new one. */
  readonly keepsLower: boolean;
}

/**
 * A writer that is ignored because it conflicts with a peer, or is inside a conflicting map or a
 * duplicate.
 */
interface Drop<Layer> {
  readonly kind: 'drop';
  readonly writer: Writer<Layer>;
  readonly reason: 'identical' | 'conflict';
}

/** A step in which a value at a parent path hides whatever was set here. */
interface Cover<Layer> {
  readonly kind: 'cover';
  readonly writer: Writer<Layer>;
  readonly effect: Effect;
  /** False if that value is not known yet, and may turn out to be a map that merges. */
  readonly isCertain: boolean;
}

type TraceStep<Layer> = Write<Layer> | Drop<Layer> | Cover<Layer>;

/** The history of one path. */
export interface Trace<Layer> {
  /** Lowest layer first. */
  readonly steps: readonly TraceStep<Layer>[];
  /**
   * The trace of every key that any layer sets below this path. Keys are in the order of the merged
   * map, and covered keys come last.
   */
  readonly children: ReadonlyMap<string, Trace<Layer>>;
}

/** How each kind of step changes a state. The functions may mutate their argument. */
export interface Algebra<Layer, State> {
  readonly initial: () => State;
  readonly write: (state: State, step: Write<Layer>) => State;
  readonly drop: (state: State, step: Drop<Layer>) => State;
  readonly cover: (state: State, step: Cover<Layer>) => State;
}

/** The state of one path after all its steps. */
export function fold<Layer, State>({ steps }: Trace<Layer>, algebra: Algebra<Layer, State>): State {
  let state = algebra.initial();
  for (const step of steps) {
    if (step.kind === 'write') state = algebra.write(state, step);
    else if (step.kind === 'drop') state = algebra.drop(state, step);
    else state = algebra.cover(state, step);
  }
  return state;
}

/**
 * Traces one variable. `orders` lists the writers of each order, lowest first. `focus` restricts
 * the trace to one path inside the variable and everything below that path.
 */
export function trace<Layer>(
  orders: Iterable<readonly Writer<Layer>[]>,
  focus: readonly string[] = [],
): Trace<Layer> {
  const history = newHistory<Layer>();
  for (const peers of orders) addPeers(history, peers);
  return finish(history.steps, focus);
}

/** Like `trace`, for callers that need no information about layers. */
export function traceEntries(orders: readonly (readonly Entry[])[]): Trace<undefined> {
  return trace(orders.map((entries) => entries.map((entry) => ({ layer: undefined, entry }))));
}

const values: Algebra<unknown, Node | undefined> = {
  initial: () => undefined,
  write: (lower, { node }) => (lower === undefined ? node : overlayAlone(lower, node)),
  drop: (value) => value,
  cover: () => undefined,
};

/** The final value at a path, with maps left empty; undefined if it is not set. */
export function shallowValue(path: Trace<unknown>): Node | undefined {
  const value = fold(path, values);
  return value && settle(value);
}

/** The final value at a path; undefined if it is not set. */
export function tracedValue(path: Trace<unknown>): Node | undefined {
  const value = shallowValue(path);
  if (value?.kind !== 'map') return value;
  const entries = [...path.children.values()].flatMap((child) => {
    const entry = child.steps.findLast((step) => step.kind === 'write')?.writers[0].entry;
    const childValue = tracedValue(child);
    return entry === undefined || childValue === undefined ? [] : [withValue(entry, childValue)];
  });
  return { ...value, entries };
}

/** The steps of a path while they are collected. */
interface MergeHistory<Layer> {
  readonly steps: TraceStep<Layer>[];
  /** A node of the same kind as the value merged so far, but without its content. */
  shape: Node | undefined;
  /** The number of covers from the parent path that have been processed. */
  coverCount: number;
}

function newHistory<Layer>(): MergeHistory<Layer> {
  return { steps: [], shape: undefined, coverCount: 0 };
}

/** Records the writers of one order. The first is always used; the others can only add to it. */
function addPeers<Layer>(history: MergeHistory<Layer>, peers: readonly Writer<Layer>[]): void {
  const [first] = peers;
  if (first === undefined) return;
  const writers: [Writer<Layer>, ...Writer<Layer>[]] = [first];
  const duplicates: Writer<Layer>[] = [];
  const conflicts: Writer<Layer>[] = [];
  let united = first.entry.value;
  for (const peer of peers) {
    if (peer === first) continue;
    const { value } = peer.entry;
    if (contradicts(united, value)) conflicts.push(peer);
    else if (effectOf(value) !== 'merge' && identical(united, value)) duplicates.push(peer);
    else {
      writers.push(peer);
      united = unify(withoutEntries(united), withoutEntries(value));
    }
  }
  const { steps, shape } = history;
  const node = withoutEntries(first.isWhole === true ? asReplacement(united) : united);
  steps.push({
    kind: 'write',
    writers,
    duplicates,
    node,
    effect: effectOf(node),
    lowerKind: shape?.kind,
    keepsLower: shape !== undefined && keepsLower(shape, node),
  });
  for (const writer of conflicts) steps.push({ kind: 'drop', writer, reason: 'conflict' });
  history.shape = shape?.kind === 'unknown' ? overlayAlone(shape, node) : node;
}

function asReplacement(node: Node): Node {
  if (node.kind === 'map') return { ...node, marker: 'replace' };
  return node.kind === 'list' ? { ...node, marker: undefined } : node;
}

function withoutEntries(node: Node): Node {
  return node.kind === 'map' ? { ...node, entries: [] } : node;
}

const noChildren: ReadonlyMap<string, never> = new Map<string, never>();

function finish<Layer>(steps: readonly TraceStep<Layer>[], focus: readonly string[]): Trace<Layer> {
  return { steps, children: steps.some(mayHaveKeys) ? traceKeys(steps, focus) : noChildren };
}

function mayHaveKeys(step: TraceStep<unknown>): boolean {
  return (
    step.kind === 'drop' ||
    (step.kind === 'write' && step.writers.some(({ entry }) => entry.value.kind === 'map'))
  );
}

/** Collects the history of each key below a path. */
interface Keys<Layer> {
  readonly histories: Map<string, MergeHistory<Layer>>;
  readonly covers: Cover<Layer>[];
  /** The index of the last cover with `isCertain`, or -1. */
  lastCertain: number;
}

function traceKeys<Layer>(
  steps: readonly TraceStep<Layer>[],
  focus: readonly string[],
): ReadonlyMap<string, Trace<Layer>> {
  const [onlyKey, ...innerFocus] = focus;
  const keys: Keys<Layer> = { histories: new Map(), covers: [], lastCertain: -1 };
  // Without covers and drops, the histories are already in the order of the merged map.
  const uncovered = steps.every((step) => step.kind === 'write' && step.effect === 'merge')
    ? undefined
    : new Set<string>();
  const dropKeysOf = (dropped: Writer<Layer>, reason: Drop<Layer>['reason']): void => {
    for (const writer of writersIn(dropped, onlyKey))
      historyOf(keys, writer.entry.key).steps.push({ kind: 'drop', writer, reason });
  };
  for (const step of steps) {
    const cover = coverOf(step);
    if (cover !== undefined) {
      if (cover.isCertain) keys.lastCertain = keys.covers.length;
      keys.covers.push(cover);
      uncovered?.clear();
    }
    if (step.kind === 'drop') dropKeysOf(step.writer, step.reason);
    if (step.kind !== 'write') continue;
    for (const peers of peersBelow(step.writers, onlyKey)) {
      const { key } = peers[0].entry;
      addPeers(historyOf(keys, key), peers);
      uncovered?.add(key);
    }
    for (const duplicate of step.duplicates) dropKeysOf(duplicate, 'identical');
  }
  const children = new Map<string, Trace<Layer>>();
  const names = keys.histories.keys();
  for (const key of uncovered === undefined ? names : new Set([...uncovered, ...names]))
    children.set(key, finish(historyOf(keys, key).steps, innerFocus));
  return children;
}

/** The writers of each key in the maps of `parents`. */
function peersBelow<Layer>(
  parents: Peers<Layer>,
  onlyKey: string | undefined,
): Iterable<Peers<Layer>> {
  if (parents.length === 1)
    return writersIn(parents[0], onlyKey).map((writer) => [writer] as const);
  return groupedBy(
    parents.flatMap((parent) => writersIn(parent, onlyKey)),
    ({ entry }) => entry.key,
  ).values();
}

/**
 * Returns the cover that a step applies to the keys below its path, or undefined if it keeps them.
 */
function coverOf<Layer>(step: TraceStep<Layer>): Cover<Layer> | undefined {
  if (step.kind === 'cover') return step;
  if (step.kind === 'drop' || step.effect === 'merge') return undefined;
  const { writers, node, effect } = step;
  const writer = writers.find(({ entry }) => entry.value.kind === node.kind) ?? writers[0];
  return { kind: 'cover', writer, effect, isCertain: node.kind !== 'unknown' || !node.mayBeMap };
}

/**
 * Returns a key's history, after adding the covers that occurred since its last step. Adding every
 * cover to every key would take quadratic time, so only the three that can matter are added: the
 * first, the last, and the last one with `isCertain`.
 */
function historyOf<Layer>(
  { histories, covers, lastCertain }: Keys<Layer>,
  key: string,
): MergeHistory<Layer> {
  const history = memo(histories, key, newHistory<Layer>);
  if (history.coverCount === covers.length) return history;
  for (const index of new Set([history.coverCount, lastCertain, covers.length - 1])) {
    const cover = covers[index];
    if (cover !== undefined && index >= history.coverCount) history.steps.push(cover);
  }
  history.coverCount = covers.length;
  history.shape = undefined;
  return history;
}

function writersIn<Layer>(parent: Writer<Layer>, onlyKey: string | undefined): Writer<Layer>[] {
  const { layer, parts } = parent;
  const { value } = parent.entry;
  if (value.kind !== 'map') return [];
  const toWriter = (entry: Entry): Writer<Layer> => ({
    layer,
    entry,
    parent,
    parts: parts?.children.get(entry.key),
  });
  if (onlyKey === undefined) return value.entries.map(toWriter);
  const entry = findEntry(value, onlyKey);
  return entry === undefined ? [] : [toWriter(entry)];
}
