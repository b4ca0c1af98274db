/**
 * Lists the files of a project. The tree is divided into *parts*, so that each caller can choose the parts that it
 * wants, and each part is read from disk only once. A new part starts at each folder that a search for playbooks skips:
 *
 *     site.yml, plays/db.yml       # the part of the root
 *     roles/web/tasks/main.yml     # the part `roles`
 *     roles/web/templates/a.j2     # the part `roles/web/templates`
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
  disk: Files,
  root: string,
  enters: (folder: string) => boolean = () => true,
): ProjectWalk {
  const files: string[] = [];
  const varsParents: string[] = [];
  // The loop below adds to this queue.
  const partStarts = [root];
  let size = 0;
  // `keep` caches a result until a file changes. `keepForAll` also shares it between different `ansible.cfg` files.
  const roleFolders = disk.keep(listRolesPaths, '', () =>
    listRolesPaths(disk.system, disk.config()),
  );
  for (const folder of partStarts) {
    // The only setting that changes a part is `roles_path`, through its folders inside the part. So they join the key.
    const innerRoleFolders = roleFolders.filter((path) => path.startsWith(folder));
    const part = disk.keepForAll(walkPart, [folder, ...innerRoleFolders].join('\n'), () =>
      walkPart(disk, folder, innerRoleFolders),
    );
    pushAll(files, part.files);
    pushAll(varsParents, part.varsParents);
    pushAll(partStarts, part.parts.filter(enters));
    size += part.size;
    if (!part.isComplete || size > maxEntries) return { files, varsParents, isComplete: false };
  }
  return { files, varsParents, isComplete: true };
}

/** Like `walkProject`, without roles and collections. */
export function walkOutsideRoles(disk: Files, root: string): ProjectWalk {
  return disk.keep(walkOutsideRoles, root, () =>
    walkProject(disk, root, (folder) => !/^(?:roles|ansible_collections)$/.test(basename(folder))),
  );
}

function walkPart(disk: Files, start: string, roleFolders: readonly string[]): Part {
  const { system } = disk;
  const folders = [start];
  const parts: string[] = [];
  // The walk asks this about each folder that it meets. It lists only files, so the folders are recorded here.
  const skipsFolder = (folder: string): boolean => {
    const startsPart = isSkippedFolder(system, folder) || roleFolders.includes(folder);
    if (startsPart) parts.push(folder);
    else folders.push(folder);
    return startsPart;
  };
  const { files, isComplete } = disk.walk([start], { maxEntries, skipsFolder });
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
