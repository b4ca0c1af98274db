/**
 * The fold over the layers of a host: its values, where each comes from, and why each other value
 * lost (see `docs/commands.md`). Reduces the merge trace (`inventory/resolve/trace.ts`) to winners and
 * losers, and runs only on demand. A value that contains a sensitive map is treated as one leaf: only
 * keys that some layer sets explicitly are explained.
 */
import type { Effect } from '../../inventory/resolve/overlay.js';
import {
  fold,
  shallowValue,
  trace,
  type Algebra,
  type Trace,
  type Writer,
  tracedValue,
} from '../../inventory/resolve/trace.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import { type Node, type Entry, findEntry } from '../../formats/yaml/node.js';
import { pushAll } from '../../base/data/arrays.js';
import { memo } from '../../base/data/memo.js';
import { byCodePoint } from '../../base/data/order.js';
import type { Span } from '../../base/source/source.js';
import { rankAmended } from './amended-writers.js';
import type { Layer } from './host-layers.js';

/** The reason why a contribution is not among the winners. */
export type LossReason = 'replaced' | 'identical' | 'unset' | 'conflict';

/** The contribution of one layer to a value. */
export interface Contribution {
  readonly layer: Layer;
  readonly node: Node;
  /** Where the value is written. */
  readonly span: Span;
  /**
   * Whether the layer sets this path explicitly. False if the path is hidden by a `!replace` on a
   * parent, or is inside a sensitive map.
   */
  readonly isSpelled: boolean;
}

export interface Loser extends Contribution {
  readonly reason: LossReason;
}

/**
 * A leaf in a host's variables: a scalar, a list or an empty map. A map that overrides a value of
 * another kind also counts.
 */
export interface Leaf {
  readonly keys: readonly string[];
  /**
   * The result at this path: nothing, a value (including an empty map), or a map whose leaves
   * follow.
   */
  readonly outcome: 'nothing' | 'value' | 'map';
  /** The merged value; a map has no entries here. */
  readonly value: Node | undefined;
  /**
   * The layers that produce the value, lowest first. There are several only if lists were appended.
   * Empty if the value is not set.
   */
  readonly winners: readonly Contribution[];
  /** The overridden contributions, lowest layer first. */
  readonly losers: readonly Loser[];
  /**
   * If there is no winner, the contribution that removed the value: an `!unset`, or a value at a
   * parent path.
   */
  readonly remover: Contribution | undefined;
  /** The files that cannot be read and would override the value, highest first. Absent if there are none. */
  readonly rivals?: readonly Layer[];
}

/** Returns the contributions that determine a value: its winners or its remover, if any. */
export function decidingIn({
  winners,
  remover,
}: Pick<Leaf, 'winners' | 'remover'>): readonly Contribution[] {
  if (winners.length > 0) return winners;
  return remover === undefined ? [] : [remover];
}

/**
 * Every leaf at or below `keys` that some layer sets, in the order of the merged value. A path into a
 * sensitive map or an unknown value returns the whole value, whether or not the key exists.
 */
export function explainLeaves(layers: readonly Layer[], keys: readonly string[]): Leaf[] {
  const leaves = findLeaves(layers, keys);
  return layers.some(({ isUnread }) => isUnread)
    ? leaves.map((leaf) => withRivals(leaf, layers))
    : leaves;
}

function withRivals(leaf: Leaf, layers: readonly Layer[]): Leaf {
  const top = decidingIn(leaf).at(-1)?.layer;
  const above = layers.slice(top === undefined ? 0 : layers.indexOf(top));
  const rivals = above.filter(({ isUnread }) => isUnread).reverse();
  return rivals.length === 0 ? leaf : { ...leaf, rivals };
}

function findLeaves(layers: readonly Layer[], keys: readonly string[]): Leaf[] {
  if (keys.length === 0) return variableNames(layers).flatMap((name) => findLeaves(layers, [name]));
  const ownTrace = traceAt(layers, keys);
  const leaves = ownTrace === undefined ? [] : leavesBelow(ownTrace, keys).filter(isSpelled);
  if (leaves.length > 0) return leaves;
  for (let depth = 1; depth < keys.length; depth++) {
    const parentKeys = keys.slice(0, depth);
    const parent = traceAt(layers, keys, depth);
    if (parent === undefined) break;
    const parentLeaf = leafOf(parent, parentKeys);
    if (isHidden(parentLeaf) || parentLeaf.value?.kind === 'unknown')
      return leavesBelow(traceAt(layers, parentKeys) ?? parent, parentKeys).slice(0, 1);
  }
  return [];
}

