/** Finds subfolders that contain an inventory, to suggest them if a folder has none of its own. */
import { join } from 'node:path';
import type { System } from '../platform/system.js';
import { pushAll } from '../collections/arrays.js';
import { inventoryNames } from '../text/inventory-names.js';

const maxDepth = 3;
const maxFolders = 200;

/** Returns the folders sorted by depth, then by name. Skips hidden folders and `node_modules`. */
export function foldersWithInventory(system: System, folder: string): readonly string[] {
  const matches: string[] = [];
  let remaining = maxFolders;
  let level: readonly string[] = [folder];
  for (let depth = 0; depth < maxDepth && remaining > 0; depth++) {
    level = level.flatMap((parent) => subfolders(system, parent)).slice(0, remaining);
    remaining -= level.length;
    pushAll(
      matches,
      level.filter((path) => hasInventory(system, path)),
    );
  }
  return matches;
}

function subfolders(system: System, folder: string): string[] {
  return (system.listFolder(folder) ?? [])
    .filter((name) => !name.startsWith('.') && name !== 'node_modules')
    .map((name) => join(folder, name))
    .filter((path) => system.kindOf(path) === 'folder');
}

function hasInventory(system: System, folder: string): boolean {
  return inventoryNames.some((name) => system.kindOf(join(folder, name)) === 'file');
}
