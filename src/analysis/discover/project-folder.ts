/**
 * Decides whether a folder on the command line is a whole Ansible project, in which a command has to search for inventories.
 * Any other folder is itself an inventory, as in `-i inventories/staging`.
 * Loads late: most runs name no folder.
 */
import { join, resolve } from 'node:path';
import { listConfiguredFiles } from '../../ansible/environments/configured-files.js';
import { findInventory } from '../../ansible/environments/find-inventory.js';
import { findFormat, formatOf, readLeniently } from '../../ansible/environments/source-format.js';
import { findKindOfSource, type FileKind } from '../../ansible/files/file-kind.js';
import type { System } from '../../base/platform/system.js';

/**
 * Whether a word names a folder with playbooks or an `ansible.cfg` that cannot be read as one inventory. A folder can be
 * read as one if it has a typed `inventory.yaml`, or if all files that Ansible would read in it are sources.
 */
export function isProjectFolder(system: System, word: string): boolean {
  const folder = resolve(system.cwd, word);
  if (system.kindOf(folder) !== 'folder' || standsForTyped(system, folder)) return false;
  const paths = listConfiguredFiles(system, folder);
  const kindOf = (path: string): FileKind => findKindOfSource(readLeniently(system, path));
  if (system.kindOf(join(folder, 'ansible.cfg')) !== 'file')
    return paths.some((path) => /\.ya?ml$/.test(path) && kindOf(path) === 'playbook');
  return paths.length === 0 || paths.some((path) => formatOf(kindOf(path)) !== 'ordinary');
}

/** Whether the folder names a typed inventory, also if several files in it could be meant. */
function standsForTyped(system: System, folder: string): boolean {
  const located = findInventory(system, { file: folder, scriptPath: '' });
  if ('cause' in located) return located.cause === 'ambiguous';
  if (findKindOfSource(readLeniently(system, located.path)) === 'playbook') return false;
  return findFormat(system, [located.path]) !== 'ordinary';
}
