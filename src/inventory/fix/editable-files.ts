/** Limits the files that `format` and `--fix` may edit, because an inventory can include or link to any file. */
import { dirname } from 'node:path';
import { workTreeOf } from '../../base/git/work-tree.js';
import type { System } from '../../base/platform/system.js';
import { memo } from '../../base/data/memo.js';
import { isWithin } from '../../base/source/relative-path.js';

/**
 * Returns a function that tests whether a file, with links resolved, is in the repository of `inventory`. Without a
 * repository, the file must be below the inventory's folder, the working directory or one of `namedFolders`.
 * All paths are absolute.
 */
export function editableFiles(
  system: System,
  inventory: string,
  namedFolders: readonly string[] = [],
): (path: string) => boolean {
  const folder = dirname(inventory);
  const workTree = workTreeOf(system, folder) ?? workTreeOf(system, system.realPath(folder));
  const roots = (workTree === undefined ? [folder, system.cwd, ...namedFolders] : [workTree]).map(
    (root) => system.realPath(root),
  );
  const results = new Map<string, boolean>();
  return (path) =>
    memo(results, path, () => roots.some((root) => isWithin(root, system.realPath(path))));
}
