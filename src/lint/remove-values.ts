/**
 * Decides which values `--fix` can remove from the maps of a typed inventory. It removes them one by one, as long as
 * every host keeps the same values in the same key order. Even an overridden key can matter for that order:
 *
 *     limits: {cpu: 1, memory: 2}    # a tag; without its `cpu`, the host would get `memory` first
 *     limits: {cpu: 4}               # a host with this tag
 *
 * Merging all values again after each removal would be slow, so the merge is kept as a tree. Here the tree has three
 * *merge points*: `limits`, `limits.cpu` and `limits.memory`. Each lists its *parts*, the values that are set at its
 * path: 1 and 4 for `limits.cpu`. A removal marks parts as removed, and only their merge points are checked.
 */
import { effectOf } from '../inventory/resolve/overlay.js';
import type { Entry, Node } from '../formats/yaml/node.js';
import { groupedBy } from '../base/data/grouped-by.js';
import { memo, oncePerObject } from '../base/data/memo.js';
import { isSameWithout, mergedOf, pruned, containsAny } from './merge-without.js';
import type { Rank } from './trace-values.js';
import { isSameInOrder } from '../inventory/resolve/key-order.js';
import { entriesOf } from '../formats/yaml/look-up.js';
import { withInnerEntries } from '../inventory/resolve/overlapping-entries.js';

/** Removes a value of the variable `name`, or returns false if that would affect a host. */
type Remover = (entry: Entry, name: string) => boolean;

/** The value that one tag, host or other source of variables sets at a merge point. */
interface Part {
  readonly entry: Entry;
  /** Its precedence. Values of the same rank, from tags of one order, are unified; a higher rank overrides them. */
  readonly rank: number;
  /** Increases from the lowest source to the highest, and in key order within a map. */
  readonly position: number;
  /** The entries of its value, if the merge point is merged key by key. */
  readonly children: Part[];
  /** Whether it, or a map that contains it, is a candidate for removal. */
  readonly isRemovable: boolean;
  /** The merge point that has this part. `createMergePoint` sets it. */
  point: MergePoint | undefined;
  isRemoved: boolean;
}

/** One path of a merged variable. */
interface MergePoint {
  /** Lowest first. */
  readonly parts: Part[];
  /** All parts before this index have been removed. */
  first: number;
  /** The position of the lowest part that can reach a host. A value that cannot be removed replaces all lower ones. */
  readonly visibleFrom: number;
  /**
   * - `map`: the parts are merged key by key.
   * - `leaf`: the highest part wins.
   * - `mixed`: anything else, such as markers like `!replace` or unknown values. The parts are merged again in full.
   */
  readonly kind: 'map' | 'leaf' | 'mixed';
  /** The merged value; undefined for the kind `map`. */
  readonly value: Node | undefined;
  /** The merge point of the key that follows this one in the merged map. */
  next: MergePoint | undefined;
}

/** The values that some hosts merge for the variable `name`, lowest first. A `Rank` has those of equal precedence. */
interface RankSequence {
  readonly name: string;
  readonly ranks: readonly Rank[];
}

/** An occurrence of an entry, either as a part or nested in the value of a part. */
interface Occurrence {
  readonly sequence: RankSequence;
  readonly part: Part;
}

interface RemovalSearch {
  readonly candidates: ReadonlySet<Entry>;
  readonly removed: ReadonlySet<Entry>;
  /** Called for each candidate, with the part that is or contains it. */
  readonly recordOccurrence: (entry: Entry, part: Part) => void;
}

/**
 * Builds a tree of merge points for each sequence, and returns a `Remover`. It yields so that the caller can pause.
 * `sequences` maps each variable name to the sequences of values that hosts merge. Only `candidates` can be removed.
 * `removed` contains the entries that have already been removed; the remover adds to it.
 */
