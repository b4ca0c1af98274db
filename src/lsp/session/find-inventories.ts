/**
 * Finds files that may be inventories. Searches a file's own folder, its parent folders and the
 * client's workspace folders. Checks only each candidate's name and first lines, so a candidate
 * must still be loaded to see which files it includes.
 */
import { basename, dirname, join } from 'node:path';
import type { Stamp, System } from '../../platform/system.js';
import { decodeLeniently } from '../../source/decode.js';
import { isWithin } from '../../source/relative-path.js';
import { inventoryNames } from '../../text/inventory-names.js';
import { isInventoryName, isMarkedEntry, mayBeEntry } from './recognize.js';

/** The maximum number of files to inspect per folder when looking for a file's inventory. */
const maxNeighbours = 60;
const maxParentFolders = 8;
/** Limits for searching the client's folders. */
const maxFolders = 3000;
const maxInventories = 300;
const maxBytes = 4 * 1024 * 1024;
const skippedFolders = new Set(['node_modules', '__pycache__', 'venv']);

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
      .filter((name) => isYaml(name) && !isInventoryName(name))
      .slice(0, maxNeighbours);
    for (const name of otherFiles)
      if (isCandidate(system, join(folder, name))) yield join(folder, name);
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
    const stamp = stampText(system.stampOf(path));
    const before = cache.get(path);
    if (before?.stamp === stamp) return before.isInventory;
    const isMatch = isCandidate(system, path);
    cache.set(path, { stamp, isInventory: isMatch });
    return isMatch;
  };
  return (folders) => {
    const inventories = new Set<string>();
    const visited = new Set<string>();
    const stack = [...folders].reverse();
    for (
      let folder = stack.pop();
      folder !== undefined && visited.size < maxFolders && inventories.size < maxInventories;
      folder = stack.pop()
    ) {
      const real = system.realPath(folder);
      if (visited.has(real)) continue;
      visited.add(real);
      for (const name of system.listFolder(folder) ?? []) {
        if (!isSearched(name)) continue;
        const path = join(folder, name);
        if (isYaml(name)) {
          if (isInventory(path)) inventories.add(path);
        } else if (system.kindOf(path) === 'folder') stack.push(path);
      }
    }
    return [...inventories];
  };
}

function isCandidate(system: System, path: string): boolean {
  const text = readText(system, path);
  return text === undefined
    ? isInventoryName(basename(path))
    : isMarkedEntry(path, text) || mayBeEntry(text);
}

/** Returns undefined if the file is unreadable or too large to inspect. */
export function readText(system: System, path: string): string | undefined {
  const read = system.readFile(path);
  return 'failure' in read || read.bytes.length > maxBytes
    ? undefined
    : decodeLeniently(read.bytes);
}

function stampText(stamp: Stamp | object): string {
  return JSON.stringify(stamp);
}

/** False for hidden files and for the folders of package managers. */
export function isSearched(name: string): boolean {
  return !name.startsWith('.') && !skippedFolders.has(name);
}

export function isYaml(name: string): boolean {
  return /\.ya?ml$/.test(name);
}
