/** Remembers which files and folders there are. One listing answers for all its plain entries. */
import { sep } from 'node:path';
import { memo } from '../../base/data/memo.js';
import { openScanner } from '../../base/platform/scan-files.js';
import type { System } from '../../base/platform/system.js';

export interface Folders extends Pick<System, 'listFolder' | 'kindOf' | 'realPath'> {
  /** Whether an earlier question has found a file at this path. Does not look at the disk. */
  hasSeenFile(path: string): boolean;
  /** The text of a listed file, if there is a quicker way to it than `System.readFile`. */
  readQuickly(path: string): string | undefined;
}

export function openFolders(disk: System): Folders {
  const scanner = openScanner(disk);
  const listings = new Map<string, readonly string[] | undefined>();
  const kinds = new Map<string, ReturnType<System['kindOf']>>();
  const targets = new Map<string, string>();
  /** The listed files and folders that are not links, each with its folder. */
  const parents = new Map<string, string>();
  const list = (folder: string): readonly string[] | undefined => {
    const entries = folder.endsWith(sep) ? undefined : scanner?.list(folder);
    if (entries === undefined) return disk.listFolder(folder);
    for (const { name, kind } of entries) {
      if (kind === undefined) continue;
      kinds.set(folder + sep + name, kind);
      parents.set(folder + sep + name, folder);
    }
    return entries.map(({ name }) => name).sort();
  };
  const findTarget = (path: string): string => {
    const parent = parents.get(path);
    if (parent === undefined) return disk.realPath(path);
    const target = realPath(parent);
    return target === parent ? path : (target === sep ? '' : target) + path.slice(parent.length);
  };
  const realPath = (path: string): string => memo(targets, path, findTarget);
  const findKind: System['kindOf'] = (path) => disk.kindOf(path);
  return {
    listFolder: (folder) => memo(listings, folder, list),
    kindOf: (path) => memo(kinds, path, findKind),
    realPath,
    hasSeenFile: (path) => kinds.get(path) === 'file',
    // Other files may be binary, and would then be read twice.
    readQuickly: (path) =>
      parents.has(path) && /\.(?:ya?ml|j2)$/.test(path) ? scanner?.readText(path) : undefined,
  };
}