export function* removerFrom(
  sequences: ReadonlyMap<string, readonly (readonly Rank[])[]>,
  candidates: ReadonlySet<Entry>,
  removed: Set<Entry>,
): Generator<undefined, Remover> {
  const occurrences = new Map<Entry, Occurrence[]>();
  /**
   * For each variable, the sequences whose result already differs from the original one. That happens if a YAML alias
   * shares a removed entry with another variable, as in `a: &x {cpu: 1}` and `b: *x`. Their merge points cannot be
   * trusted, so they are merged again in full.
   */
  const untrusted = new Map<string, Set<readonly Rank[]>>();
  const distrust = ({ name, ranks }: RankSequence): void => {
    memo(untrusted, name, () => new Set()).add(ranks);
  };
  const containsCandidate = oncePerObject((entry: Entry) => containsAny(entry, candidates));
  for (const [name, rankLists] of sequences) {
    for (const ranks of rankLists) {
      const sequence = { name, ranks };
      const recordOccurrence = (entry: Entry, part: Part): void => {
        memo(occurrences, entry, () => []).push({ sequence, part });
      };
      if (!isSameWithout(ranks, removed)) distrust(sequence);
      else if (ranks.some((rank) => rank.some(containsCandidate)))
        createMergePoint(partsOf(ranks, candidates, removed), {
          candidates,
          removed,
          recordOccurrence,
        });
      yield undefined;
    }
  }
  // Removes the entry on trial, and undoes that if a merged value or the order of keys changes.
  return (entry, name) => {
    const removedParts: Part[] = [];
    const entryOccurrences = occurrences.get(entry) ?? [];
    removed.add(entry);
    for (const { part } of entryOccurrences) if (part.entry === entry) remove(part, removedParts);
    const isUnchanged = ({ part }: Occurrence): boolean => keepsValueAndOrder(part, removed);
    const sameVariable = entryOccurrences.filter(({ sequence }) => sequence.name === name);
    // `isSameWithout` is the slow check, which merges a sequence with and without the removed entries.
    const isHarmless =
      sameVariable.every(isUnchanged) &&
      [...(untrusted.get(name) ?? [])].every((ranks) => isSameWithout(ranks, removed));
    if (!isHarmless) {
      removed.delete(entry);
      for (const part of removedParts) part.isRemoved = false;
      return false;
    }
    // The removal stands. Through an alias, it may have changed the sequences of other variables too.
    for (const occurrence of entryOccurrences)
      if (occurrence.sequence.name !== name && !isUnchanged(occurrence))
        distrust(occurrence.sequence);
    for (const { point } of removedParts) if (point !== undefined) trim(point);
    return true;
  };
}

/** The parts at the top of a variable, lowest first. */
function partsOf(
  ranks: readonly Rank[],
  candidates: ReadonlySet<Entry>,
  removed: ReadonlySet<Entry>,
): Part[] {
  let position = 0;
  return ranks.flatMap((rank, index) =>
    rank
      .filter((entry) => !removed.has(entry))
      .map((entry) => partOf(entry, index, position++, candidates.has(entry))),
  );
}

function partOf(entry: Entry, rank: number, position: number, isRemovable: boolean): Part {
  return { entry, rank, position, isRemovable, children: [], point: undefined, isRemoved: false };
}

function createMergePoint(parts: readonly Part[], search: RemovalSearch): MergePoint {
  const visible = listVisible(parts);
  const kind = kindOf(visible);
  const point: MergePoint = {
    parts: [...parts],
    first: 0,
    visibleFrom: visible[0]?.position ?? 0,
    kind,
    value: kind === 'map' ? undefined : mergedValue(kind, visible, search.removed),
    next: undefined,
  };
  for (const part of parts) {
    part.point = point;
    if (search.candidates.has(part.entry)) search.recordOccurrence(part.entry, part);
  }
  if (kind === 'map') addChildren(visible, search);
  // A `mixed` value is merged as a whole, so the candidates inside it have no parts of their own.
  if (kind === 'mixed')
    for (const part of visible)
      for (const entry of withInnerEntries(part.entry).slice(1))
        if (search.candidates.has(entry)) search.recordOccurrence(entry, part);
  return point;
}

/** Creates a merge point for each key of the merged maps. */
function addChildren(parts: readonly Part[], search: RemovalSearch): void {
  let position = 0;
  for (const { entry, rank, children, isRemovable } of parts) {
    for (const child of entriesOf(entry.value))
      if (!search.removed.has(child))
        children.push(partOf(child, rank, position++, isRemovable || search.candidates.has(child)));
  }
  const byKey = groupedBy(
    parts.flatMap(({ children }) => children),
    ({ entry }) => entry.key,
  );
  let previous: MergePoint | undefined;
  for (const children of byKey.values()) {
    const point = createMergePoint(children, search);
    if (!hasValue(point)) continue;
    if (previous !== undefined) previous.next = point;
    previous = point;
  }
}

