/**
 * Lists the variables that users write in an inventory and in its `group_vars` and `host_vars`. Each has its name in
 * Ansible, which a typed inventory may spell differently, as `http-port` for `http_port`.
 */
import { findSpellings } from '../../ansible/layers/spellings.js';
import { memo } from '../../base/data/memo.js';
import type { Entry } from '../../formats/yaml/node.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import type { LintedHosts, LintedFiles } from '../inputs.js';
import { oncePerRun } from './caches.js';

/** One entry that sets a variable. Its `layer` is the map of variables that has it, such as a file of `group_vars`. */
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

/**
 * Whether users write a map of variables in the inventory or its variables files. Other maps come from plays and roles,
 * or are generated.
 */
export function isOfInventory({ kind }: Layer): boolean {
  return writtenKinds.has(kind);
}

/** Lists each written entry once, however many hosts it applies to. */
export const listVariables = oncePerRun(
  (files: LintedFiles, hosts: LintedHosts | undefined): readonly Variable[] => {
    const nameInAnsible = hosts && findSpellings(hosts.resolved.inventory).nameInAnsible;
    const layers = new Set([
      ...(hosts?.views.all ?? [])
        .flatMap((view) => view.listHosts())
        .flatMap((host) => host.layers),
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
  },
);

/** A key that is equal for all copies of one written entry. */
export function identifyEntry({ source, start, key }: Entry): string {
  return `${source.path} ${start} ${key}`;
}