function leavesBelow(path: Trace<Layer>, keys: readonly string[]): Leaf[] {
  const explainChildren = (): Leaf[] =>
    [...path.children].flatMap(([key, child]) => leavesBelow(child, [...keys, key]));
  const ownLeaf = leafOf(path, keys);
  if (isHidden(ownLeaf)) {
    const leaves = explainChildren();
    return [withHiddenConflicts(ownLeaf, leaves), ...leaves];
  }
  if (ownLeaf.outcome !== 'map')
    return ownLeaf.outcome === 'value' || ownLeaf.losers.length > 0 ? [ownLeaf] : [];
  const leaves = explainChildren();
  if (leaves.every((leaf) => leaf.outcome === 'nothing'))
    return [{ ...ownLeaf, outcome: 'value' }, ...leaves];
  return ownLeaf.losers.length > 0 ? [ownLeaf, ...leaves] : leaves;
}

/** The writers that set one variable, grouped by order, lowest first. */
type WritersByOrder = Writer<Layer>[][];

/** Maps each variable that the layers set to its writers. */
export function groupWriters(layers: readonly Layer[]): ReadonlyMap<string, WritersByOrder> {
  const variables = new Map<string, WritersByOrder>();
  for (const layer of layers)
    for (const entry of layer.vars.entries)
      addWriter(
        memo(variables, entry.key, () => []),
        layer,
        entry,
      );
  return variables;
}

function addWriter(orders: WritersByOrder, layer: Layer, entry: Entry): void {
  const peers = orders.at(-1);
  const peer = peers?.[0]?.layer;
  const combines = layer.combines ?? peer?.combines;
  if (combines !== undefined) orders.push([{ layer, entry, isWhole: combines === 'replace' }]);
  else if (peer?.kind === layer.kind && peer.order === layer.order) peers?.push({ layer, entry });
  else orders.push([{ layer, entry }]);
}

function traceWriters(orders: WritersByOrder, focus?: readonly string[]): Trace<Layer> {
  return trace(orders.flatMap(rankAmended), focus);
}

/** The layer that has the last word on a variable. Lower ones count only if values are merged. */
export function findDecidingLayer(layers: readonly Layer[], name: string): Layer | undefined {
  return layers.findLast(({ vars }) => findEntry(vars, name) !== undefined);
}

/** The value that these layers give a variable; undefined if it is not set. */
export function foldValue(layers: readonly Layer[], name: string): Node | undefined {
  const top = findDecidingLayer(layers, name);
  const entry = top && findEntry(top.vars, name);
  return entry && foldBelow(layers, top, entry);
}

/** Like `foldValue`, for a caller that knows the highest layer with the variable, and its entry there. */
export function foldBelow(
  layers: readonly Layer[],
  top: Layer,
  { key: name, value }: Entry,
): Node | undefined {
  // Most values replace everything below them, which then needs no trace.
  if (top.combines === 'replace' || (top.combines === 'merge' && value.kind !== 'map'))
    return value.kind === 'unset' ? undefined : value;
  return tracedValue(traceWriters(listWriters(layers, name)));
}

function listWriters(layers: readonly Layer[], name: string): WritersByOrder {
  const orders: WritersByOrder = [];
  for (const layer of layers) {
    const entry = findEntry(layer.vars, name);
    if (entry !== undefined) addWriter(orders, layer, entry);
  }
  return orders;
}

/** The contributions that make up the value of a variable, lowest first. */
export function listWinners(layers: readonly Layer[], name: string): readonly Contribution[] {
  const orders = listWriters(layers, name);
  return orders.length === 0 ? [] : fold(traceWriters(orders), contest).winners;
}

/** A value that a higher layer overrides. */
export interface LostValue {
  /** The variable, and the keys below it if Ansible merges the maps that hold the two values. */
  readonly keys: readonly string[];
  readonly winner: Contribution;
  readonly loser: Loser;
}

/** Every value of a variable that loses, at the outermost path at which it does. */
export function findLostValues(layers: readonly Layer[], name: string): LostValue[] {
  const visit = (
    path: Trace<Layer>,
    keys: readonly string[],
    lost: readonly Layer[],
  ): LostValue[] => {
    const { winners, losers, remover } = fold(path, contest);
    const winner = winners.at(-1) ?? remover;
    const own = losers.filter(({ layer }) => !lost.includes(layer));
    const lostHere = [...lost, ...own.map(({ layer }) => layer)];
    const children = winners.length > 1 ? [...path.children] : [];
    return [
      ...(winner === undefined ? [] : own.map((loser) => ({ keys, winner, loser }))),
      ...children.flatMap(([key, child]) => visit(child, [...keys, key], lostHere)),
    ];
  };
  const orders = listWriters(layers, name);
  return orders.length === 0 ? [] : visit(traceWriters(orders), [name], []);
}

function variableNames(layers: readonly Layer[]): string[] {
  return [...new Set(layers.flatMap(({ vars }) => vars.entries.map(({ key }) => key)))].sort(
    byCodePoint,
  );
}

