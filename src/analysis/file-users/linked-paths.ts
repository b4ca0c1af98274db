/**
 * Lists the other paths that the symbolic links of a project give a file. With the link `roles/web -> ../shared/web`,
 * the file `shared/web/tasks/main.yml` is also `roles/web/tasks/main.yml`.
 */
import { join } from 'node:path';
import { isWithin, relativePath } from '../../base/source/relative-path.js';
import type { Files } from '../../ansible/files/files.js';
import { maxEntries } from '../playbooks/project-files.js';
import { listInFolder } from '../playbooks/collections.js';

interface Link {
  readonly path: string;
  readonly target: string;
}

/** `path` is a real path. A folder, such as a submodule, also has the links that lead into it. */
export function listLinkedPaths(all: Files, root: string, path: string): readonly string[] {
  return all
    .keep(listLinks, root, () => listLinks(all, root))
    .flatMap((link) => {
      if (isWithin(link.target, path)) return join(link.path, relativePath(link.target, path));
      return isWithin(path, link.target) ? link.path : [];
    });
}

/**
 * All links of the project, except those to a folder above themselves. Such a link, as in the tests of a role, would
 * give every file another path.
 */
function listLinks(all: Files, root: string): readonly Link[] {
  const { system } = all;
  const folders = [root];
  const skipsFolder = (folder: string): boolean => {
    folders.push(folder);
    return false;
  };
  all.walk([root], { maxEntries, skipsFolder });
  return folders
    .flatMap((folder) => listInFolder(system, folder))
    .map((path) => ({ path, target: system.realPath(path) }))
    .filter(({ path, target }) => path !== target && !isWithin(target, path));
}
