/** The one walk over folders in search of inventories or playbooks: which entries it enters, and when it stops. */
import { join } from 'node:path';
import type { System } from '../../base/platform/system.js';
import { isUndecodable } from '../../base/platform/undecodable.js';
import { isVisible } from './hidden-entries.js';

export interface WalkOptions {
  /** Absolute paths of files and folders to skip. */
  readonly ignored?: ReadonlySet<string>;
  /** Decides whether to skip a folder below a root. */
  readonly skipsFolder?: (path: string) => boolean;
  /** True to enter linked folders too. Each folder is still entered only once. */
  readonly followsLinks?: boolean;
  /** The number of files and folders after which the walk stops; by default there is no limit. */
  readonly maxEntries?: number;
}

export interface Walk {
  /** The files, those of the first root first, by depth. A folder whose name is not UTF-8 counts as a file that cannot be read. */
  readonly files: readonly string[];
  /** The folders that have their own Git repository. */
  readonly repositories: readonly string[];
  /** False if the walk stopped at its limit. */
  readonly isComplete: boolean;
}

const skippedNames: ReadonlySet<string> = new Set([
  'node_modules',
  '__pycache__',
  'group_vars',
  'host_vars',
]);

/** Skips hidden entries, Ansible's folders of variables, and installed packages. */
export function walkFolders(
  system: System,
  roots: readonly string[],
  { ignored, skipsFolder, followsLinks = false, maxEntries = Infinity }: WalkOptions = {},
): Walk {
  const files: string[] = [];
  const repositories: string[] = [];
  const visited = new Set<string>();
  let entryCount = 0;
  for (const root of roots) {
    // Links come last, so that a folder is found under its own name if it has one.
    const [folders, links]: [string[], string[]] = [[root], []];
    for (let index = 0; ; index++) {
      const folder = folders[index] ?? links.shift();
      if (folder === undefined) break;
      folders[index] = folder;
      const realFolder = system.realPath(folder);
      if (visited.has(realFolder)) continue;
      visited.add(realFolder);
      const names = listSearched(system, folder, folder === root, skipsFolder);
      if (names.includes('.git')) repositories.push(folder);
      for (const name of names.filter(
        (own) => isVisible(root, folder, own) && !skippedNames.has(own),
      )) {
        const path = join(folder, name);
        if (ignored?.has(path) === true) continue;
        if (++entryCount > maxEntries) return { files, repositories, isComplete: false };
        if (system.kindOf(path) !== 'folder' || isUndecodable(name)) files.push(path);
        else if (system.realPath(path) === join(realFolder, name)) folders.push(path);
        else if (followsLinks) links.push(path);
      }
    }
  }
  return { files, repositories, isComplete: true };
}

/**
 * A virtual environment of Python has installed packages too. `MANIFEST.json` marks an installed collection, whose tests
 * can be thousands of files that no play loads.
 */
function listSearched(
  system: System,
  folder: string,
  isRoot: boolean,
  skipsFolder: WalkOptions['skipsFolder'],
): readonly string[] {
  if (!isRoot && skipsFolder?.(folder) === true) return [];
  const names = system.listFolder(folder) ?? [];
  if (isRoot) return names;
  if (names.includes('pyvenv.cfg')) return [];
  return names.includes('MANIFEST.json') ? names.filter((name) => name !== 'tests') : names;
}
