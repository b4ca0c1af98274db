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

/**
 * `path` is a real path. For a folder, such as a submodule, the result also has the links that lead into it. The links
 * of a project are listed once, and `keep` caches them.
 */
export function listLinkedPaths(files: Files, root: string, path: string): readonly string[] {
  return files
    .keep(listLinks, root, () => listLinks(files, root))
    .flatMap((link) => {
      if (isWithin(link.target, path)) return join(link.path, relativePath(link.target, path));
      return isWithin(path, link.target) ? link.path : [];
    });
}

/**
 * All links of the project, except those to a folder above themselves. Such a link, as in the tests of a role, would
 * give every file another path.
 */
function listLinks(files: Files, root: string): readonly Link[] {
  const { system } = files;
  const folders = [root];
  // The walk asks for each folder whether to skip it. This skips none, and uses the question to collect the folders.
  const collectFolder = (folder: string): boolean => {
    folders.push(folder);
    return false;
  };
  files.walk([root], { maxEntries, skipsFolder: collectFolder });
  return folders
    .flatMap((folder) => listInFolder(system, folder))
    .map((path) => ({ path, target: system.realPath(path) }))
    .filter(({ path, target }) => path !== target && !isWithin(target, path));
}
