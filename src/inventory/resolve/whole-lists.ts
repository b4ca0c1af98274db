/**
 * Completes the `!append` lists of a tag for its group, because Ansible does not join the lists of groups:
 *
 *     vars: {ports: [22]}
 *     tags: {web: {vars: {ports: !append [443]}}}   # The group `web` gets [22, 443].
 *
 * A map keeps only the keys of the tag, since a whole map would undo the key of another group.
 */
import { groupedBy } from '../../base/data/grouped-by.js';
import { byCodePoint } from '../../base/data/order.js';
import { reachableFrom } from '../../base/data/reachable.js';
import { findEntry, type MapNode, type Node } from '../../formats/yaml/node.js';
import type { Inventory, Tag } from '../model/inventory.js';
import { effectOf, overlay, withValue, type OverlayListener } from './overlay.js';
import { findClashes, unify } from './unify.js';

/** The `vars` of a tag, with each `!append` list as a host with only this tag gets it. */
export function withWholeLists(inventory: Inventory, tag: Tag): MapNode | undefined {
  if (tag.vars === undefined || !hasAppend(tag.vars)) return tag.vars;
  const orders = listOrders(inventory, tag);
  const entries = tag.vars.entries.map((entry) =>
    hasAppend(entry.value)
      ? withValue(entry, takeLists(entry.value, mergeVariable(orders, entry.key)))
      : entry,
  );
  return { ...tag.vars, entries };
}

function hasAppend(node: Node): boolean {
  if (node.kind === 'map') return node.entries.some(({ value }) => hasAppend(value));
  return effectOf(node) === 'append';
}

/** The tags of a host that lists only this one, by order and then by name. */
export function listWithIncluded({ tags }: Inventory, tag: Tag): readonly Tag[] {
  const reached = reachableFrom([tag], ({ includes }) =>
    includes.flatMap(({ name }) => tags.get(name) ?? []),
  );
  return [...reached].sort((a, b) => a.order - b.order || byCodePoint(a.name, b.name));
}

/** The layers of a host with only this tag, grouped by their order, lowest first. */
function listOrders(inventory: Inventory, tag: Tag): readonly (readonly MapNode[])[] {
  const byOrder = [...groupedBy(listWithIncluded(inventory, tag), ({ order }) => order).values()];
  return [inventory.vars, ...byOrder.map((peers) => peers.flatMap(({ vars }) => vars ?? []))];
}

/**
 * The value of one variable after all layers are merged. Undefined if the layers conflict, or if one appends to a value
 * that is not a list.
 */
function mergeVariable(orders: readonly (readonly MapNode[])[], key: string): Node | undefined {
  const path = { key, parent: undefined };
  const notLists: Node[] = [];
  const listener: OverlayListener = {
    marked: () => undefined,
    badAppend: (lower) => notLists.push(lower),
  };
  let merged: Node | undefined;
  for (const layers of orders) {
    let ofOrder: Node | undefined;
    for (const { value } of layers.flatMap((layer) => findEntry(layer, key) ?? [])) {
      if (ofOrder !== undefined && findClashes(ofOrder, value, path).length > 0) return undefined;
      ofOrder = ofOrder === undefined ? value : unify(ofOrder, value);
    }
    if (ofOrder !== undefined)
      merged = merged === undefined ? ofOrder : overlay(merged, ofOrder, path, listener);
  }
  return notLists.length === 0 ? merged : undefined;
}

/** Replaces each `!append` list in `written` by the value that `merged` has at its place. */
function takeLists(written: Node, merged: Node | undefined): Node {
  if (merged === undefined) return written;
  if (written.kind !== 'map') return hasAppend(written) && merged.kind !== 'map' ? merged : written;
  if (merged.kind !== 'map') return written;
  const entries = written.entries.map((entry) =>
    withValue(entry, takeLists(entry.value, findEntry(merged, entry.key)?.value)),
  );
  return { ...written, entries };
}
