/**
 * Finds the folder of a project, and the files in it that look like playbooks.
 * A playbook is a `.yml`, `.yaml` or `.yml.sample` file with a list whose items have `hosts` or
 * `import_playbook`. Beside playbooks or `ansible.cfg`, `tasks` or `roles` is enough, unless the list is data.
 * If the inventory is a repository of its own
 * inside the project of `ansible.cfg`, such as a submodule, the outer project counts.
 */
import { dirname, join } from 'node:path';
import { workTreeOf } from '../../base/git/work-tree.js';
import type { System } from '../../base/platform/system.js';
import { decodeLeniently } from '../../base/source/decode.js';
import { displayName } from '../../base/source/display-name.js';
import { isWithin } from '../../base/source/relative-path.js';
import { nowhere } from '../../base/source/source.js';
import { findHome, type AnsibleConfig } from '../../formats/ansible-config/read-config.js';
import { maxEntries, maxLength, type ProjectFiles } from './project-files.js';
import { walkProject } from './project-walk.js';
import type { Files } from '../files/files.js';
import { hasPlaySections, looksLikePlaybook } from '../files/file-kind.js';
import { createOwnerTest } from '../environments/playbook-owners.js';
import type { Project } from './model.js';
import { isEvidentPlaybook } from './play-signs.js';

/**
 * The Git working tree that holds the inventory, or the folder of `ansible.cfg`, or the working
 * directory. A repository inside the project of `ansible.cfg` is a part of that project.
 */
export function findRoot(system: System, folder: string, config: AnsibleConfig): string {
  const home = findHome(config);
  const tree = workTreeOf(system, folder);
  if (tree === undefined || home === undefined) return system.realPath(tree ?? home ?? system.cwd);
  const [own, outer] = [system.realPath(tree), system.realPath(workTreeOf(system, home) ?? home)];
  const isPart = isWithin(outer, own) && system.kindOf(join(own, 'ansible.cfg')) === undefined;
  return isPart ? outer : own;
}

export interface Search {
  readonly root: string;
  /** A folder that holds one of these is searched, whatever its name. */
  readonly ownFolders: readonly string[];
  /** Files that are known to be something else, and need not be read again. */
  readonly otherFiles: ReadonlySet<string>;
  readonly openFolder: Project['openFolder'];
}

export function findPlaybookFiles(files: ProjectFiles, search: Search): readonly string[] {
  const { system } = files;
  const { root, ownFolders, otherFiles, openFolder } = search;
  const walk = walkProject(files.all, root, (folder) =>
    ownFolders.some((own) => isWithin(folder, own)),
  );
  if (!walk.isComplete) {
    const name = displayName(system, root);
    const message = `the search for playbooks in \`${name}\` stopped after ${maxEntries} entries`;
    files.note('limit', name, nowhere, message);
  }
  const paths = new Set(walk.files);
  const written = findHome(files.all.config());
  const home = written && system.realPath(written);
  const candidates = walk.files.filter(
    (path) =>
      /\.ya?ml(?:\.sample)?$/.test(path) &&
      !(path.endsWith('.sample') && paths.has(path.slice(0, -'.sample'.length))) &&
      !otherFiles.has(path),
  );
  const evident = new Set(candidates.filter((path) => mayBePlaybook(files.all, path)));
  const folders = new Set([home ?? root, ...[...evident].map((path) => dirname(path))]);
  const isBroken = (path: string): boolean => {
    const source = folders.has(dirname(path)) ? files.all.read(path, maxLength) : undefined;
    if (source?.ok !== true || !hasPlaySections(source.value.text)) return false;
    const content = files.parseIf(path).root;
    return content === undefined || isEvidentPlaybook({ files, openFolder }, content);
  };
  const playbooks = candidates.filter((path) => evident.has(path) || isBroken(path));
  const ownHome = home && isWithin(root, home) ? home : undefined;
  const isOfOther = createOwnerTest(files.all, ownHome, ownFolders, playbooks);
  return playbooks.filter((path) => !isOfOther(path));
}

/** Enough to recognize a playbook. */
const maxStart = 64 * 1024;

/** Also true for one that is too large, is not UTF-8 or cannot be opened. Reading it records the gap. */
function mayBePlaybook(all: Files, path: string): boolean {
  const source = all.read(path, maxLength);
  if (source.ok) return looksLikePlaybook(source.value.text);
  const read = all.system.readFile(path);
  return 'bytes' in read
    ? looksLikePlaybook(decodeLeniently(read.bytes.subarray(0, maxStart)))
    : read.failure === 'forbidden' || read.failure === 'too-large';
}
