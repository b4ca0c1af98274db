/**
 * Compares two lists of maps, such as users or virtual hosts. Items are paired by the key that names
 * them, or else by their place, and each pair is compared key by key.
 */
import { groupedBy } from '../../base/data/grouped-by.js';
import { isRedacted } from '../../base/secrecy/secrecy.js';
import { shorten } from '../../base/text/shorten.js';
import { entriesOf, itemsOf, nodeAt } from '../../formats/yaml/look-up.js';
import type { Node } from '../../formats/yaml/node.js';
import { wordsOf, type DisplayValue } from './display.js';
import { contentOf } from './mirror-secrets.js';
import type { ItemChange, ItemChanges } from '../model/review.js';
import { differences, nameOfDifference } from '../../inventory/resolve/node-differences.js';

interface Item {
  readonly index: number;
  readonly compared: Node;
  /** Without its secrets. Nothing else may be printed. */
  readonly shown: Node;
}

/** Undefined unless a map has changed into another map. */
export function compareItems(old: DisplayValue, current: DisplayValue): ItemChanges | undefined {
  const [before, after] = [listItems(old), listItems(current)];
  return before && after && compareLists(before, after);
}

function compareLists(before: readonly Item[], after: readonly Item[]): ItemChanges | undefined {
  const nameKey = findNameKey(before, after);
  const partners = new Map<Item, Item>();
  if (nameKey !== undefined) pairBy(before, after, (item) => nameOf(item, nameKey) ?? '', partners);
  pairBy(before, after, (item) => JSON.stringify(contentOf(item.compared)), partners);
  pairByPlace(before, after, partners);
  const label = (item: Item): string => {
    const name = nameKey === undefined ? undefined : nameOf(item, nameKey);
    return name === undefined ? `[${item.index}]` : `[${nameKey ?? ''}=${shorten(name, 60)}]`;
  };
  const edits = new Map(
    [...partners].map(([item, partner]) => [item, compareKeys(label(item), partner, item)]),
  );
  if ([...edits.values()].every(({ length }) => length === 0)) return undefined;
  const paired = new Set(partners.values());
  const removed = before
    .filter((item) => !paired.has(item))
    .map((item) => ({ path: label(item), old: wordsOf(item.shown), new: undefined }));
  const others = after.flatMap(
    (item) => edits.get(item) ?? { path: label(item), old: undefined, new: wordsOf(item.shown) },
  );
  const order = after.flatMap((item) => partners.get(item)?.index ?? []);
  const isReordered = order.some((index, place) => index < (order[place - 1] ?? 0));
  return {
    unit: 'keys',

    changes: [...removed, ...others],
    isReordered,
  };
}

/** Undefined unless the value is a list that is not redacted as a whole. */
export function listItems({ nodes }: DisplayValue): readonly Item[] | undefined {
  const { compared, shown } = nodes ?? {};
  if (compared?.kind !== 'list' || shown?.kind !== 'list' || isRedacted(shown)) return undefined;
  return pairItems(compared, shown);
}

function pairItems(compared: Node | undefined, shown: Node | undefined): readonly Item[] {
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

/** `name`, or else the first key, if no two items of a list have the same value for it. */
function findNameKey(before: readonly Item[], after: readonly Item[]): string | undefined {
  const keys = entriesOf(after[0]?.compared).map(({ key }) => key);
  const tellsApart = (key: string, items: readonly Item[]): boolean =>
    new Set(items.flatMap((item) => nameOf(item, key) ?? [])).size === items.length;
  return ['name', 'id', ...keys.slice(0, 1)].find(
    (key) => tellsApart(key, before) && tellsApart(key, after),
  );
}

/** Gives the new items that have no partner yet an old one with the same identity. */
function pairBy(
  before: readonly Item[],
  after: readonly Item[],
  identify: (item: Item) => string,
  partners: Map<Item, Item>,
): void {
  const paired = new Set(partners.values());
  const free = groupedBy(before.filter((item) => !paired.has(item)).reverse(), identify);
  const stacks = new Map([...free].map(([identity, items]) => [identity, [...items]]));
  for (const item of after) {
    const partner = partners.has(item) ? undefined : stacks.get(identify(item))?.pop();
    if (partner !== undefined) partners.set(item, partner);
  }
}

/** Items that were added or removed in between are passed over, up to this many. */
const maxSkipped = 8;

/** Pairs the remaining items in their order, where they are alike. */
function pairByPlace(
  before: readonly Item[],
  after: readonly Item[],
  partners: Map<Item, Item>,
): void {
  const paired = new Set(partners.values());
  const free = before.filter((item) => !paired.has(item));
  let next = 0;
  for (const item of after) {
    if (partners.has(item)) continue;
    const near = free.slice(next, next + maxSkipped + 1);
    const shares = near.map((other) => shareOfEqualKeys(other.compared, item.compared));
    const best = shares.reduce(
      (top, share, index) => (share > (shares[top] ?? 0) ? index : top),
      0,
    );
    const partner = near[best];
    if (partner === undefined || (shares[best] ?? 0) < 0.5) continue;
    partners.set(item, partner);
    next += best + 1;
  }
}

function shareOfEqualKeys(old: Node, current: Node): number {
  if (old.kind !== 'map' || current.kind !== 'map') return 0;
  const keys = new Set([...old.entries, ...current.entries].map(({ key }) => key));
  const changed = new Set(differences(old, current).map(({ keys: [key] }) => key));
  return changed.has(undefined) ? 0 : 1 - changed.size / Math.max(keys.size, 1);
}

/** A list of maps inside an item is compared in the same way. */
function compareKeys(label: string, old: Item, current: Item): readonly ItemChange[] {
  return differences(old.compared, current.compared).flatMap((difference) => {
    const path = nameOfDifference(difference, label);
    const before = difference.old && shownAt(old.shown, difference.keys);
    const after = difference.new && shownAt(current.shown, difference.keys);
    const inner =
      isOpenList(before) && isOpenList(after)
        ? compareLists(pairItems(difference.old, before), pairItems(difference.new, after))
        : undefined;
    if (inner === undefined || inner.isReordered)
      return { path, old: before && wordsOf(before), new: after && wordsOf(after) };
    return inner.changes.map((change) => ({ ...change, path: path + change.path }));
  });
}

function isOpenList(node: Node | undefined): boolean {
  return node?.kind === 'list' && !isRedacted(node);
}

/** Ends early at a part that is hidden as a whole. */
function shownAt(node: Node, [key, ...rest]: readonly string[]): Node | undefined {
  if (key === undefined || isRedacted(node)) return node;
  const child = nodeAt(node, key);
  return child && shownAt(child, rest);
}
