/** Tells the files of installed roles and collections from the project's own. */
import { join, relative } from 'node:path';
import type { Project } from '../../../ansible/playbooks/model.js';
import { pathAndParents } from '../../../base/source/path-and-parents.js';

/** `ansible-galaxy` marks the roles that it installs. */
export function isThirdParty({ root, files }: Project, path: string): boolean {
  const inProject = relative(root, path);
  return (
    (files.isInstalled(path) && /^\.\.|ansible_collections/.test(inProject)) ||
    pathAndParents(path).some(
      (folder) =>
        folder.length > root.length &&
        files.system.kindOf(join(folder, 'meta', '.galaxy_install_info')) === 'file',
    )
  );
}
