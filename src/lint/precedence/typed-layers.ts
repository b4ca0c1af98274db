/**
 * Presents the variables of a typed inventory as Ansible sees them, so that the rules about precedence work alike for
 * every kind of inventory. A *layer* is one map of variables, such as the `vars` of a tag or a file in `group_vars`.
 *
 *     tag `web`         {port: 80, user: www}
 *     tag `canary`      {port: 81}               # has the higher `order`
 *     group_vars/web    {port: 8080}
 *
 * Ansible gets only the merged `port: 81` from the inventory, and `user` competes with no file. So two layers remain:
 * that of `canary`, and the file. Overrides within the inventory are left to `trace-values.ts`.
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
 * Rewrites the layers of each host. The layer of a variables file gets a `rank`: the place of its group in Ansible's
 * order. The layers of the inventory get no rank, and keep only the variables that a file sets too.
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
  const withRank = oncePerObject((layer: Layer): Layer => ({
    ...layer,
    rank: { group: layer.name === undefined ? undefined : groups.get(layer.name) },
  }));
  return hosts.map((host) => {
    const typedLayers = host.layers.filter(isOwnLayer);
    const namesInFiles = host.host.files?.names;
    // A variable that a file sets too stays in the highest typed layer that sets it, with the merged value of all these
    // layers. A layer that keeps no variable is dropped.
    const keepContested = (layer: Layer, index: number): Layer | [] => {
      const entries = layer.vars.entries.flatMap((entry) => {
        const isKept =
          namesInFiles?.has(entry.key) === true &&
          typedLayers
            .slice(index + 1)
            .every(({ vars }) => findEntry(vars, entry.key) === undefined);
        const value = isKept ? foldValue(typedLayers, entry.key) : undefined;
        return value === undefined ? [] : withValue(entry, value);
      });
      if (entries.length === 0) return [];
      // The layer is named after the group that Ansible knows it by.
      const group = layer.kind === 'tag' ? tagGroup(layer.name ?? '', ansible) : undefined;
      const name = layer.kind === 'inventory' ? 'all' : group;
      return { ...layer, name, combines, vars: { ...layer.vars, entries } };
    };
    const layers = host.layers.flatMap((layer) => {
      if (isOwnLayer(layer)) return keepContested(layer, typedLayers.indexOf(layer));
      return isFileLayer(layer) ? withRank(layer) : layer;
    });
    return { ...host, layers };
  });
}

/**
 * Whether a layer belongs to the typed inventory. The others come from a variables file, or from an ordinary inventory,
 * whose layers all have a rank.
 */
export function isOwnLayer(layer: Layer): boolean {
  return !isFileLayer(layer) && isTypedLayer(layer);
}

/** A shorter form of `isOwnLayer`, valid only after `rankTypedLayers` has given the files their ranks. */
export function isTypedLayer({ rank }: Layer): boolean {
  return rank === undefined;
}
