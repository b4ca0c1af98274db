/**
 * Explains a changed file that belongs to a nested project which nothing compares. Take `tools/ansible.cfg` and
 * `tools/site.yml`, with no inventory in `tools/`. The `ansible.cfg` makes the folder a project of its own, so the
 * inventories around it do not get its playbooks. An edit of `tools/site.yml` is then compared nowhere, and must not
 * pass for the edit of an unused file.
 */
import { dirname, join } from 'node:path';
import { isPlaybook } from '../../analysis/file-users/may-be-reached.js';
import { holdsPlaybook } from '../../ansible/environments/find-environments.js';
import { hasOwnInventory } from '../../ansible/environments/playbook-owners.js';
import type { Files } from '../../ansible/files/files.js';
import { classifyPath } from '../../ansible/files/path-kind.js';
import type { Project } from '../../analysis/playbooks/model.js';
import { displayName } from '../../base/source/display-name.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import { isWithin } from '../../base/source/relative-path.js';
import type { FileReason } from '../model/reasons.js';
import { readText } from '../../ansible/files/read-text.js';

/**
 * Undefined unless the file belongs to such a project. `listProjects` gives the projects of the compared inventories.
 */
export function explainUnreadProject(
  files: Files,
  path: string,
  listProjects: () => readonly Project[],
): FileReason | undefined {
  const { system } = files;
  const { kind, role, isTest } = classifyPath({ files }, path);
  // Only playbooks count, and the files in a folder that Ansible knows, such as `tasks/`. `other` is any other folder.
  if (isTest || (kind === 'other' && !isPlaybook(files, path))) return undefined;
  const projectFolder = pathAndParents(dirname(role ?? path)).find(
    (folder) => system.kindOf(join(folder, 'ansible.cfg')) === 'file',
  );
  if (
    projectFolder === undefined ||
    !holdsPlaybook(system, projectFolder) ||
    hasInventory(files, projectFolder)
  )
    return undefined;
  // The folder is not unread if a compared project lies in it or has plays there. With `--playbook` (`isNamed`), the
  // user has left it out on purpose.
  const coversFolder = ({ root, isNamed, plays }: Project): boolean =>
    isNamed ||
    isWithin(projectFolder, root) ||
    plays.some(({ folder }) => isWithin(projectFolder, folder.path));
  if (listProjects().some(coversFolder)) return undefined;
  return { kind: 'unread-project', folder: displayName(system, projectFolder) };
}

function hasInventory(files: Files, projectFolder: string): boolean {
  const settings = readText(files, join(projectFolder, 'ansible.cfg'));
  return /^inventory\s*[=:]/m.test(settings) || hasOwnInventory(files, projectFolder);
}
