/** Finds the folder of a project, and the files in it that look like playbooks. Parses nothing. */
import { basename, dirname, join } from 'node:path';
import { workTreeOf } from '../../base/git/work-tree.js';
import type { System } from '../../base/platform/system.js';
import { walkFolders } from '../../base/platform/walk-folders.js';
import { displayName } from '../../base/source/display-name.js';
import { isWithin } from '../../base/source/relative-path.js';
import { nowhere } from '../../base/source/source.js';
import type { AnsibleConfig } from '../../formats/ansible-config/read-config.js';
import { maxEntries, type ProjectFiles } from './project-files.js';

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

const playKey = String.raw`["']?(?:hosts|(?:ansible\.\w+\.)?import_playbook)["']? *:`;
const keyOfItem = new RegExp(String.raw`^(?: {0,2}- +| {2,4})${playKey}|[{,] *${playKey}`, 'm');
const firstContent = /^[ \t]*(?!---|[#%\s])(.)/m;

function looksLikePlaybook(text: string): boolean {
  const first = firstContent.exec(text)?.[1];
  return (first === '-' || first === '[') && keyOfItem.test(text);
}

export interface Search {
  readonly root: string;
  /** A folder that holds one of these is searched, whatever its name. */
  readonly ownFolders: readonly string[];
  readonly roleFolders: readonly string[];
}

export function findPlaybookFiles(files: ProjectFiles, search: Search): readonly string[] {
  const { system } = files;
  const { root, ownFolders, roleFolders } = search;
  const isForeign = (folder: string): boolean =>
    (skippedNames.has(basename(folder)) ||
      roleFolders.includes(folder) ||
      system.kindOf(join(folder, 'ansible.cfg')) === 'file' ||
      system.kindOf(join(folder, '.git')) !== undefined) &&
    !ownFolders.some((own) => isWithin(folder, own));
  const walk = walkFolders(system, [root], { maxEntries, skipsFolder: isForeign });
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
      files.readIf(path, looksLikePlaybook) !== undefined,
  );
}
