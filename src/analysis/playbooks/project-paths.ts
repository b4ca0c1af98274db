/**
 * Answers the questions about a path of a project that need no content: whether it exists, what is in a folder, and
 * whether it may be read. With the root `/repo`, `/repo/site.yml` may be read, but a link from there to `/etc` may not.
 */
import { join, sep } from 'node:path';
import { oncePerKey } from '../../base/data/memo.js';
import type { System } from '../../base/platform/system.js';
import { isVisible } from '../../ansible/files/hidden-entries.js';
import { classifyPath } from '../../ansible/files/path-kind.js';
import { addIfNew } from '../../base/data/arrays.js';

export interface ProjectPaths {
  readonly system: System;
  /** A path with its symbolic links resolved. This and the next three also answer for a path outside the project. */
  readonly realPath: (path: string) => string;
  readonly exists: (path: string) => boolean;
  readonly isFile: (path: string) => boolean;
  readonly isFolder: (path: string) => boolean;
  /** All files below a folder, except hidden ones that are no templates. */
  readonly listFiles: (folder: string) => readonly string[];
  /** The names in a folder, without hidden ones. */
  listNames(folder: string): readonly string[];
  /** Whether the path, with its links resolved, is in the project or in installed content. */
  readonly admits: (path: string) => boolean;
  /** Whether the path is in the project, even as part of a collection. */
  readonly isOwn: (path: string) => boolean;
  /** Whether the path is outside the project, or in a collection. */
  isInstalled(path: string): boolean;
}

/**
 * `roots` are the real paths of the project's folders. `isInInstalled` says whether a real path outside them may be
 * read too. `listFiles` stops after `maxEntries` files and folders.
 */
export function openProjectPaths(
  system: System,
  roots: readonly string[],
  isInInstalled: (path: string) => boolean,
  maxEntries: number,
): ProjectPaths {
  const prefixes = roots.map((folder) => join(folder, sep));
  const isOwn = (path: string): boolean => {
    const target = system.realPath(path);
    return prefixes.some((folder) => target.startsWith(folder) || target + sep === folder);
  };
  const admits = (path: string): boolean => isOwn(path) || isInInstalled(system.realPath(path));
  return {
    isOwn,
    admits,
    isInstalled: (path) =>
      !isOwn(path) || classifyPath({ files: { system }, root: roots[0] }, path).isInCollections,
    ...openFolders(system, admits, maxEntries),
    system,
    realPath: (path) => system.realPath(path),
    exists: (path) => system.kindOf(path) !== undefined,
    isFile: (path) => system.kindOf(path) === 'file',
    isFolder: (path) => system.kindOf(path) === 'folder',
  };
}

function openFolders(
  system: System,
  admits: (path: string) => boolean,
  maxEntries: number,
): Pick<ProjectPaths, 'listFiles' | 'listNames'> {
  const listVisibleNames = (folder: string): readonly string[] =>
    system.listFolder(folder)?.filter((name) => !name.startsWith('.')) ?? [];
  const listFilesBelow = (start: string): readonly string[] => {
    const files: string[] = [];
    // The list grows while it is read. `entered` keeps links to folders from leading in a circle.
    const folders = [start];
    const entered = new Set<string>();
    for (const folder of folders)
      for (const name of system.listFolder(folder) ?? []) {
        if (!isVisible(start, folder, name)) continue;
        const path = folder + sep + name;
        if (files.length + folders.length > maxEntries) return files;
        if (system.kindOf(path) !== 'folder') files.push(path);
        else if (admits(path) && addIfNew(entered, system.realPath(path))) folders.push(path);
      }
    return files;
  };
  return {
    listNames: oncePerKey(listVisibleNames),
    listFiles: oncePerKey(listFilesBelow),
  };
}
