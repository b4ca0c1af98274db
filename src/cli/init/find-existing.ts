/** The inventories that a project already has, so that `init --plugin` does not add another. */
import { join } from 'node:path';
import { overlay, type System } from '../../base/platform/system.js';
import { inventoryNames } from '../../base/text/inventory-names.js';
import { findInventory } from '../../tools/discover/find-inventory.js';
import { foldersWithInventory } from '../../tools/discover/inventories-below.js';
import { findUnconvertedSources } from '../../tools/discover/unconverted-sources.js';

export interface Existing {
  /** The absolute paths of the inventories. */
  readonly paths: readonly string[];
  /** True if they are in Ansible's own formats. */
  readonly areUnconverted: boolean;
}

/** Looks as commands in `folder` do, and then below it. An empty folder is a new project. */
export function findExistingInventories(system: System, folder: string): Existing | undefined {
  if ((system.listFolder(folder) ?? []).every((name) => name.startsWith('.'))) return undefined;
  const inFolder = overlay(system, { cwd: folder });
  const scriptPath = join(folder, 'inventory-script');
  const unconverted = findUnconvertedSources(inFolder, {
    files: [],
    scriptPath,
    isRecursive: false,
  });
  if (unconverted !== undefined) return { paths: unconverted.sources, areUnconverted: true };
  const located = findInventory(inFolder, { scriptPath });
  if ('path' in located) return { paths: [located.path], areUnconverted: false };
  if (located.cause === 'several-configured')
    return { paths: located.paths, areUnconverted: false };
  const paths = foldersWithInventory(system, folder).map(
    (path) =>
      inventoryNames.map((name) => join(path, name)).find((file) => system.kindOf(file)) ?? path,
  );
  return paths.length === 0 ? undefined : { paths, areUnconverted: false };
}
