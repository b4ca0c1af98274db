/** Puts the layers of the inventory and a host's `group_vars` and `host_vars` in Ansible's order. */
import { memo } from '../../base/data/memo.js';
import type { Inventory } from '../../inventory/model/inventory.js';
import { variableName } from '../../inventory/model/safe-name.js';
import { listFiles, type HostFiles, type VarsFile } from '../../inventory/resolve/host-files.js';
import { settle, withValue, yieldsToMap } from '../../inventory/resolve/overlay.js';
import {
  findEntry,
  markerOf,
  type Entry,
  type MapNode,
  type Node,
} from '../../formats/yaml/node.js';
import type { Layer } from '../../inventory/resolve/layer.js';

export function toFileLayer({ kind, owner, vars, unread }: VarsFile, mergesMaps: boolean): Layer {
  return {
    kind,
    name: kind === 'group_vars' ? owner : undefined,
    order: undefined,
    vars,
    combines: mergesMaps ? 'merge' : 'replace',
    isUnread: unread !== undefined,
  };
}

/** `values` are the results of `layers`, before any file is applied. */
export function interleaveFiles(
  layers: readonly Layer[],
  values: ReadonlyMap<string, Node>,
  files: HostFiles,
  { ansible }: Inventory,
): readonly Layer[] {
  const { sources, mergesMaps, names, carried } = files;
  const hasUnread = listFiles(files).some(({ unread }) => unread !== undefined);
  // A variable that the inventory unsets does not reach Ansible, so every file overrides it.
  const isOffHost = (name: string, { kind }: Layer): boolean =>
    (hasUnread || names.has(name)) &&
    (carried.has(variableName(name, ansible)) || (!values.has(name) && !isGenerated(kind)));
  const own = mergesMaps ? settleMarked(layers, values, names) : layers;
  const parts = own.map((layer) => splitLayer(layer, (name) => isOffHost(name, layer)));
  return sources.flatMap((source) =>
    typeof source === 'string'
      ? parts.flatMap((part) => part[source] ?? [])
      : [toFileLayer(source, mergesMaps)],
  );
}

function isGenerated(kind: Layer['kind']): boolean {
  return kind === 'tool' || kind === 'groups' || kind === 'keyed_groups';
}

/** Hosts that split a layer in the same way share the parts. */
const splits = new WeakMap<MapNode, Map<string, readonly [MapNode, MapNode]>>();

function splitLayer(
  layer: Layer,
  isOffHost: (name: string) => boolean,
): { readonly groups?: Layer; readonly host: Layer } {
  const { vars } = layer;
  const moved = vars.entries.filter(({ key }) => isOffHost(key));
  if (moved.length === 0) return { host: layer };
  const byMoved = memo(splits, vars, () => new Map<string, readonly [MapNode, MapNode]>());
  const [below, above] = memo(byMoved, moved.map(({ key }) => key).join('\n'), () => [
    { ...vars, entries: moved },
    { ...vars, entries: vars.entries.filter(({ key }) => !isOffHost(key)) },
  ]);
  return { groups: { ...layer, vars: below }, host: { ...layer, vars: above } };
}

/**
 * Merge markers do not act on the values of files, nor does a value that a later map replaces. Where
 * maps merge, such a variable is therefore reduced to its result, in the last layer that sets it.
 */
function settleMarked(
  layers: readonly Layer[],
  values: ReadonlyMap<string, Node>,
  names: HostFiles['names'],
): readonly Layer[] {
  const marked = new Set(
    layers
      .flatMap(({ vars }) => vars.entries)
      .filter(({ key }) => names.has(key) && values.has(key))
      .filter(({ key, value }) => holdsMarker(value) || yieldsToMap(value, values.get(key)))
      .map(({ key }) => key),
  );
  if (marked.size === 0) return layers;
  const settleEntry = (entry: Entry, layer: Layer): Entry[] => {
    if (!marked.has(entry.key)) return [entry];
    const last = layers.findLast(({ vars }) => findEntry(vars, entry.key) !== undefined);
    return layer === last
      ? [withValue(entry, settle(values.get(entry.key) ?? entry.value) ?? entry.value)]
      : [];
  };
  return layers.map((layer) => {
    const entries = layer.vars.entries.flatMap((entry) => settleEntry(entry, layer));
    return { ...layer, vars: { ...layer.vars, entries } };
  });
}

function holdsMarker(node: Node): boolean {
  return (
    markerOf(node) !== undefined ||
    (node.kind === 'map' && node.entries.some(({ value }) => holdsMarker(value)))
  );
}
