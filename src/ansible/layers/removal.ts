/** Whether values can be removed without changing what a play sees. Advice to remove something rests on this. */
import { findEntry, type Entry } from '../../formats/yaml/node.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { spanOf } from '../../base/source/source.js';
import { isSameInOrder } from '../../inventory/resolve/key-order.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import { foldValue } from './fold.js';
import { reduceLayers } from './reduce-layers.js';

/** Bounds the work, which doubles with each value that is tried in every combination. */
const maxCombined = 4;

/**
 * The entries for which `isRemovable` is true, but which must stay. A user may then remove any
 * selection of the others, and the layers still give the same values.
 */
export function findNeeded(
  layers: readonly Layer[],
  isRemovable: (entry: Entry) => boolean,
): readonly Entry[] {
  const removable = layers
    .filter(({ combines }) => combines !== undefined)
    .flatMap((layer) => layer.vars.entries.filter(isRemovable).map((entry) => ({ layer, entry })));
  const needed = [...groupedBy(removable, ({ entry }) => entry.key)].flatMap(
    ([name, candidates]) => {
      const lastWhole = layers.findLastIndex(({ vars, combines }) => {
        const entry = findEntry(vars, name);
        if (entry === undefined || (combines !== undefined && isRemovable(entry))) return false;
        const { kind } = entry.value;
        return candidates[0].layer.combines === 'replace'
          ? kind !== 'unset'
          : !/^(?:map|unset)$/.test(kind);
      });
      let selections: readonly (readonly Layer[])[] = [[]];
      return candidates.flatMap(({ layer, entry }) => {
        if (layers.indexOf(layer) < lastWhole) return [];
        const more = selections.map((selection) => [...selection, layer]);
        const isSafe =
          more.length < 2 ** maxCombined &&
          more.every((removed) => isSameWithout(layers, name, removed));
        if (isSafe) selections = [...selections, ...more];
        return isSafe ? [] : [entry];
      });
    },
  );
  return [...needed, ...layers.flatMap(({ reduced = [] }) => reduced.filter(isRemovable))];
}

/** Whether a variable keeps its value without some layers, whatever the files that cannot be read hold. */
export function isSameWithout(
  layers: readonly Layer[],
  name: string,
  removed: readonly Layer[],
): boolean {
  const isSame = (all: readonly Layer[]): boolean => {
    const before = foldValue(all, name);
    const after = foldValue(
      all.filter((layer) => !removed.includes(layer)),
      name,
    );
    return isSameInOrder(before, after);
  };
  const withValueIn = (unread: Layer): readonly Layer[] => {
    const value = { ...spanOf(unread.vars), kind: 'vault', value: '' } as const;
    const vars = { ...unread.vars, entries: [{ ...spanOf(value), key: name, value }] };
    return layers.map((layer) => (layer === unread ? { ...layer, vars } : layer));
  };
  return (
    isFoldExact(layers, name, removed) &&
    isSame(layers) &&
    layers.every((layer) => !layer.isUnread || isSame(withValueIn(layer)))
  );
}

/** Where a map replaces another kind of value, the result depends on which files Ansible combines first. */
function isFoldExact(layers: readonly Layer[], name: string, removed: readonly Layer[]): boolean {
  const remaining = layers.filter(
    (layer) => layer.combines === 'merge' && !removed.includes(layer),
  );
  return (
    !removed.some(({ reduced }) => reduced?.some(({ key }) => key === name)) &&
    reduceLayers(remaining, (key) => key === name) === remaining
  );
}
