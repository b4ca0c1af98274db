/** What `diff` takes for the inventory of a project that has none. */
import { join } from 'node:path';
import type { Environment } from '../../ansible/environments/environment.js';
import type { Files } from '../../ansible/files/files.js';
import { openProject } from '../../analysis/playbooks/project.js';
import { walkOutsideRoles } from '../../analysis/playbooks/project-walk.js';
import { isWithin } from '../../base/source/relative-path.js';
import { noInventory } from '../../base/text/stand-in-names.js';

/** A source that does not exist, so that stand-ins take its place. Nothing if the folder has no playbook. */
export function assumeInventory(files: Files, folder: string): readonly Environment[] {
  if (!hasPlaybooks(files, folder)) return [];
  const sources = [join(findHome(files, folder), noInventory)];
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

/** A lone `group_vars` that no playbook is beside must be that of the inventory. */
function findHome(files: Files, folder: string): string {
  const playbookFolders = new Set(listPlaybookFolders(files, folder));
  const [varsParent, otherParent] = walkOutsideRoles(files, folder).varsParents.filter(
    (parent) => isWithin(folder, parent) && (parent === folder || !playbookFolders.has(parent)),
  );
  return otherParent === undefined ? (varsParent ?? folder) : folder;
}
