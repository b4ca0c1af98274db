/** The variables that users write in an inventory and its variables files, under their names in Ansible. */
import { findSpellings } from '../../ansible/layers/spellings.js';
import { memo, oncePerObject } from '../../base/data/memo.js';
import type { Entry } from '../../formats/yaml/node.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';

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

export function isOfInventory({ kind }: Layer): boolean {
  return writtenKinds.has(kind);
}

/** Several rules need the list, which takes a pass over all hosts. */
const listsByHosts = oncePerObject(
  (_files: LintedFiles) => new Map<LintedHosts | undefined, readonly Variable[]>(),
);

/** Lists each place once, however many hosts it applies to. */
export function listVariables(
  files: LintedFiles,
  hosts: LintedHosts | undefined,
): readonly Variable[] {
  return memo(listsByHosts(files), hosts, () => collectVariables(files, hosts));
}

function collectVariables(files: LintedFiles, hosts: LintedHosts | undefined): readonly Variable[] {
  const nameInAnsible = hosts && findSpellings(hosts.resolved.inventory).nameInAnsible;
  const layers = new Set([
    ...(hosts?.views.all ?? []).flatMap((view) => view.listHosts()).flatMap((host) => host.layers),
    ...files.listLayers(),
  ]);
  const variables = new Map<string, Variable>();
  for (const layer of layers)
    for (const entry of isOfInventory(layer) ? layer.vars.entries : [])
      memo(variables, identifyEntry(entry), () => ({
        name: nameInAnsible?.(entry.key) ?? entry.key,
        layer,
        entry,
      }));
  return [...variables.values()];
}

export function identifyEntry({ source, start, key }: Entry): string {
  return `${source.path} ${start} ${key}`;
}
