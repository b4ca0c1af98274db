/** Finds the folder of a project, and the files in it that look like playbooks. Parses nothing. */
import { basename, dirname, join } from 'node:path';
import { workTreeOf } from '../../base/git/work-tree.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { isWithin } from '../../base/source/relative-path.js';
import { nowhere } from '../../base/source/source.js';
import type { AnsibleConfig } from '../../formats/ansible-config/read-config.js';
import { maxEntries, type ProjectFiles } from './project-files.js';
import { varsKinds } from '../vars-files/vars-folder.js';
import type { Files } from '../files/files.js';
import { looksLikePlaybook } from '../files/file-kind.js';

/** The Git working tree that holds the inventory, or the folder of `ansible.cfg`, or the working directory. */
export function findRoot(system: System, folder: string, { file }: AnsibleConfig): string {
  const isGeneral =
    file === undefined ||
    basename(file.path) === '.ansible.cfg' ||
    file.path === '/etc/ansible/ansible.cfg';
  return system.realPath(
    workTreeOf(system, folder) ?? (isGeneral ? system.cwd : dirname(file.path)),
  );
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
    system.kindOf(join(folder, 'ansible.cfg')) === 'file' ||
    system.kindOf(join(folder, '.git')) !== undefined
  );
}

export interface Search {
  readonly root: string;
  /** A folder that holds one of these is searched, whatever its name. */
  readonly ownFolders: readonly string[];
  readonly roleFolders: readonly string[];
  /** Files that are known to be something else, and need not be read again. */
  readonly otherFiles: ReadonlySet<string>;
}

export function findPlaybookFiles(files: ProjectFiles, search: Search): readonly string[] {
  const { system } = files;
  const { root, ownFolders, roleFolders, otherFiles } = search;
  const isForeign = (folder: string): boolean =>
    (isSkippedFolder(system, folder) || roleFolders.includes(folder)) &&
    !ownFolders.some((own) => isWithin(folder, own));
  const walk = files.all.walk([root], { maxEntries, skipsFolder: isForeign });
  if (!walk.isComplete) {
    const name = displayName(system.cwd, root);
    const message = `the search for playbooks in \`${name}\` stopped after ${maxEntries} entries`;
    files.note('limit', name, nowhere, message);
  }
  const paths = new Set(walk.files);
  return walk.files.filter(
    (path) =>
      /\.ya?ml(?:\.sample)?$/.test(path) &&
      !(path.endsWith('.sample') && paths.has(path.slice(0, -'.sample'.length))) &&
      !otherFiles.has(path) &&
      files.readIf(path, looksLikePlaybook) !== undefined,
  );
}

/** The files and folders of a project outside its roles and collections. */
export interface Outline {
  readonly files: readonly string[];
  /** The folders that have `group_vars` or `host_vars`. */
  readonly varsParents: readonly string[];
}

export function outlineProject(all: Files, root: string): Outline {
  const { system } = all;
  return all.keep(outlineProject, root, () => {
    const folders = [root];
    const skipsFolder = (folder: string): boolean => {
      const isSkipped = basename(folder) === 'roles' || basename(folder) === 'ansible_collections';
      if (!isSkipped) folders.push(folder);
      return isSkipped;
    };
    const { files } = all.walk([root], { maxEntries, skipsFolder });
    const hasVars = (folder: string): boolean =>
      varsKinds.some((kind) => system.kindOf(join(folder, kind)) === 'folder');
    return { files, varsParents: folders.filter(hasVars) };
  });
}
