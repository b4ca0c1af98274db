/**
 * Tells the files of installed roles and collections from the project's own. Most rules skip the former, since users do
 * not edit them.
 */
import { join } from 'node:path';
import type { Project } from '../../analysis/playbooks/model.js';
import { isWithin } from '../../base/source/relative-path.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import { classifyPath } from '../../ansible/files/path-kind.js';

/**
 * Whether a file is installed outside the project or in a collection, or belongs to a role that `ansible-galaxy` has
 * marked with `meta/.galaxy_install_info`.
 */
export function isThirdParty({ root, files }: Project, path: string): boolean {
  return (
    (files.isInstalled(path) &&
      (!isWithin(root, path) || classifyPath({ root, files }, path).isInCollections)) ||
    pathAndParents(path).some(
      (folder) =>
        folder.length > root.length && files.isFile(join(folder, 'meta', '.galaxy_install_info')),
    )
  );
}
