/**
 * Merges values of different orders. The higher value wins: maps merge, and everything else is
 * replaced (`docs/format.md`, "How variables merge"). Markers can be combined before the lower
 * value is known, so the merged value does not depend on grouping: `overlay(overlay(a, b), c)`
 * equals `overlay(a, overlay(b, c))`. `settle` finishes the merge once no lower layer remains.
 * Values of equal order are merged by `unify.ts`.
 *
 * Leaves are never copied. An unknown value is a leaf, but if it may be a map, merging a map over
 * it gives an unknown result. The same holds for appending to one that may be a list.
 */
import { sensitiveOf } from '../../base/secrecy/secrecy.js';
import type { Marker } from '../../formats/yaml/markers.js';
import {
  markerOf,
  type Entry,
  type ListNode,
  type MapNode,
  type Node,
} from '../../formats/yaml/node.js';
import { asUnknownList, asUnknownMap } from './unknown.js';

/** The keys from a variable down to a value, innermost first; undefined is the variable itself. */
export interface Path {
  readonly key: string;
  readonly parent: Path | undefined;
}

/** Callbacks from `overlay`. If the caller memoizes results, they run at most once per pair. */
export interface OverlayListener {
  /** `higher` has a merge marker and a lower value to act on. */
  marked(higher: Node): void;
  /** `!append` is applied to a value that is not a list. */
  badAppend(lower: Node, higher: Node, path: Path): void;
}

/** What a value does to the one below it. */
export type Effect = Marker | 'unset' | 'merge';

/** Returns a value's effect. Other modules call this instead of interpreting markers. */
export function effectOf(node: Node): Effect {
  if (node.kind === 'map') return node.marker ?? 'merge';
  if (node.kind === 'list') return node.marker ?? 'replace';
  return node.kind === 'unset' ? 'unset' : 'replace';
}

/** Whether `lower` contributes to the merged result, or may do so once unknown values are known. */
export function keepsLower(lower: Node, higher: Node): boolean {
  const effect = higher.kind === 'unknown' && higher.mayBeMap ? 'merge' : effectOf(higher);
  if (effect === 'replace' || effect === 'unset') return false;
  if (effect === 'merge') return lower.kind === 'unknown' ? lower.mayBeMap : lower.kind === 'map';
  return lower.kind === 'unknown' ? lower.mayBeList : lower.kind === 'list';
}

/** The value of `higher` laid over `lower`. */
export function overlay(lower: Node, higher: Node, path: Path, listener: OverlayListener): Node {
  const effect = effectOf(higher);
  if (higher.kind === 'map' && effect === 'merge') return merge(lower, higher, path, listener);
  if (markerOf(higher) !== undefined) listener.marked(higher);
  return higher.kind === 'list' && effect !== 'replace'
    ? append(lower, higher, path, listener)
    : higher;
}

const silent: OverlayListener = { marked: () => undefined, badAppend: () => undefined };
const anyPath: Path = { key: '', parent: undefined };

/** `overlay` for callers that only need the value. */
export function overlayAlone(lower: Node, higher: Node): Node {
  return overlay(lower, higher, anyPath, silent);
}

function merge(lower: Node, higher: MapNode, path: Path, listener: OverlayListener): Node {
  if (lower.kind === 'map') return overlayMaps(lower, higher, path, listener);
  if (lower.kind !== 'unknown' || !keepsLower(lower, higher))
    return { ...higher, marker: 'replace' };
  markAll(higher, listener);
  return asUnknownMap(lower);
}

/**
 * Treats every marker laid over an unknown value as effective, because the unknown value may
 * contain something for the marker to act on.
 */
function markAll(higher: Node, listener: OverlayListener): void {
  if (markerOf(higher) !== undefined) listener.marked(higher);
  else if (higher.kind === 'map')
    for (const entry of higher.entries) markAll(entry.value, listener);
}

function append(lower: Node, higher: ListNode, path: Path, listener: OverlayListener): Node {
  if (lower.kind === 'unknown' && keepsLower(lower, higher)) return asUnknownList(lower);
  if (lower.kind === 'list')
    return {
      kind: 'list',
      items: [...lower.items, ...higher.items],
      marker: lower.marker,
      source: higher.source,
      start: higher.start,
      end: higher.end,
      sensitive: sensitiveOf(lower, higher),
    };
  if (lower.kind !== 'unset') listener.badAppend(lower, higher, path);
  return { ...higher, marker: undefined };
}

/** Keeps the order of the lower keys, and appends new keys in file order. */
function overlayMaps(
  lower: MapNode,
  higher: MapNode,
  path: Path,
  listener: OverlayListener,
): MapNode {
  const entries: Entry[] = [...lower.entries];
  const indexOf = keyIndexer(entries);
  for (const entry of higher.entries) {
    const index = indexOf(entry.key);
    const lowerEntry = index === undefined ? undefined : entries[index];
    if (index === undefined || lowerEntry === undefined) entries.push(entry);
    else
      entries[index] = withValue(
        entry,
        overlay(lowerEntry.value, entry.value, { key: entry.key, parent: path }, listener),
      );
  }
  const { source, start, end } = higher;
  const sensitive = sensitiveOf(lower, higher);
  return { kind: 'map', entries, marker: lower.marker, source, start, end, sensitive };
}

/**
 * Returns a function that finds a key's index among the current entries. Only large maps get a hash
 * table.
 */
export function keyIndexer(entries: readonly Entry[]): (key: string) => number | undefined {
  const count = entries.length;
  if (count > 12) {
    const index = new Map(entries.map((entry, position) => [entry.key, position]));
    return (key) => index.get(key);
  }
  return (key) => {
    for (let position = 0; position < count; position++)
      if (entries[position]?.key === key) return position;
    return undefined;
  };
}

/** Returns `entry` with a new value, or `entry` itself if the value is unchanged. */
export function withValue(entry: Entry, value: Node): Entry {
  if (entry.value === value) return entry;
  if (entry.keyType !== undefined) return { ...entry, value };
  return { key: entry.key, value, source: entry.source, start: entry.start, end: entry.end };
}

/**
 * Finishes a merge by removing markers and `!unset` values. Returns undefined for `!unset` itself.
 */
export function settle(node: Node): Node | undefined {
  if (node.kind === 'unset') return undefined;
  if (node.kind === 'list')
    return node.marker === undefined ? node : { ...node, marker: undefined };
  if (node.kind !== 'map') return node;
  const entries: Entry[] = [];
  let changed = node.marker !== undefined;
  for (const entry of node.entries) {
    const value = settle(entry.value);
    if (value !== undefined) entries.push(withValue(entry, value));
    if (value !== entry.value) changed = true;
  }
  return changed ? { ...node, entries, marker: undefined } : node;
}
