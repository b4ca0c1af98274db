/** Finds the path of keys to the innermost entry or item at an offset. */
import type { Entry, ListNode, MapNode, Node } from './node.js';
import { endOfLine } from '../../base/yaml-tokens/characters.js';
import { countBefore } from '../../base/data/arrays.js';

/** One step from a map or list to a child. */
export interface PathStep {
  /** The key of a map, or the index of an item. */
  readonly key: string | number;
  /** The entry, whose span is that of the key; undefined for an item of a list. */
  readonly entry: Entry | undefined;
  readonly node: Node;
}

/**
 * Returns the steps from `root` to the innermost key, value or item at `offset`; empty if there is
 * none. The gap between a key and its value belongs to the key, as does an alias after it.
 */
export function pathAt(root: Node, offset: number): readonly PathStep[] {
  const steps: PathStep[] = [];
  let step = stepAt(root, offset, root.end);
  while (step !== undefined) {
    steps.push(step);
    step =
      step.entry !== undefined && offset <= step.entry.end
        ? undefined
        : stepAt(step.node, offset, step.node.end);
  }
  return steps;
}

function stepAt(node: Node, offset: number, end: number): PathStep | undefined {
  if (offset < node.start || offset > end) return undefined;
  if (node.kind === 'list') {
    const index = itemAt(node, offset);
    const item = node.items[index];
    return item && { key: index, entry: undefined, node: item };
  }
  if (node.kind !== 'map') return undefined;
  const entry = lastBefore(node, offset);
  if (entry === undefined) return undefined;
  const isInline = entry.value.start >= entry.end && entry.value.end <= node.end;
  const { text } = node.source;
  const reach = isInline ? Math.max(entry.value.end, entry.end + 1) : endOfLine(text, entry.end);
  return offset <= reach || isBlankBetween(text, reach, offset)
    ? { key: entry.key, entry, node: entry.value }
    : undefined;
}

/** Larger collections cache a sorted index of their children. */
const maxUnindexedParts = 32;

/** The index of the item that is written at `offset`, -1 if there is none. */
function itemAt(list: ListNode, offset: number): number {
  const { items } = list;
  if (items.length <= maxUnindexedParts)
    return items.findIndex((item) => item.start <= offset && offset <= item.end);
  const indexes = inOrder(list, () =>
    items
      .map(({ start }, index) => ({ start, index }))
      .filter(({ start }) => start >= list.start && start <= list.end),
  );
  const index = lastUpTo(indexes, offset)?.index ?? -1;
  return offset <= (items[index]?.end ?? -1) ? index : -1;
}

/**
 * Returns the last entry that starts at or before `offset`, ignoring entries merged in from
 * elsewhere.
 */
function lastBefore(map: MapNode, offset: number): Entry | undefined {
  const ownEntries = inOrder(map, () =>
    map.entries.filter((entry) => entry.start >= map.start && entry.end <= map.end),
  );
  return lastUpTo(ownEntries, offset);
}

interface Positioned {
  readonly start: number;
}

const ordered = new WeakMap<Node, readonly Positioned[]>();

/** Sorts a node's children by offset, caching the result for large nodes. */
function inOrder<Part extends Positioned>(
  node: MapNode | ListNode,
  partsOf: () => Part[],
): readonly Part[] {
  const cached = ordered.get(node);
  if (cached !== undefined) return cached as readonly Part[];
  const parts = partsOf().sort((left, right) => left.start - right.start);
  if (parts.length > maxUnindexedParts) ordered.set(node, parts);
  return parts;
}

/** The last of the parts that start at `offset` or before it. */
function lastUpTo<Part extends Positioned>(
  parts: readonly Part[],
  offset: number,
): Part | undefined {
  return parts[countBefore(parts, ({ start }) => start <= offset) - 1];
}

/** Blanks belong to the preceding token on the same line. */
function isBlankBetween(text: string, start: number, end: number): boolean {
  return /^[ \t]*$/.test(text.slice(start, end));
}
