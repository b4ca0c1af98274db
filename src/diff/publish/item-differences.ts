/**
 * Compares two lists of maps, such as users or virtual hosts, so that a review shows only what differs in an item, and
 * not both whole lists:
 *
 *     [name=anna].shell  "sh" → "zsh"
 *
 * Items are paired by the key that names them, then by equal content, and the rest by similar content, in their order.
 * Each pair is compared key by key.
 */
import { isRedacted } from '../../base/secrecy/secrecy.js';
import { shorten } from '../../base/text/shorten.js';
import { entriesOf, itemsOf, nodeAt } from '../../formats/yaml/look-up.js';
import type { Node } from '../../formats/yaml/node.js';
import { wordsOf, type DisplayValue } from './display.js';
import { contentOf } from './mirror-secrets.js';
import type { ItemChange, ItemChanges } from '../model/review.js';
import { differences, nameOfDifference } from '../../inventory/resolve/node-differences.js';
import { pairBy } from '../plays/pair-plays.js';
import { maxOf } from '../../base/data/arrays.js';
import type { Both } from '../model/both.js';
import { listUnpaired } from '../inventory/pair-lists.js';

interface Item {
  readonly index: number;
  /** The real value, with its secrets. */
  readonly compared: Node;
  /** The value without its secrets. Nothing else may be printed. */
  readonly shown: Node;
}

/** Undefined unless both values are lists, and an item of one has changed into an item of the other. */
export function compareItems(old: DisplayValue, current: DisplayValue): ItemChanges | undefined {
  const before = listItems(old);
  const after = listItems(current);
  return before && after && compareLists(before, after);
}

function compareLists(before: readonly Item[], after: readonly Item[]): ItemChanges | undefined {
  const nameKey = findNameKey(before, after);
  const partners = findPartners({ old: before, new: after }, nameKey);
  const label = (item: Item): string => {
    const name = nameKey === undefined ? undefined : nameOf(item, nameKey);
    return name === undefined ? `[${item.index}]` : `[${nameKey ?? ''}=${shorten(name, 60)}]`;
  };
  const edits = new Map(
    [...partners].map(([item, partner]) => [item, compareKeys(label(item), partner, item)]),
  );
  if ([...edits.values()].every(({ length }) => length === 0)) return undefined;
  const pairedOld = new Set(partners.values());
  const removed = before
    .filter((item) => !pairedOld.has(item))
    .map((item) => ({ path: label(item), old: wordsOf(item.shown) }));
  const editedOrAdded = after.flatMap(
    (item) => edits.get(item) ?? { path: label(item), new: wordsOf(item.shown) },
  );
  const oldIndices = after.flatMap((item) => partners.get(item)?.index ?? []);
  const isReordered = oldIndices.some((index, place) => index < (oldIndices[place - 1] ?? 0));
  return {
    unit: 'keys',
    changes: [...removed, ...editedOrAdded],
    isReordered,
  };
}

/** Undefined unless the value is a list that is not redacted as a whole. */
export function listItems({ nodes }: DisplayValue): readonly Item[] | undefined {
  const { compared, shown } = nodes ?? {};
  return compared?.kind === 'list' && isShownList(shown) ? toItems(compared, shown) : undefined;
}

function toItems(compared: Node | undefined, shown: Node | undefined): readonly Item[] {
  return itemsOf(compared).map((node, index) => ({
    index,
    compared: node,
    shown: itemsOf(shown)[index] ?? node,
  }));
}

function nameOf({ shown }: Item, key: string): string | undefined {
  const value = isRedacted(shown) ? undefined : nodeAt(shown, key);
  if (value === undefined || isRedacted(value)) return undefined;
  return value.kind === 'string' || value.kind === 'int' ? String(value.value) : undefined;
}

/**
 * Finds the key that names the items. It tries `name`, `id` and the first key of the first new item, and takes the
 * first that has a different value in each item of a list.
 */
function findNameKey(before: readonly Item[], after: readonly Item[]): string | undefined {
  const keys = entriesOf(after[0]?.compared).map(({ key }) => key);
  const tellsApart = (key: string, items: readonly Item[]): boolean =>
    new Set(items.flatMap((item) => nameOf(item, key) ?? [])).size === items.length;
  return ['name', 'id', ...keys.slice(0, 1)].find(
    (key) => tellsApart(key, before) && tellsApart(key, after),
  );
}

/** The search for a similar old item passes over at most this many others, which then count as removed. */
const maxSkipped = 8;

/** Maps new items to the old ones that they come from. */
function findPartners(
  items: Both<readonly Item[]>,
  nameKey: string | undefined,
): ReadonlyMap<Item, Item> {
  const byContent = (item: Item): string => JSON.stringify(contentOf(item.compared));
  const pairs = pairBy(
    items,
    nameKey === undefined ? [byContent] : [(item) => nameOf(item, nameKey) ?? '', byContent],
  );
  const unpaired = listUnpaired(pairs, 'old');
  // The search only moves forward in `unpaired`, so that the similar items keep their order.
  let next = 0;
  /** Takes the most similar of the next unpaired old items, if at least half of its keys have equal values. */
  const takeSimilar = (item: Item): Item | undefined => {
    const candidates = unpaired.slice(next, next + maxSkipped + 1);
    const shares = candidates.map((other) => shareOfEqualKeys(other.compared, item.compared));
    // `maxOf` gives at least 0.5, so `best` is -1 if all shares are lower. Then `next` stays as it is, and the result
    // is undefined.
    const best = shares.indexOf(maxOf(shares, 0.5));
    next += best + 1;
    return candidates[best];
  };
  const partners = new Map<Item, Item>();
  for (const { old, new: item } of pairs) {
    const partner = item && (old ?? takeSimilar(item));
    if (partner) partners.set(item, partner);
  }
  return partners;
}

function shareOfEqualKeys(old: Node, current: Node): number {
  if (old.kind !== 'map' || current.kind !== 'map') return 0;
  const keys = new Set([...old.entries, ...current.entries].map(({ key }) => key));
  const changed = new Set(differences(old, current).map(({ keys: [key] }) => key));
  // A difference without a key is about the map as a whole.
  return changed.has(undefined) ? 0 : 1 - changed.size / Math.max(keys.size, 1);
}

/** The changes between two paired items. A list inside them is compared item by item too, unless it is reordered. */
function compareKeys(label: string, old: Item, current: Item): readonly ItemChange[] {
  return differences(old.compared, current.compared).flatMap((difference) => {
    const path = nameOfDifference(difference, label);
    const before = difference.old && shownAt(old.shown, difference.keys);
    const after = difference.new && shownAt(current.shown, difference.keys);
    const inner =
      isShownList(before) && isShownList(after)
        ? compareLists(toItems(difference.old, before), toItems(difference.new, after))
        : undefined;
    if (inner === undefined || inner.isReordered)
      return { path, old: before && wordsOf(before), new: after && wordsOf(after) };
    return inner.changes.map((change) => ({ ...change, path: path + change.path }));
  });
}

function isShownList(node: Node | undefined): boolean {
  return node?.kind === 'list' && !isRedacted(node);
}

/** The part of a value at a path, or the redacted part that holds it. */
function shownAt(node: Node, [key, ...rest]: readonly string[]): Node | undefined {
  if (key === undefined || isRedacted(node)) return node;
  const child = nodeAt(node, key);
  return child && shownAt(child, rest);
}