/**
 * The parts that can reach a host, whatever is removed. If a rank replaces all that is below it, and one of its parts
 * must stay, the lower parts never show.
 */
function listVisible(parts: readonly Part[]): readonly Part[] {
  const lowestVisible = [...groupedBy(parts, ({ rank }) => rank).values()].findLast(
    (sameRank) =>
      sameRank.every(({ entry }) => replaces(entry.value)) &&
      sameRank.some(({ isRemovable }) => !isRemovable),
  );
  return lowestVisible ? parts.slice(parts.indexOf(lowestVisible[0])) : parts;
}

/** Whether a value hides the lower ones, and is not merged with them. */
function replaces(value: Node): boolean {
  const effect = effectOf(value);
  return value.kind !== 'unknown' && (effect === 'replace' || effect === 'unset');
}

function isLeaf(value: Node): boolean {
  return value.kind !== 'map' && value.kind !== 'unknown' && effectOf(value) === 'replace';
}

function kindOf(parts: readonly Part[]): MergePoint['kind'] {
  if (parts.every(({ entry }) => isLeaf(entry.value))) return 'leaf';
  // The lowest map may have a marker, if it is alone in its rank: there is nothing for it to replace.
  const isMap = ({ entry: { value }, rank }: Part, index: number): boolean =>
    value.kind === 'map' &&
    (effectOf(value) === 'merge' || (index === 0 && parts[1]?.rank !== rank));
  return parts.every(isMap) ? 'map' : 'mixed';
}

/** The value of a `leaf` or `mixed` merge point, without what has been removed. */
function mergedValue(
  kind: MergePoint['kind'],
  parts: readonly Part[],
  removed: ReadonlySet<Entry>,
): Node | undefined {
  if (kind === 'leaf') return highest(parts)?.entry.value;
  const remaining = parts.filter(({ isRemoved }) => !isRemoved);
  const ranks = groupedBy(remaining, ({ rank }) => rank);
  return mergedOf(
    [...ranks.values()].map((rank) => rank.map(({ entry }) => pruned(entry, removed))),
  );
}

function highest(parts: readonly Part[]): Part | undefined {
  return parts.findLast(({ isRemoved }) => !isRemoved);
}

/** False if the key is missing from the merged map, as after `!unset`. */
function hasValue({ kind, value }: MergePoint): boolean {
  return kind === 'map' || value !== undefined;
}

/** Marks a part and all below it as removed, and lists them in `removedParts`, so that this can be undone. */
function remove(part: Part, removedParts: Part[]): void {
  if (part.isRemoved) return;
  part.isRemoved = true;
  removedParts.push(part);
  for (const child of part.children) remove(child, removedParts);
}

/**
 * Whether a part's merge point is unchanged after the part, or an entry in it, was removed. In the example of the
 * header, `cpu: 1`, `memory: 2` and `cpu: 4` have the positions 0, 1 and 2. Without `cpu: 1`, the value of `limits.cpu`
 * is still 4. But its merge point now starts at 2, behind the `next` one, which starts at 1. So the answer is false.
 */
function keepsValueAndOrder(part: Part, removed: ReadonlySet<Entry>): boolean {
  const { point, position } = part;
  if (point === undefined) return true;
  // A part below `visibleFrom` is replaced anyway, so it can affect only the order of keys.
  if (position >= point.visibleFrom && !keepsValue(part, point, removed)) return false;
  // The key must still come before the next one.
  return !hasValue(point) || point.next === undefined || startOf(point) < startOf(point.next);
}

/** Whether the merge point of a part still has its value. */
function keepsValue(
  { children, isRemoved }: Part,
  { parts, visibleFrom, kind, value }: MergePoint,
  removed: ReadonlySet<Entry>,
): boolean {
  // A map must still exist, and each key that went with this part must still get its value from another part.
  if (kind === 'map')
    return (
      highest(parts) !== undefined &&
      (!isRemoved || children.every((child) => keepsValueAndOrder(child, removed)))
    );
  const visible = kind === 'leaf' ? parts : parts.filter((part) => part.position >= visibleFrom);
  return isSameInOrder(value, mergedValue(kind, visible, removed));
}

/** The position of the lowest part that remains, which decides where the key stands in the merged map. */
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
