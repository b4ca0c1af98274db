/**
 * Decides which paths outside a project may be read: only the installed roles and collections that its playbooks can
 * use. The answer depends on the settings and the disk, and not on which roles were looked up.
 * The settings and links of a project can lead anywhere. So a folder in `roles_path` counts only if it has the YAML
 * files of a role. A collection counts only if it lies below an `ansible_collections` outside the project, or has
 * `galaxy.yml` or `MANIFEST.json`.
 */
import { basename, dirname, join, sep } from 'node:path';
import { oncePerObject, oncePerKey } from '../../base/data/memo.js';
import type { System } from '../../base/platform/system.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import { isWithin } from '../../base/source/relative-path.js';
import { listInstalledCollections, listVisible } from './collections.js';
import { hasRoleFiles, listRoleFolders } from './locations.js';
import type { PlaybookFolder } from './model.js';

/**
 * Returns a function that says whether a real path lies in a role or collection that a folder of playbooks can use.
 * `roots` are the folders of the project.
 */
export function installedContentTest(
  system: System,
  roots: readonly string[],
): (folder: PlaybookFolder, path: string) => boolean {
  const isOutside = (path: string): boolean =>
    !roots.some((root) => isWithin(root, system.realPath(path)));
  const isCollection = (path: string): boolean =>
    [path, dirname(path)].some(
      (folder) =>
        isOutside(folder) && system.realPath(folder).includes(`${sep}ansible_collections${sep}`),
    ) || ['galaxy.yml', 'MANIFEST.json'].some((name) => system.listFolder(path)?.includes(name));
  const outsideRoleFolders = oncePerObject((folder: PlaybookFolder) =>
    listRoleFolders(system, folder).filter(
      (parent) => parent !== join(folder.path, 'roles') && isOutside(parent),
    ),
  );
  // The real paths of the collections, and of the roles that are links out of their folder of roles.
  const collectionsAndLinkedRoles = oncePerObject((folder: PlaybookFolder): ReadonlySet<string> => {
    const collections = listInstalledCollections(system, folder).filter(isCollection);
    const linkedRoles = outsideRoleFolders(folder)
      .flatMap((parent) => listVisible(system, parent))
      .filter((path) => !isWithin(system.realPath(dirname(path)), system.realPath(path)))
      .filter(hasFilesOfRole);
    return new Set([...collections, ...linkedRoles].map((path) => system.realPath(path)));
  });
  const hasFilesOfRole = oncePerKey((path) => hasRoleFiles(system, path));
  const isRole = (folder: PlaybookFolder, path: string): boolean =>
    outsideRoleFolders(folder).some((parent) => isWithin(system.realPath(parent), dirname(path))) &&
    hasFilesOfRole(path);
  return (folder, path) => {
    // The path may lie in a role, in a collection or linked role, or in a collection among Ansible's Python packages.
    const parents = pathAndParents(path);
    return (
      parents.some((parent) => isRole(folder, parent)) ||
      parents.some((parent) => collectionsAndLinkedRoles(folder).has(parent)) ||
      parents.some(
        (parent) =>
          basename(parent) === 'ansible_collections' && folder.listPackaged().includes(parent),
      )
    );
  };
}
