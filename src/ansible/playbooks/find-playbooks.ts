/** Finds the folder of a project, and the files in it that look like playbooks. Parses nothing. */
import { basename, dirname } from 'node:path';
import { workTreeOf } from '../../base/git/work-tree.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { isWithin } from '../../base/source/relative-path.js';
import { nowhere } from '../../base/source/source.js';
import type { AnsibleConfig } from '../../formats/ansible-config/read-config.js';
import { maxEntries, type ProjectFiles } from './project-files.js';
import { walkProject } from './project-walk.js';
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

export interface Search {
  readonly root: string;
  /** A folder that holds one of these is searched, whatever its name. */
  readonly ownFolders: readonly string[];
  /** Files that are known to be something else, and need not be read again. */
  readonly otherFiles: ReadonlySet<string>;
}

export function findPlaybookFiles(files: ProjectFiles, search: Search): readonly string[] {
  const { system } = files;
  const { root, ownFolders, otherFiles } = search;
  const walk = walkProject(files.all, root, (folder) =>
    ownFolders.some((own) => isWithin(folder, own)),
  );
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
