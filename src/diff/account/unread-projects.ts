/**
 * A folder with an `ansible.cfg` counts as a project of its own, so the inventories around it do not get its playbooks.
 * If it has no inventory either, nothing compares them, and their edits must not pass for unused files.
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
import { readText } from '../model/read-text.js';

/** Undefined unless the file belongs to such a project. `listProjects` gives those of the compared inventories. */
export function explainUnreadProject(
  files: Files,
  path: string,
  listProjects: () => readonly Project[],
): FileReason | undefined {
  const { system } = files;
  const { kind, role, isTest } = classifyPath({ files }, path);
  if (isTest || (kind === 'other' && !isPlaybook(files, path))) return undefined;
  const home = pathAndParents(dirname(role ?? path)).find(
    (folder) => system.kindOf(join(folder, 'ansible.cfg')) === 'file',
  );
  if (home === undefined || !holdsPlaybook(system, home) || hasInventory(files, home))
    return undefined;
  // The folder is no such project if a compared one lies in it or has plays there, or if `--playbook` limits the review.
  const covers = ({ root, isNamed, plays }: Project): boolean =>
    isNamed || isWithin(home, root) || plays.some(({ folder }) => isWithin(home, folder.path));
  if (listProjects().some(covers)) return undefined;
  return { kind: 'unread-project', folder: displayName(system, home) };
}

function hasInventory(files: Files, home: string): boolean {
  const settings = readText(files, join(home, 'ansible.cfg'));
  return /^inventory\s*[=:]/m.test(settings) || hasOwnInventory(files, home);
}
