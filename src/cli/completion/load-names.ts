/**
 * Finds the hosts, tags, services and exports of an inventory, for completion.
 * Loads late: the completion of commands and flags needs no loader.
 */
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
