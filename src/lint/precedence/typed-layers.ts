/**
 * Presents the layers of a typed inventory as Ansible ranks them, so that the rules about precedence
 * need not know the kind of inventory. Between its own layers, the rules for typed inventories judge.
 */
import { isFileLayer } from '../../analysis/vars-use/other-uses.js';
import { foldValue } from '../../ansible/layers/fold.js';
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import { rankAllGroups, rankOfAll } from '../../inventory/vars-files/group-ranks.js';
import { oncePerObject } from '../../base/data/memo.js';
import { findEntry } from '../../formats/yaml/node.js';
import { tagGroup } from '../../inventory/model/safe-name.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import { withValue } from '../../inventory/resolve/overlay.js';
import type { HostLayers } from '../play-views.js';

/**
 * Of the inventory's variables, only those that a file sets too remain. Each has its merged value, in
 * the highest layer that sets it. A tag's layer is named after its group.
 */
export function rankTypedLayers(
  inventory: OpenInventory,
  hosts: readonly HostLayers[],
): readonly HostLayers[] {
  if (hosts.length === 0 || inventory.loaded === undefined) return hosts;
  const { ansible } = inventory.loaded.inventory;
  const groups = new Map(
    [...rankAllGroups(inventory.listGroups()), rankOfAll].map((group) => [group.name, group]),
  );
  const combines = inventory.readSettings(undefined).mergesMaps ? 'merge' : 'replace';
  const rankFile = oncePerObject((layer: Layer): Layer => ({
    ...layer,
    rank: { group: layer.name === undefined ? undefined : groups.get(layer.name) },
  }));
  return hosts.map((host) => {
    const own = host.layers.filter(isOwnLayer);
    const names = host.host.files?.names;
    const rankOwn = (layer: Layer, index: number): Layer | [] => {
      const entries = layer.vars.entries.flatMap((entry) => {
        const isTop =
          names?.has(entry.key) === true &&
          own.slice(index + 1).every(({ vars }) => findEntry(vars, entry.key) === undefined);
        const value = isTop ? foldValue(own, entry.key) : undefined;
        return value === undefined ? [] : withValue(entry, value);
      });
      if (entries.length === 0) return [];
      const group = layer.kind === 'tag' ? tagGroup(layer.name ?? '', ansible) : undefined;
      const name = layer.kind === 'inventory' ? 'all' : group;
      return { ...layer, name, combines, vars: { ...layer.vars, entries } };
    };
    const layers = host.layers.flatMap((layer) => {
      if (isOwnLayer(layer)) return rankOwn(layer, own.indexOf(layer));
      return isFileLayer(layer) ? rankFile(layer) : layer;
    });
    return { ...host, layers };
  });
}

/** Before ranking: whether the layer is of the typed inventory, and not of a file or of a merged source. */
export function isOwnLayer(layer: Layer): boolean {
  return !isFileLayer(layer) && isTypedLayer(layer);
}

/** Whether the layer is one of a typed inventory. */
export function isTypedLayer({ rank }: Layer): boolean {
  return rank === undefined;
}
