/**
 * Presents the layers of a typed inventory as Ansible sees them, so that the rules about precedence need not know the kind
 * of inventory. Ansible gets one merged value for each variable, and not the values of the single tags. So only the
 * overrides between the inventory and the variables files remain. `trace-values.ts` judges those within the inventory.
 *
 * The `rank` of a layer is its place among the groups, as Ansible orders them. The layers of the typed inventory have
 * none.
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
 * Gives the layers of files their ranks. Of the inventory's variables, only those that a file sets too remain. Each has its
 * merged value, in the highest layer that sets it. A tag's layer is named after its group.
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
    const typedLayers = host.layers.filter(isOwnLayer);
    const namesInFiles = host.host.files?.names;
    // Keeps the variables of a typed layer that a file sets too, and that no higher typed layer sets.
    const reduceOwn = (layer: Layer, index: number): Layer | [] => {
      const entries = layer.vars.entries.flatMap((entry) => {
        const isTop =
          namesInFiles?.has(entry.key) === true &&
          typedLayers
            .slice(index + 1)
            .every(({ vars }) => findEntry(vars, entry.key) === undefined);
        const value = isTop ? foldValue(typedLayers, entry.key) : undefined;
        return value === undefined ? [] : withValue(entry, value);
      });
      if (entries.length === 0) return [];
      const group = layer.kind === 'tag' ? tagGroup(layer.name ?? '', ansible) : undefined;
      const name = layer.kind === 'inventory' ? 'all' : group;
      return { ...layer, name, combines, vars: { ...layer.vars, entries } };
    };
    const layers = host.layers.flatMap((layer) => {
      if (isOwnLayer(layer)) return reduceOwn(layer, typedLayers.indexOf(layer));
      return isFileLayer(layer) ? rankFile(layer) : layer;
    });
    return { ...host, layers };
  });
}

/** Whether a layer belongs to the typed inventory, and not to a variables file or another source. It works on any layer. */
export function isOwnLayer(layer: Layer): boolean {
  return !isFileLayer(layer) && isTypedLayer(layer);
}

/** Like `isOwnLayer`, for the layers that `rankTypedLayers` returns: there, only those of the typed inventory lack a rank. */
export function isTypedLayer({ rank }: Layer): boolean {
  return rank === undefined;
}
