/** Sorts the layers of a typed inventory into the stages at which their variables reach Ansible. */
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo, once } from '../../base/data/memo.js';
import type { MapNode, Entry } from '../../formats/yaml/node.js';
import type { Inventory } from '../../inventory/model/inventory.js';
import { variableName } from '../../inventory/model/safe-name.js';
import type { HostFiles, HostStage, HostStages } from '../../inventory/resolve/host-files.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import { receivedValues } from '../../inventory/resolve/received-values.js';
import type { ResolvedHost } from '../../inventory/resolve/resolved-host.js';
import { layersOf } from './host-layers.js';
import { reduceLayers } from './reduce-layers.js';

export function splitLayers(
  host: ResolvedHost,
  { sources, mergesMaps, names, carried }: HostFiles,
  inventory: Inventory,
): HostStages {
  const own = layersOf(host, inventory);
  const values = once(() => receivedValues(host));
  const hasUnread = sources.some((source) => typeof source !== 'string' && source.isUnread);
  const findStage = (name: string, { kind }: Layer): HostStage => {
    if (!hasUnread && !names.has(name)) return 'host';
    // A variable that the inventory unsets does not reach Ansible, so everything overrides it.
    if (!values().has(name) && !isGenerated(kind)) return 'unset';
    return carried.has(variableName(name, inventory.ansible)) ? 'groups' : 'host';
  };
  const stages: Partial<Record<HostStage, Layer[]>> = {};
  for (const layer of mergesMaps ? reduceLayers(own, (name) => names.has(name)) : own) {
    const { entries } = layer.vars;
    const isWhole = entries.every(({ key }) => findStage(key, layer) === 'host');
    if (isWhole) (stages.host ??= []).push(layer);
    else
      for (const [stage, part] of groupedBy(entries, ({ key }) => findStage(key, layer)))
        (stages[stage] ??= []).push({ ...layer, vars: takePart(layer.vars, part) });
  }
  return stages;
}

function isGenerated(kind: Layer['kind']): boolean {
  return kind === 'tool' || kind === 'groups' || kind === 'keyed_groups';
}

/** Hosts that split a layer in the same way share the parts. */
const parts = new WeakMap<MapNode, Map<string, MapNode>>();

function takePart(vars: MapNode, entries: readonly Entry[]): MapNode {
  const byKeys = memo(parts, vars, () => new Map<string, MapNode>());
  return memo(byKeys, entries.map(({ key }) => key).join('\n'), () => ({ ...vars, entries }));
}
