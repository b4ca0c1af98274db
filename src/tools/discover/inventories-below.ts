/**
 * Finds the inventories below a folder that has none of its own, to suggest them.
 * Loads late: only the message about a missing inventory needs it.
 */
import { basename, dirname } from 'node:path';
import type { System } from '../../base/platform/system.js';
import { isInventoryName } from '../../inventory/load/recognize.js';
import { searchFolders } from '../../ansible/environments/search-folders.js';
import { openFiles } from '../../ansible/files/files.js';

/** A hint is not worth a long search. */
const maxEntries = 2000;

/** Returns what to pass to `-i` for each: its folder if that is enough. Nearer ones come first. */
export function foldersWithInventory(system: System, folder: string): readonly string[] {
  const { paths } = searchFolders(openFiles(system), [folder], { maxEntries });
  const names = paths.map((path) => (isInventoryName(basename(path)) ? dirname(path) : path));
  return [...new Set(names)].sort((a, b) => a.split('/').length - b.split('/').length);
}
