/**
 * Removes source values one by one, as long as every host keeps the same values in the same key
 * order. Each path of a merged map records the values that layers set there, so the cost of a
 * removal does not depend on the number of layers. Only paths that involve markers or unknown
 * values are merged again.
 */
import { effectOf } from '../inventory/resolve/overlay.js';
import type { Entry, Node } from '../formats/yaml/node.js';
import { groupedBy } from '../base/data/grouped-by.js';
import { memo } from '../base/data/memo.js';
import { isSameWithout, mergedOf, pruned } from './merge-without.js';
import type { Rank } from './trace-values.js';
import { isSameInOrder } from '../inventory/resolve/key-order.js';

/** Removes a value of the variable `name`, or returns false if that would affect a host. */
type Remover = (entry: Entry, name: string) => boolean;

/** The value that one layer sets at a merge point. */
interface RankedEntry {
  readonly entry: Entry;
  /** Values of the same rank are unified; higher ranks override lower ones. */
  readonly rank: number;
  /** Increases from the lowest layer to the highest, and in key order within a map. */
  readonly position: number;
  /** The entries of its value, if the merge point is merged key by key. */
  readonly children: RankedEntry[];
  /** Whether it, or a map that contains it, is a candidate for removal. */
  readonly isRemovable: boolean;
  point: MergePoint | undefined;
  isRemoved: boolean;
}

/** One path of a merged variable. */
interface MergePoint {
  /** Lowest first. */
  readonly parts: RankedEntry[];
  /** All parts before this index have been removed. */
  first: number;
  /** Parts below this position are replaced by a value that cannot be removed. */
  readonly base: number;
  /** `map`: merged key by key; `leaf`: the highest value wins; `mixed`: `inventory/resolve/` decides. */
  readonly kind: 'map' | 'leaf' | 'mixed';
  /** The merged value; undefined for the kind `map`. */
  readonly value: Node | undefined;
  /** The next key of the merged map. */
  next: MergePoint | undefined;
}

interface RankSequence {
  readonly name: string;
  readonly ranks: readonly Rank[];
}

/** An occurrence of an entry, either as a part or nested in the value of a part. */
interface Occurrence {
  readonly sequence: RankSequence;
  readonly part: RankedEntry;
}

interface RemovalSearch {
  readonly candidates: ReadonlySet<Entry>;
  readonly removed: ReadonlySet<Entry>;
  readonly onEntry: (entry: Entry, part: RankedEntry) => void;
}

/**
 * Creates a `Remover`. `sequences` maps each variable name to the sequences of values that hosts
 * merge. Only `candidates` can be removed. `removed` contains the entries that have already been
 * removed; the remover adds to it.
 */
export function* removerFrom(
  sequences: ReadonlyMap<string, readonly (readonly Rank[])[]>,
  candidates: ReadonlySet<Entry>,
  removed: Set<Entry>,
): Generator<undefined, Remover> {
  const occurrences = new Map<Entry, Occurrence[]>();
  /** Sequences that changed when another variable's value was removed. Aliases can cause this. */
  const changed = new Map<string, Set<readonly Rank[]>>();
  const setChanged = ({ name, ranks }: RankSequence): void => {
    changed.set(name, (changed.get(name) ?? new Set()).add(ranks));
  };
  const containsCandidate = candidateTester(candidates);
  for (const [name, rankLists] of sequences) {
    for (const ranks of rankLists) {
      const sequence = { name, ranks };
      const onEntry = (entry: Entry, part: RankedEntry): void => {
        memo(occurrences, entry, () => []).push({ sequence, part });
      };
      if (!isSameWithout(ranks, removed)) setChanged(sequence);
      else if (ranks.some((rank) => rank.some(containsCandidate)))
        createMergePoint(partsOf(ranks, candidates, removed), { candidates, removed, onEntry });
      yield undefined;
    }
  }
  return (entry, name) => {
    const removedParts: RankedEntry[] = [];
    const entryOccurrences = occurrences.get(entry) ?? [];
    removed.add(entry);
    for (const { part } of entryOccurrences) if (part.entry === entry) remove(part, removedParts);
    const isUnchanged = ({ part }: Occurrence): boolean => keepsValue(part, removed);
    const sameVariable = entryOccurrences.filter(({ sequence }) => sequence.name === name);
    if (
      sameVariable.every(isUnchanged) &&
      [...(changed.get(name) ?? [])].every((ranks) => isSameWithout(ranks, removed))
    ) {
      for (const occurrence of entryOccurrences)
        if (occurrence.sequence.name !== name && !isUnchanged(occurrence))
          setChanged(occurrence.sequence);
      for (const { point } of removedParts) if (point !== undefined) trim(point);
      return true;
    }
    removed.delete(entry);
    for (const part of removedParts) part.isRemoved = false;
    return false;
  };
}

/** Returns a memoized function that checks whether an entry is or contains a candidate. */
function candidateTester(candidates: ReadonlySet<Entry>): (entry: Entry) => boolean {
  const answers = new Map<Entry, boolean>();
  const contains = (entry: Entry): boolean =>
    candidates.has(entry) || (entry.value.kind === 'map' && entry.value.entries.some(contains));
  return (entry) => memo(answers, entry, () => contains(entry));
}

function partsOf(
  ranks: readonly Rank[],
  candidates: ReadonlySet<Entry>,
  removed: ReadonlySet<Entry>,
): RankedEntry[] {
  let position = 0;
  return ranks.flatMap((rank, index) =>
    rank
      .filter((entry) => !removed.has(entry))
      .map((entry) => partOf(entry, index, position++, candidates.has(entry))),
  );
}

