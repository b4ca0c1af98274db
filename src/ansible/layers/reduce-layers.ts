/**
 * With `hash_behaviour = merge`, some layers are combined with each other before Ansible merges
 * their result into lower values: the files of a folder, the folders of a stage, and the layers of a
 * typed inventory. That differs from merging layer by layer only where a map replaces another kind
 * of value, or a merge marker acts. Such a variable is reduced to its result, in the last layer that
 * sets it, so that one fold over all layers gives Ansible's value.
 */
import { memo } from '../../base/data/memo.js';
import { type Node, markerOf, findEntry } from '../../formats/yaml/node.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import { withValue } from '../../inventory/resolve/overlay.js';
import { foldValue } from './fold.js';

/** Returns the layers in the same order. Only the variables for which `counts` is true can change. */
export function reduceLayers<T extends Layer>(
  layers: readonly T[],
  counts: (name: string) => boolean = () => true,
): readonly T[] {
  const results = new Map<string, Node | undefined>();
  const resultOf = (name: string): Node | undefined =>
    memo(results, name, () => foldValue(layers, name));
  const reduced = new Set(
    layers
      .flatMap(({ vars }) => vars.entries)
      .filter(({ key }) => counts(key) && resultOf(key) !== undefined)
      .filter(({ key, value }) => holdsMarker(value) || yieldsToMap(value, resultOf(key)))
      .map(({ key }) => key),
  );
  if (reduced.size === 0) return layers;
  return layers.map((layer) => {
    const entries = layer.vars.entries.flatMap((entry) => {
      if (!reduced.has(entry.key)) return entry;
      const last = layers.findLast(({ vars }) => findEntry(vars, entry.key) !== undefined);
      return layer === last ? withValue(entry, resultOf(entry.key) ?? entry.value) : [];
    });
    const written = layer.vars.entries.filter(({ key }) => reduced.has(key));
    return {
      ...layer,
      vars: { ...layer.vars, entries },
      reduced: [...(layer.reduced ?? []), ...written],
    };
  });
}

function holdsMarker(node: Node): boolean {
  return (
    markerOf(node) !== undefined ||
    (node.kind === 'map' && node.entries.some(({ value }) => holdsMarker(value)))
  );
}

/** Whether `node` has something other than a map in a place where `result` has a map. */
function yieldsToMap(node: Node, result: Node | undefined): boolean {
  if (result?.kind !== 'map') return false;
  return (
    node.kind !== 'map' ||
    node.entries.some(({ key, value }) => yieldsToMap(value, findEntry(result, key)?.value))
  );
}
