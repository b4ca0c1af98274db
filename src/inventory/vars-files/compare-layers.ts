/**
 * Compares what the layers of the inventory say about one variable with a value outside it. Ansible lays the merged result over
 * that value without knowing our markers. `layers` are always lowest first.
 */
import { entriesOf, nodeAt } from '../../formats/yaml/look-up.js';
import { markerOf, type Node } from '../../formats/yaml/node.js';
import { effectOf } from '../resolve/overlay.js';

/** An `!append` or `!unset` that was meant for a value outside the inventory. */
interface BareMarker {
  readonly marker: Node;
  readonly keys: readonly string[];
}

export function holdsMarker(node: Node): boolean {
  return markerOf(node) !== undefined || entriesOf(node).some(({ value }) => holdsMarker(value));
}

/** The markers that have no lower layer to act on, at a place where `outside` has a value. */
export function findBareMarkers(layers: readonly Node[], outside: Node): BareMarker[] {
  const [lowest] = layers;
  if (lowest === undefined) return [];
  const effect = effectOf(lowest);
  if (effect === 'replace' || layers.some((layer) => effectOf(layer) !== effect)) return [];
  if (effect !== 'merge') return [{ marker: lowest, keys: [] }];
  return entriesOf(outside).flatMap(({ key, value }) =>
    findBareMarkers(valuesAt(layers, key), value).map(({ marker, keys }) => ({
      marker,
      keys: [key, ...keys],
    })),
  );
}

/** The paths of the keys of `outside` that the merged map lacks. Each `!replace` that accepts such a loss is added to `accepting`. */
export function findDroppedKeys(
  layers: readonly Node[],
  outside: Node,
  accepting: Set<Node>,
): (readonly string[])[] {
  if (outside.kind !== 'map') return [];
  const replacing = layers.findLast((layer) => effectOf(layer) !== 'merge');
  if (replacing !== undefined) {
    if (markerOf(replacing) === '!replace') accepting.add(replacing);
    return [];
  }
  return outside.entries.flatMap(({ key, value }) => {
    const inner = valuesAt(layers, key);
    if (inner.length === 0) return [[key]];
    return findDroppedKeys(inner, value, accepting).map((keys) => [key, ...keys]);
  });
}

function valuesAt(layers: readonly Node[], key: string): Node[] {
  return layers.flatMap((layer) => nodeAt(layer, key) ?? []);
}
