/**
 * Finds files that may be inventories. Searches a file's own folder, its parent folders and the
 * client's workspace folders. A candidate must still be loaded to see which files it includes.
 */
import { dirname, join } from 'node:path';
import { isInventoryName, mayBeInventory, recognizeFile } from '../../inventory/load/recognize.js';
import type { System } from '../../base/platform/system.js';
import { isWithin } from '../../base/source/relative-path.js';
import { inventoryNames } from '../../base/text/inventory-names.js';
import { openFiles } from '../../ansible/files/files.js';

/** The maximum number of files to inspect per folder when looking for a file's inventory. */
const maxNeighbours = 60;
const maxParentFolders = 8;
/** How many files and folders of the client's folders are searched. */
const maxEntries = 50_000;

/** Inventories that may contain the file at `path`, the nearest first. The search does not go above `folders`. */
export function* inventoriesAbove(
  system: System,
  path: string,
  folders: readonly string[],
): Generator<string> {
  let folder = dirname(path);
  for (let count = 0; count < maxParentFolders; count++) {
    const names = system.listFolder(folder) ?? [];
    for (const name of inventoryNames) if (names.includes(name)) yield join(folder, name);
    const otherFiles = names
      .filter((name) => /\.ya?ml$/.test(name) && !isInventoryName(name))
      .slice(0, maxNeighbours);
    for (const name of otherFiles)
      if (recognizeFile(system, join(folder, name)) !== undefined) yield join(folder, name);
    if (folders.includes(folder) || dirname(folder) === folder) return;
    folder = dirname(folder);
  }
}

/**
 * The client's folders. Those that contain the file come first, innermost first, so that nearby inventories are found even in
 * very large folders.
 */
export function foldersAround(path: string, folders: readonly string[]): readonly string[] {
  const home = folders.find((folder) => isWithin(folder, path));
  const ancestors: string[] = [];
  if (home !== undefined)
    for (let folder = dirname(path); folder.length > home.length; folder = dirname(folder))
      ancestors.push(folder);
  return [...ancestors, ...folders];
}

/** Searches folders one by one. The kind of each file is cached until the file changes. */
export type FindInventories = (folders: readonly string[]) => readonly string[];

export function inventoryFinder(system: System): FindInventories {
  const cache = new Map<string, { readonly stamp: string; readonly isInventory: boolean }>();
  const isInventory = (path: string): boolean => {
    const stamp = JSON.stringify(system.stampOf(path));
    const before = cache.get(path);
    if (before?.stamp === stamp) return before.isInventory;
    const isMatch = recognizeFile(system, path) !== undefined;
    cache.set(path, { stamp, isInventory: isMatch });
    return isMatch;
  };
  return (folders) =>
    openFiles(system)
      .walk(folders, { followsLinks: true, maxEntries })
      .files.filter(mayBeInventory)
      .filter(isInventory);
}
