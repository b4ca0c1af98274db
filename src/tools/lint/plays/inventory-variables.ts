/** The variables that users write in an inventory and its variables files, under their names in Ansible. */
import { findSpellings } from '../../../ansible/layers/spellings.js';
import { memo } from '../../../base/data/memo.js';
import type { Entry } from '../../../formats/yaml/node.js';
import type { Inventory } from '../../../inventory/model/inventory.js';
import type { Layer } from '../../../inventory/resolve/layer.js';
import type { FolderView } from '../play-views.js';

export interface Variable {
  readonly name: string;
  readonly layer: Layer;
  readonly entry: Entry;
}

const writtenKinds: ReadonlySet<Layer['kind']> = new Set([
  'inventory',
  'tag',
  'host',
  'group',
  'group_vars',
  'host_vars',
]);

/** Lists each place once, however many hosts it applies to. */
export function listVariables(
  inventory: Inventory,
  views: readonly FolderView[],
): readonly Variable[] {
  const { nameInAnsible } = findSpellings(inventory);
  const layers = new Set(views.flatMap((view) => view.listHosts()).flatMap((host) => host.layers));
  const variables = new Map<string, Variable>();
  for (const layer of layers)
    for (const entry of writtenKinds.has(layer.kind) ? layer.vars.entries : [])
      memo(variables, identifyEntry(entry), () => ({
        name: nameInAnsible(entry.key),
        layer,
        entry,
      }));
  return [...variables.values()];
}

export function identifyEntry({ source, start, key }: Entry): string {
  return `${source.path} ${start} ${key}`;
}
