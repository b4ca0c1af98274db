/**
 * Lists the files of a project. The tree is divided into *parts*: a new one starts at each folder that a search for
 * playbooks skips, such as `roles`, `tests` or another project. Each caller chooses the parts that it wants, and each
 * part is read from disk only once.
 */
import { basename, join } from 'node:path';
import { pushAll } from '../../base/data/arrays.js';
import type { System } from '../../base/platform/system.js';
import type { Files } from '../../ansible/files/files.js';
import { varsKinds } from '../../inventory/vars-files/vars-folder.js';
import { listRolesPaths } from './locations.js';
import { maxEntries } from './project-files.js';

interface ProjectWalk {
  /** All files except those in `group_vars` and `host_vars`. */
  readonly files: readonly string[];
  /** The folders that have `group_vars` or `host_vars`. */
  readonly varsParents: readonly string[];
  /** False if the walk stopped at its limit. */
  readonly isComplete: boolean;
}

interface Part extends ProjectWalk {
  /** The folders at which other parts start. */
  readonly parts: readonly string[];
  /** The number of its files and folders. */
  readonly size: number;
}

/** `enters` is asked for each folder at which a part starts. By default, all parts are listed. */
export function walkProject(
  all: Files,
  root: string,
  enters: (folder: string) => boolean = () => true,
): ProjectWalk {
  const files: string[] = [];
  const varsParents: string[] = [];
  const folders = [root];
  let size = 0;
  const roleFolders = all.keep(listRolesPaths, '', () => listRolesPaths(all.system, all.config()));
  for (const folder of folders) {
    // Of all settings, only `roles_path` changes a part, and only with the folders that lie in it.
    const inner = roleFolders.filter((path) => path.startsWith(folder));
    const part = all.keepForAll(walkPart, [folder, ...inner].join('\n'), () =>
      walkPart(all, folder, inner),
    );
    pushAll(files, part.files);
    pushAll(varsParents, part.varsParents);
    pushAll(folders, part.parts.filter(enters));
    size += part.size;
    if (!part.isComplete || size > maxEntries) return { files, varsParents, isComplete: false };
  }
  return { files, varsParents, isComplete: true };
}

/** Like `walkProject`, without roles and collections. */
export function walkOutsideRoles(all: Files, root: string): ProjectWalk {
  return all.keep(walkOutsideRoles, root, () =>
    walkProject(all, root, (folder) => !/^(?:roles|ansible_collections)$/.test(basename(folder))),
  );
}

function walkPart(all: Files, start: string, roleFolders: readonly string[]): Part {
  const { system } = all;
  const folders = [start];
  const parts: string[] = [];
  const skipsFolder = (folder: string): boolean => {
    const isPart = isSkippedFolder(system, folder) || roleFolders.includes(folder);
    (isPart ? parts : folders).push(folder);
    return isPart;
  };
  const { files, isComplete } = all.walk([start], { maxEntries, skipsFolder });
  const varsParents = folders.filter((folder) =>
    varsKinds.some((kind) => findKindIn(system, folder, kind) === 'folder'),
  );
  return { files, varsParents, isComplete, parts, size: files.length + folders.length };
}

const skippedNames: ReadonlySet<string> = new Set([
  'roles',
  'templates',
  'files',
  'molecule',
  'tests',
  'ansible_collections',
]);

/** Whether a folder holds other things than playbooks, or is another project. */
export function isSkippedFolder(system: System, folder: string): boolean {
  return (
    skippedNames.has(basename(folder)) ||
    findKindIn(system, folder, 'ansible.cfg') === 'file' ||
    findKindIn(system, folder, '.git') !== undefined
  );
}

/** Whether a folder is skipped only because it has an `ansible.cfg`. */
export function isNestedProject(system: System, folder: string): boolean {
  return (
    !skippedNames.has(basename(folder)) &&
    findKindIn(system, folder, 'ansible.cfg') === 'file' &&
    findKindIn(system, folder, '.git') === undefined
  );
}

/**
 * Like `kindOf`, but it looks at the listing of the folder first. The walk needs that anyway, so an absent name costs
 * no system call.
 */
function findKindIn(system: System, folder: string, name: string): ReturnType<System['kindOf']> {
  return system.listFolder(folder)?.includes(name) ? system.kindOf(join(folder, name)) : undefined;
}