function partOf(entry: Entry, rank: number, position: number, isRemovable: boolean): RankedEntry {
  return { entry, rank, position, isRemovable, children: [], point: undefined, isRemoved: false };
}

function createMergePoint(parts: RankedEntry[], search: RemovalSearch): MergePoint {
  const start = lastReplacement(parts);
  const visible = start === 0 ? parts : parts.slice(start);
  const kind = kindOf(visible);
  const point: MergePoint = {
    parts,
    first: 0,
    base: visible[0]?.position ?? 0,
    kind,
    value: kind === 'map' ? undefined : mergedValue(kind, visible, search.removed),
    next: undefined,
  };
  for (const part of parts) {
    part.point = point;
    if (search.candidates.has(part.entry)) search.onEntry(part.entry, part);
  }
  if (kind === 'map') addChildren(visible, search);
  else if (kind === 'mixed') for (const part of visible) findInside(part.entry, part, search);
  return point;
}

/** Creates a merge point for each key of the merged maps. */
function addChildren(parts: readonly RankedEntry[], search: RemovalSearch): void {
  let position = 0;
  for (const { entry, rank, children, isRemovable } of parts) {
    if (entry.value.kind !== 'map') continue;
    for (const child of entry.value.entries)
      if (!search.removed.has(child))
        children.push(partOf(child, rank, position++, isRemovable || search.candidates.has(child)));
  }
  const byKey = groupedBy(
    parts.flatMap(({ children }) => children),
    ({ entry }) => entry.key,
  );
  let previous: MergePoint | undefined;
  for (const children of byKey.values()) {
    const point = createMergePoint([...children], search);
    if (!hasValue(point)) continue;
    if (previous !== undefined) previous.next = point;
    previous = point;
  }
}

/** Reports the candidates inside the maps of a value that is merged as a whole. */
function findInside({ value }: Entry, part: RankedEntry, search: RemovalSearch): void {
  if (value.kind !== 'map') return;
  for (const entry of value.entries) {
    if (search.candidates.has(entry)) search.onEntry(entry, part);
    findInside(entry, part, search);
  }
}

/**
 * Finds the highest rank that both replaces everything below it and cannot be removed entirely.
 * Returns its start index, or 0 if there is no such rank.
 */
function lastReplacement(parts: readonly RankedEntry[]): number {
  for (let end = parts.length; end > 0;) {
    const rank = parts[end - 1]?.rank;
    let start = end - 1;
    while (start > 0 && parts[start - 1]?.rank === rank) start--;
    const sameRank = parts.slice(start, end);
    if (
      sameRank.every(({ entry }) => replaces(entry.value)) &&
      sameRank.some(({ isRemovable }) => !isRemovable)
    )
      return start;
    end = start;
  }
  return 0;
}

function replaces(value: Node): boolean {
  const effect = effectOf(value);
  return value.kind !== 'unknown' && (effect === 'replace' || effect === 'unset');
}

function isLeaf(value: Node): boolean {
  return value.kind !== 'map' && value.kind !== 'unknown' && effectOf(value) === 'replace';
}

function kindOf(parts: readonly RankedEntry[]): MergePoint['kind'] {
  if (parts.every(({ entry }) => isLeaf(entry.value))) return 'leaf';
  const isMap = ({ entry: { value }, rank }: RankedEntry, index: number): boolean =>
    value.kind === 'map' &&
    (effectOf(value) === 'merge' || (index === 0 && parts[1]?.rank !== rank));
  return parts.every(isMap) ? 'map' : 'mixed';
}

function mergedValue(
  kind: MergePoint['kind'],
  parts: readonly RankedEntry[],
  removed: ReadonlySet<Entry>,
): Node | undefined {
  if (kind === 'leaf') return highest(parts)?.entry.value;
  const remaining = parts.filter(({ isRemoved }) => !isRemoved);
  const ranks = groupedBy(remaining, ({ rank }) => rank);
  return mergedOf(
    [...ranks.values()].map((rank) => rank.map(({ entry }) => pruned(entry, removed))),
  );
}

function highest(parts: readonly RankedEntry[]): RankedEntry | undefined {
  return parts.findLast(({ isRemoved }) => !isRemoved);
}

function hasValue({ kind, value }: MergePoint): boolean {
  return kind === 'map' || value !== undefined;
}

function remove(part: RankedEntry, removedParts: RankedEntry[]): void {
  if (part.isRemoved) return;
  part.isRemoved = true;
  removedParts.push(part);
  for (const child of part.children) remove(child, removedParts);
}

/** Whether a part's merge point is unchanged after the part, or an entry in it, was removed. */
function keepsValue(
  { point, position, children, isRemoved }: RankedEntry,
  removed: ReadonlySet<Entry>,
): boolean {
  if (point === undefined) return true;
  const { parts, base, kind, value } = point;
  if (position >= base) {
    if (kind === 'map') {
      if (highest(parts) === undefined) return false;
      if (isRemoved && !children.every((child) => keepsValue(child, removed))) return false;
    } else {
      const visible = kind === 'leaf' ? parts : parts.filter((part) => part.position >= base);
      if (!isSameInOrder(value, mergedValue(kind, visible, removed))) return false;
    }
  }
  return !hasValue(point) || point.next === undefined || startOf(point) < startOf(point.next);
}

/** Returns the position of a merge point's key in the merged map. */
function startOf({ parts, first }: MergePoint): number {
  let index = first;
  while (parts[index]?.isRemoved === true) index++;
  return parts[index]?.position ?? Infinity;
}

/** Drops removed parts from both ends, so that they are not scanned again. */
function trim(point: MergePoint): void {
  const { parts } = point;
  while (parts.at(-1)?.isRemoved === true) parts.pop();
  while (parts[point.first]?.isRemoved === true) point.first++;
}
