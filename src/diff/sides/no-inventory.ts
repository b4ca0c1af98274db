/**
 * A project may have playbooks but no inventory at all. `diff` then assumes an inventory file that does not exist. Like
 * any missing source, it is replaced by made-up hosts, so that the tasks can still be compared.
 */
import { join } from 'node:path';
import type { Environment } from '../../ansible/environments/environment.js';
import type { Files } from '../../ansible/files/files.js';
import { openProject } from '../../analysis/playbooks/project.js';
import { walkOutsideRoles } from '../../analysis/playbooks/project-walk.js';
import { isWithin } from '../../base/source/relative-path.js';
import { noInventory } from '../../base/text/stand-in-names.js';

/** Returns the assumed inventory of the project in `folder`, or an empty list if that has no playbook. */
export function assumeInventory(files: Files, folder: string): readonly Environment[] {
  if (!hasPlaybooks(files, folder)) return [];
  const sources = [join(findInventoryFolder(files, folder), noInventory)];
  return [{ sources, typed: [], origin: 'found', config: undefined }];
}

export function hasPlaybooks(files: Files, folder: string): boolean {
  return listPlaybookFolders(files, folder).some((path) => isWithin(folder, path));
}

function listPlaybookFolders(files: Files, folder: string): readonly string[] {
  return openProject(files, { inventories: [folder], root: folder }).plays.map(
    (play) => play.folder.path,
  );
}

/**
 * The folder in which the inventory is assumed, which decides the `group_vars` that it gets. That is the one folder
 * with such variables and without playbooks. If there is none, or there are several, it is `folder` itself.
 */
function findInventoryFolder(files: Files, folder: string): string {
  const playbookFolders = new Set(listPlaybookFolders(files, folder));
  const [varsParent = folder, secondParent] = walkOutsideRoles(files, folder).varsParents.filter(
    (parent) => isWithin(folder, parent) && (parent === folder || !playbookFolders.has(parent)),
  );
  return secondParent === undefined ? varsParent : folder;
}
