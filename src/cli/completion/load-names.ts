/**
 * Finds the hosts, tags, services and exports of an inventory, for completion.
 * Loads late: the completion of commands and flags needs no loader.
 */
import { scanSource } from '../../ansible/ask/outline/scan-source.js';
import { findOrdinarySources } from '../../ansible/environments/find-environment.js';
import { listSourceFiles } from '../../ansible/environments/source-folders.js';
import { readLeniently } from '../../ansible/environments/source-format.js';
import { findKindOfSource } from '../../ansible/files/file-kind.js';
import type { Item } from '../../formats/inventory-text/item.js';
import { expandRange } from '../../inventory/model/host-range.js';
import { loadWorkspace } from '../../inventory/load/load.js';
import type { System } from '../../base/platform/system.js';
import { loadInventory } from '../../inventory/pipeline.js';

/** Names by kind. */
export type InventoryNames = Readonly<
  Record<'hosts' | 'tags' | 'services' | 'exports', readonly string[]>
> & {
  /** Set if the inventory has host sources. */
  readonly sources?: readonly string[];
};

/** The names that could be read; none if the file is not YAML. */
export function loadNames(system: System, path: string): InventoryNames {
  const { files } = loadWorkspace(system, path).value;
  const sources = files.flatMap((file) => file.hostSources.map(({ key }) => key));
  const hosts =
    sources.length > 0
      ? loadInventory(system, path, { includeDisabled: true }).value.inventory.hosts.map(
          ({ name }) => name,
        )
      : files.flatMap((file) =>
          file.hosts.flatMap(({ name }) => {
            const expansion = expandRange(name.name);
            return expansion.ok ? expansion.value : [];
          }),
        );
  return {
    hosts: hosts.filter((name) => name !== ''),
    tags: files.flatMap((file) => file.tags.map((tag) => tag.name)),
    services: files.flatMap((file) => file.services.map((service) => service.name)),
    exports: files.flatMap((file) => file.exports.map((exported) => exported.name)),
    ...(sources.length > 0 && { sources }),
  };
}

/** The groups that the files of an ordinary inventory name. Undefined for a typed one. Ansible is not asked. */
export function loadOrdinaryGroups(
  system: System,
  files: readonly string[],
  scriptPath: string,
): readonly string[] | undefined {
  const ordinary = findOrdinarySources(system, { files, scriptPath, isRecursive: false });
  if (ordinary === undefined) return undefined;
  const scanned = listSourceFiles(system, ordinary.sources)
    .map((path) => ({ ...readLeniently(system, path), name: path }))
    .flatMap((source) => (findKindOfSource(source) === 'static' ? (scanSource(source) ?? []) : []));
  return scanned.flatMap(({ root }) => listGroupNames(root));
}

/** The names in the headings of INI, and the keys of YAML, with their children. */
function listGroupNames({ children }: Item): readonly string[] {
  return children.flatMap(({ key = '', children: sections }) => [
    key.replace(/:\w+$/, ''),
    ...sections.filter((section) => section.key === 'children').flatMap(listGroupNames),
  ]);
}
