/**
 * The one list of the files of a project. Roles, templates, tests and other projects are parts of
 * their own, and each part is walked once, when the first view enters it.
 */
import { basename, join } from 'node:path';
import { pushAll } from '../../base/data/arrays.js';
import type { System } from '../../base/platform/system.js';
import type { Files } from '../../ansible/files/files.js';
import { varsKinds } from '../../inventory/vars-files/vars-folder.js';
import { listRolesPaths } from './locations.js';
import { maxEntries } from './project-files.js';

interface ProjectWalk {
  /** Without those in `group_vars` and `host_vars`. */
  readonly files: readonly string[];
  /** The folders that have `group_vars` or `host_vars`. */
  readonly varsParents: readonly string[];
  /** False if the walk stopped at its limit. */
  readonly isComplete: boolean;
}

interface Part extends ProjectWalk {
  /** The folders at which other parts start. */
  readonly parts: readonly string[];
  readonly size: number;
}

/** `enters` is asked for each folder at which a part starts. */
export function walkProject(
  all: Files,
  root: string,
  enters: (folder: string) => boolean = () => true,
): ProjectWalk {
  const [files, varsParents, folders]: [string[], string[], string[]] = [[], [], [root]];
  let size = 0;
  for (const folder of folders) {
    const part = all.keep(walkPart, folder, () => walkPart(all, folder));
    pushAll(files, part.files);
    pushAll(varsParents, part.varsParents);
    pushAll(folders, part.parts.filter(enters));
    size += part.size;
    if (!part.isComplete || size > maxEntries) return { files, varsParents, isComplete: false };
  }
  return { files, varsParents, isComplete: true };
}

/** The view without roles and collections. */
export function walkOutsideRoles(all: Files, root: string): ProjectWalk {
  return all.keep(walkOutsideRoles, root, () =>
    walkProject(all, root, (folder) => !/^(?:roles|ansible_collections)$/.test(basename(folder))),
  );
}

function walkPart(all: Files, start: string): Part {
  const { system } = all;
  const roleFolders = all.keep(listRolesPaths, '', () => listRolesPaths(system, all.config()));
  const [folders, parts]: [string[], string[]] = [[start], []];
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

/** The walk lists the folder anyway, so a name that it lacks costs no request. */
function findKindIn(system: System, folder: string, name: string): ReturnType<System['kindOf']> {
  return system.listFolder(folder)?.includes(name) ? system.kindOf(join(folder, name)) : undefined;
}