/**
 * Traces a path; undefined if no layer sets it. If `depth` is given, returns the trace of the
 * ancestor at that depth, covering only this path.
 */
function traceAt(
  layers: readonly Layer[],
  [name = '', ...keys]: readonly string[],
  depth = Infinity,
): Trace<Layer> | undefined {
  const orders = listWriters(layers, name);
  return keys
    .slice(0, depth - 1)
    .reduce(
      (path, key) => path?.children.get(key),
      orders.length === 0 ? undefined : traceWriters(orders, keys),
    );
}

/** Whether the path of a leaf may be shown: at least one layer states it explicitly. */
function isSpelled({ winners, losers, remover }: Leaf): boolean {
  return [...winners, ...losers, ...(remover === undefined ? [] : [remover])].some(
    (contribution) => contribution.isSpelled,
  );
}

/** Whether the contents of a map are secret. */
function isHidden({ outcome, winners }: Leaf): boolean {
  return (
    outcome === 'value' && winners.some(({ node }) => node.kind === 'map' && isSensitive(node))
  );
}

/** Moves conflicts at secret keys up to the sensitive map that contains them. */
function withHiddenConflicts(leaf: Leaf, descendants: readonly Leaf[]): Leaf {
  const conflicts = descendants
    .filter((descendant) => !isSpelled(descendant))
    .flatMap(({ losers }) => losers.filter(({ reason }) => reason === 'conflict'));
  return conflicts.length === 0
    ? leaf
    : { ...leaf, losers: [...new Set([...leaf.losers, ...conflicts])] };
}

/** Whether two tags of the same order contradict each other. */
export function isConflict({ losers }: Leaf): boolean {
  return losers.some((loser) => loser.reason === 'conflict');
}

/** The keys directly below `keys` that some layer states explicitly. */
export function spelledKeys(layers: readonly Layer[], keys: readonly string[]): string[] {
  if (keys.length === 0) return variableNames(layers);
  const children = traceAt(layers, keys)?.children ?? [];
  return [...children].flatMap(([key, child]) =>
    isSpelled(leafOf(child, [...keys, key])) ? [key] : [],
  );
}

function leafOf(path: Trace<Layer>, keys: readonly string[]): Leaf {
  const { winners, losers, remover } = fold(path, contest);
  const value = shallowValue(path);
  if (value === undefined) return { keys, outcome: 'nothing', value, winners, losers, remover };
  const outcome = value.kind === 'map' && !isSensitive(value) ? 'map' : 'value';
  return { keys, outcome, value, winners, losers, remover: undefined };
}

/** The winners and losers at one path so far. */
interface Ranking {
  winners: Contribution[];
  readonly losers: Loser[];
  remover: Contribution | undefined;
}

const contest: Algebra<Layer, Ranking> = {
  initial: () => ({ winners: [], losers: [], remover: undefined }),
  write(ranking, { writers, duplicates, effect, keepsLower }) {
    if (!keepsLower) overrideWinners(ranking, effect);
    const contributions = writers.flatMap((writer) => enter(ranking, writer));
    if (effect === 'unset') ranking.remover = contributions[0];
    else pushAll(ranking.winners, contributions);
    for (const duplicate of duplicates.flatMap((writer) => enter(ranking, writer)))
      ranking.losers.push(loserOf(duplicate, 'identical'));
    return ranking;
  },
  drop(ranking, { writer, reason }) {
    for (const dropped of enter(ranking, writer)) ranking.losers.push(loserOf(dropped, reason));
    return ranking;
  },
  cover(ranking, { writer, effect }) {
    overrideWinners(ranking, effect);
    const cover = enter(contest.initial(), writer).at(-1);
    ranking.remover = cover && { ...cover, isSpelled: false };
    return ranking;
  },
};

/** The contributions of a writer. For an amended tag, those that lose within the tag are added to the losers. */
function enter(ranking: Ranking, writer: Writer<Layer>): readonly Contribution[] {
  if (writer.parts === undefined) return [contributionOf(writer)];
  const withinTag = fold(writer.parts, contest);
  pushAll(ranking.losers, withinTag.losers);
  return decidingIn(withinTag);
}

function overrideWinners(ranking: Ranking, effect: Effect): void {
  for (const winner of ranking.winners)
    ranking.losers.push(loserOf(winner, effect === 'unset' ? 'unset' : 'replaced'));
  ranking.winners = [];
}

function loserOf({ layer, node, span, isSpelled }: Contribution, reason: LossReason): Loser {
  return { layer, node, span, isSpelled, reason };
}

function contributionOf({ layer, entry: { value }, parent }: Writer<Layer>): Contribution {
  return { layer, node: value, span: value, isSpelled: !hasSecretKeys(parent) };
}

function hasSecretKeys(map: Writer<Layer> | undefined): boolean {
  return map !== undefined && (isSensitive(map.entry.value) || hasSecretKeys(map.parent));
}
