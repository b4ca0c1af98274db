/**
 * Decides whether a folder on the command line is a whole Ansible project, in which a command has to search for
 * inventories. Any other folder is itself an inventory, as in `-i inventories/staging`.
 * Loads late: most runs name no folder.
 */
import { join, resolve } from 'node:path';
import { listConfiguredFiles } from '../../ansible/environments/configured-files.js';
import { findInventory } from '../../ansible/environments/find-inventory.js';
import { findFormat, formatOf, readLeniently } from '../../ansible/environments/source-format.js';
import { findKindOfSource, type FileKind } from '../../ansible/files/file-kind.js';
import type { System } from '../../base/platform/system.js';

/** Whether an argument of the command line names a folder with playbooks or an `ansible.cfg` that is no inventory. */
export function isProjectFolder(system: System, word: string): boolean {
  const folder = resolve(system.cwd, word);
  if (system.kindOf(folder) !== 'folder' || standsForTyped(system, folder)) return false;
  // The files that Ansible would read if the folder were given with `-i`.
  const paths = listConfiguredFiles(system, folder);
  const kindOf = (path: string): FileKind => findKindOfSource(readLeniently(system, path));
  // Without an `ansible.cfg`, it takes a playbook to make a project.
  if (system.kindOf(join(folder, 'ansible.cfg')) !== 'file')
    return paths.some((path) => /\.ya?ml$/.test(path) && kindOf(path) === 'playbook');
  // With one, it is a project unless it has files, and all are inventories in Ansible's own formats (`ordinary`).
  return paths.length === 0 || paths.some((path) => formatOf(kindOf(path)) !== 'ordinary');
}

/** Whether the folder has a typed inventory such as `inventory.yaml`, or several files that could be the one. */
function standsForTyped(system: System, folder: string): boolean {
  // The search gives either the `path` of the file, or the `cause` of its failure.
  const located = findInventory(system, { file: folder, scriptPath: '' });
  if ('cause' in located) return located.cause === 'ambiguous';
  if (findKindOfSource(readLeniently(system, located.path)) === 'playbook') return false;
  return findFormat(system, [located.path]) !== 'ordinary';
}
