/**
 * Finds the folder of a project, and the files in it that look like playbooks.
 * A playbook is a `.yml`, `.yaml` or `.yml.sample` file with a list whose items have `hosts` or
 * `import_playbook`. Beside playbooks or `ansible.cfg`, `tasks` or `roles` is enough, unless the list is data.
 * Elsewhere, the item also needs a misspelled `hosts`.
 */
import { dirname, join } from 'node:path';
import { workTreeOf } from '../../base/git/work-tree.js';
import type { System } from '../../base/platform/system.js';
import { isUndecodable } from '../../base/platform/undecodable.js';
import { decodeLeniently } from '../../base/source/decode.js';
import { displayName, runFolder } from '../../base/source/display-name.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import { isWithin } from '../../base/source/relative-path.js';
import { nowhere, type Source } from '../../base/source/source.js';
import { findHome, type AnsibleConfig } from '../../formats/ansible-config/read-config.js';
import { maxEntries, maxLength, type ProjectFiles } from './project-files.js';
import { isNestedProject, walkProject } from './project-walk.js';
import type { Files } from '../../ansible/files/files.js';
import { hasPlaySections, looksLikePlaybook } from '../../ansible/files/file-kind.js';
import { classifyPath } from '../../ansible/files/path-kind.js';
import { holdsPlaybook } from '../../ansible/environments/find-environments.js';
import { createOwnerTest, mayUseInventory } from '../../ansible/environments/playbook-owners.js';
import type { Project } from './model.js';
import { hasPlayWithMisspelledHosts, isEvidentPlaybook } from './play-signs.js';

/**
 * The Git working tree that holds the inventory, or the folder of `ansible.cfg`, or the working directory. An inventory
 * that is kept apart from the playbooks, inside or outside their repository, belongs to the project that uses it.
 * `mayBeCopy` is true if its repository may be a copy of that project, so that it stays a root even without playbooks.
 */
export function findRoot(
  system: System,
  folder: string,
  config: AnsibleConfig,
  mayBeCopy = false,
): string {
  const tree = workTreeOf(system, folder);
  if (tree === undefined) return system.realPath(findRootOfSettings(system, config));
  const home = findHome(config);
  const start = home ?? runFolder(system);
  const inventoryRoot = system.realPath(tree);
  const userRoot = system.realPath(workTreeOf(system, start) ?? start);
  const hasConfig = (path: string): boolean =>
    system.kindOf(join(path, 'ansible.cfg')) !== undefined;
  if (inventoryRoot === userRoot || hasConfig(inventoryRoot)) return inventoryRoot;
  if (home !== undefined && isWithin(userRoot, inventoryRoot)) return userRoot;
  const hasProject = pathAndParents(folder).some(
    (parent) => isWithin(tree, parent) && (hasConfig(parent) || startsPlaybooks(system, parent)),
  );
  if (hasProject || mayBeCopy) return inventoryRoot;
  return home !== undefined || startsPlaybooks(system, start) ? userRoot : inventoryRoot;
}

/**
 * The root for an inventory that is in no repository. The folder of `ansible.cfg` is only a part of the project if it
 * has no playbooks, or if a search has come across it from above:
 *
 *     site.yml
 *     lab/ansible.cfg    inventory = /srv/lab/hosts
 */
function findRootOfSettings(system: System, config: AnsibleConfig): string {
  const home = findHome(config);
  const here = runFolder(system);
  if (home === undefined) return here;
  const isNested = config.start === home && home !== here && isWithin(here, home);
  const tree = workTreeOf(system, home);
  if (tree === undefined) return isNested && startsPlaybooks(system, here) ? here : home;
  return tree === home || isNested || !startsPlaybooks(system, home) ? tree : home;
}

/** Whether a playbook lies in this folder, or in its `playbooks`. */
function startsPlaybooks(system: System, folder: string): boolean {
  return holdsPlaybook(system, folder) || holdsPlaybook(system, join(folder, 'playbooks'));
}

interface PlaybookSearch {
  readonly root: string;
  /** A folder that holds one of these is searched, whatever its name. */
  readonly ownFolders: readonly string[];
  /** Files that are known to be something else, and need not be read again. */
  readonly otherFiles: ReadonlySet<string>;
  readonly openFolder: Project['openFolder'];
}

/** A subfolder with an `ansible.cfg` is another project. Its playbooks count if we have none, and it may use our inventory. */
export function findPlaybookFiles(files: ProjectFiles, search: PlaybookSearch): readonly string[] {
  const isOurs = (folder: string): boolean =>
    search.ownFolders.some((inUse) => isWithin(folder, inUse));
  const playbooks = searchFolders(files, search, isOurs);
  if (playbooks.length > 0) return playbooks;
  const borrowers = new Set<string>();
  const enters = (folder: string): boolean => {
    if (isOurs(folder)) return true;
    if (
      isNestedProject(files.system, folder) &&
      mayUseInventory(files.all, folder, search.ownFolders)
    )
      borrowers.add(folder);
    return borrowers.has(folder);
  };
  walkProject(files.all, search.root, enters);
  return borrowers.size === 0 ? [] : searchFolders(files, search, enters);
}

/** `enters` is asked for each folder that a search would skip. */
function searchFolders(
  files: ProjectFiles,
  { root, ownFolders, otherFiles, openFolder }: PlaybookSearch,
  enters: (folder: string) => boolean,
): readonly string[] {
  const { system } = files;
  const walk = walkProject(files.all, root, enters);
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
      (/\.ya?ml(?:\.sample)?$/.test(path) || isUnenteredFolder(system, path)) &&
      !(path.endsWith('.sample') && paths.has(path.slice(0, -'.sample'.length))) &&
      !otherFiles.has(path),
  );
  const evident = new Set(candidates.filter((path) => mayBePlaybook(files.all, path)));
  const folders = new Set([home ?? root, ...[...evident].map((path) => dirname(path))]);
  const isBroken = (path: string): boolean => {
    const source = files.all.read(path, maxLength);
    if (!source.ok || !hasPlaySections(source.value.text)) return false;
    if (!folders.has(dirname(path)))
      return isLonePlaybook({ files, openFolder }, root, source.value);
    const content = files.parseIf(path).root;
    return content === undefined || isEvidentPlaybook({ files, openFolder }, content);
  };
  const playbooks = candidates.filter((path) => evident.has(path) || isBroken(path));
  const ownHome = home && isWithin(root, home) ? home : undefined;
  const isOfOther = createOwnerTest(files.all, ownHome, ownFolders, playbooks);
  return playbooks.filter((path) => !isOfOther(path));
}

/** Whether a file with no playbook beside it is one whose `hosts` is misspelled. Variables and files to copy are none. */
function isLonePlaybook(
  finder: Pick<Project, 'files' | 'openFolder'>,
  root: string,
  source: Source,
): boolean {
  const { files } = finder;
  const { kind } = classifyPath({ files, root }, source.path);
  const parsed = dataKinds.has(kind) ? undefined : files.all.parse(source);
  return parsed?.ok === true && hasPlayWithMisspelledHosts(finder, parsed.value);
}

const dataKinds: ReadonlySet<string> = new Set([
  'vars',
  'defaults',
  'group_vars',
  'host_vars',
  'files',
  'templates',
]);

/** A folder whose name is not UTF-8 may hold playbooks. Reading it as one records the gap. */
function isUnenteredFolder(system: System, path: string): boolean {
  return isUndecodable(path) && system.kindOf(path) === 'folder';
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
    : read.failure === 'forbidden' || read.failure === 'too-large' || isUndecodable(path);
}
