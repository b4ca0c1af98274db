/**
 * Decides whether the starter may become Ansible's default inventory. One of its hosts is this machine, so an
 * existing playbook would otherwise run here as soon as someone forgets `-i`.
 * Loads late: only `init` needs it.
 */
import { basename, join } from 'node:path';
import { findEnvironments } from '../../ansible/environments/find-environments.js';
import { findKind } from '../../ansible/files/file-kind.js';
import { openFiles } from '../../ansible/files/files.js';
import { varsKinds } from '../../inventory/vars-files/vars-folder.js';
import type { System } from '../../base/platform/system.js';

/** A larger folder is not a new project. */
const maxEntries = 2000;

/** Whether it is certain that no playbook and no inventory is in the folder or below it. */
export function isNewProject(system: System, folder: string): boolean {
  const files = openFiles(system);
  const walk = files.walk([folder], { maxEntries, followsLinks: true });
  const mayBeForAnsible = (path: string): boolean => {
    if (/^(?:hosts|inventory)(?:\.(?:ini|ya?ml|json|toml))?$/.test(basename(path))) return true;
    const read = files.read(path);
    return read.ok ? findKind(read.value) !== 'other' : /\.ya?ml$/.test(path);
  };
  return (
    walk.isComplete &&
    varsKinds.every((kind) => system.kindOf(join(folder, kind)) === undefined) &&
    !walk.files.some(mayBeForAnsible) &&
    findEnvironments(files, folder, walk.files).length === 0
  );
}
