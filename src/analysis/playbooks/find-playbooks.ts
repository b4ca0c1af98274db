/**
 * Finds the root folder of a project (`findRoot`), and the files in it that are playbooks (`findPlaybookFiles`). A
 * `.yml`, `.yaml` or `.yml.sample` file is a playbook if it is a list whose items have `hosts` or `import_playbook`.
 *
 * A playbook that lacks `hosts` by mistake is found too, so that `lint` can report it:
 *
 *     - host: web
 *       roles: [app]
 *
 * Beside other playbooks or `ansible.cfg`, a key such as `tasks` or `roles` is enough for that, unless the list is
 * data. In any other folder, the item must also have a misspelled `hosts`, as this one does.
 */
import { dirname, join } from 'node:path';
import { workTreeOf } from '../../base/git/work-tree.js';
import type { System } from '../../base/platform/system.js';
import { isUndecodable } from '../../base/platform/undecodable.js';
import { decodeLeniently } from '../../base/source/decode.js';
import { displayName, runFolder } from '../../base/source/display-name.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import { isWithin } from '../../base/source/relative-path.js';
import { nowhere } from '../../base/source/source.js';
import { findHome, type AnsibleConfig } from '../../formats/ansible-config/read-config.js';
import { maxEntries, type ProjectFiles, readSource } from './project-files.js';
import { isNestedProject, walkProject } from './project-walk.js';
import type { Files } from '../../ansible/files/files.js';
import { hasPlaySections, looksLikePlaybook } from '../../ansible/files/file-kind.js';
import { liesIn } from '../../ansible/files/path-kind.js';
import { holdsPlaybook } from '../../ansible/environments/find-environments.js';
import { createOwnerTest, mayUseInventory } from '../../ansible/environments/playbook-owners.js';
import type { Project } from './model.js';
import { hasPlayWithMisspelledHosts, isEvidentPlaybook } from './play-signs.js';
import { parseQuietly } from './read-yaml.js';

/**
 * Finds the root of the project for the inventory in `folder`. That is usually the Git working tree of the inventory.
 * But an inventory may be kept in a repository of its own, without playbooks. It then belongs to the project that uses
 * it: the one around the `ansible.cfg` in use, or around the working directory.
 * Pass `mayBeCopy` if the inventory's repository may be a copy of that project. It then stays the root even without
 * playbooks.
 */
export function findRoot(
  system: System,
  folder: string,
  config: AnsibleConfig,
  mayBeCopy = false,
): string {
  const inventoryTree = workTreeOf(system, folder);
  if (inventoryTree === undefined) return system.realPath(findRootOfSettings(system, config));
  const configFolder = findHome(config);
  const userFolder = configFolder ?? runFolder(system);
  // The two candidates: the working tree of the inventory, and that around `ansible.cfg` or the working directory.
  const inventoryRoot = system.realPath(inventoryTree);
  const userRoot = system.realPath(workTreeOf(system, userFolder) ?? userFolder);
  const hasConfig = (path: string): boolean =>
    system.kindOf(join(path, 'ansible.cfg')) !== undefined;
  if (inventoryRoot === userRoot || hasConfig(inventoryRoot)) return inventoryRoot;
  // The inventory is a repository inside the project, such as a submodule.
  if (configFolder !== undefined && isWithin(userRoot, inventoryRoot)) return userRoot;
  // The repository of the inventory is a project itself if it has `ansible.cfg` or playbooks at or above `folder`.
  const inventoryTreeIsProject = pathAndParents(folder).some(
    (parent) =>
      isWithin(inventoryTree, parent) && (hasConfig(parent) || hasPlaybooks(system, parent)),
  );
  if (inventoryTreeIsProject || mayBeCopy) return inventoryRoot;
  return configFolder !== undefined || hasPlaybooks(system, userFolder) ? userRoot : inventoryRoot;
}

/**
 * The root for an inventory that is in no repository. That is usually the folder of `ansible.cfg`, or without one the
 * working directory. The project may be larger than that folder if the folder has no playbooks, or lies below the
 * working directory, as `lab` does here:
 *
 *     site.yml
 *     lab/ansible.cfg    inventory = /srv/lab/hosts
 */
function findRootOfSettings(system: System, config: AnsibleConfig): string {
  const configFolder = findHome(config);
  const workingDirectory = runFolder(system);
  if (configFolder === undefined) return workingDirectory;
  // `config.start` is the folder of `ansible.cfg`, unless the user has named that file with ANSIBLE_CONFIG.
  const isNested =
    config.start === configFolder &&
    configFolder !== workingDirectory &&
    isWithin(workingDirectory, configFolder);
  // Unlike the inventory, `ansible.cfg` may be in a repository.
  const configTree = workTreeOf(system, configFolder);
  if (configTree === undefined)
    return isNested && hasPlaybooks(system, workingDirectory) ? workingDirectory : configFolder;
  // A subfolder of that repository is a project of its own only if it has playbooks, and is not nested as `lab` is.
  const isProjectOfItsOwn =
    configTree !== configFolder && !isNested && hasPlaybooks(system, configFolder);
  return isProjectOfItsOwn ? configFolder : configTree;
}

/** Whether a playbook lies in this folder, or in its `playbooks`. */
function hasPlaybooks(system: System, folder: string): boolean {
  return holdsPlaybook(system, folder) || holdsPlaybook(system, join(folder, 'playbooks'));
}

interface PlaybookSearch {
  readonly root: string;
  /**
   * The folders of the inventory and of `ansible.cfg`. A folder that holds one of these is searched, whatever its name.
   */
  readonly ownFolders: readonly string[];
  /** Files that are known to be something else, and need not be read again. */
  readonly otherFiles: ReadonlySet<string>;
  readonly openFolder: Project['openFolder'];
}

/**
 * Lists the playbooks of a project. A subfolder with an `ansible.cfg` is another project. Its playbooks count only if
 * the project itself has none, and the subfolder may use our inventory.
 */
export function findPlaybookFiles(files: ProjectFiles, search: PlaybookSearch): readonly string[] {
  const isOurs = (folder: string): boolean =>
    search.ownFolders.some((inUse) => isWithin(folder, inUse));
  const playbooks = searchFolders(files, search, isOurs);
  if (playbooks.length > 0) return playbooks;
  const projectsUsingInventory = new Set<string>();
  const enters = (folder: string): boolean => {
    if (isOurs(folder)) return true;
    if (
      isNestedProject(files.system, folder) &&
      mayUseInventory(files.all, folder, search.ownFolders)
    )
      projectsUsingInventory.add(folder);
    return projectsUsingInventory.has(folder);
  };
  // This walk only finds out whether there is such a subfolder: `enters` adds each to `projectsUsingInventory`.
  walkProject(files.all, search.root, enters);
  return projectsUsingInventory.size === 0 ? [] : searchFolders(files, search, enters);
}

/** `enters` says whether to search a folder that is usually skipped, such as `roles` or another project. */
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
  const configFolder = findHome(files.all.config());
  const realConfigFolder = configFolder && system.realPath(configFolder);
  const candidates = listCandidates(system, walk.files).filter((path) => !otherFiles.has(path));
  const withHosts = new Set(candidates.filter((path) => mayBePlaybook(files.all, path)));
  const playbookFolders = new Set([
    realConfigFolder ?? root,
    ...[...withHosts].map((path) => dirname(path)),
  ]);
  const playbooks = candidates.filter(
    (path) =>
      withHosts.has(path) ||
      isPlaybookWithoutHosts({ files, openFolder }, root, path, playbookFolders),
  );
  const configFolderInProject =
    realConfigFolder && isWithin(root, realConfigFolder) ? realConfigFolder : undefined;
  // A folder with an inventory of its own may keep its playbooks to itself.
  const isOfOtherProject = createOwnerTest(files.all, configFolderInProject, ownFolders, playbooks);
  return playbooks.filter((path) => !isOfOtherProject(path));
}

/** The YAML files among the walked paths. `site.yml.sample` counts only if there is no `site.yml`. */
function listCandidates(system: System, paths: readonly string[]): readonly string[] {
  const walkedPaths = new Set(paths);
  return paths.filter(
    (path) =>
      (/\.ya?ml(?:\.sample)?$/.test(path) || isUnenteredFolder(system, path)) &&
      !(path.endsWith('.sample') && walkedPaths.has(path.slice(0, -'.sample'.length))),
  );
}

/**
 * Whether a file is a playbook that lacks `hosts` by mistake. `playbookFolders` are the folders of the other playbooks
 * and of `ansible.cfg`.
 */
function isPlaybookWithoutHosts(
  finder: Pick<Project, 'files' | 'openFolder'>,
  root: string,
  path: string,
  playbookFolders: ReadonlySet<string>,
): boolean {
  const { files } = finder;
  const source = readSource(files.all, path);
  if (source === undefined || !hasPlaySections(source.text)) return false;
  if (playbookFolders.has(dirname(path))) {
    const content = files.parseIf(path).root;
    // A file that cannot be parsed counts, so that its error is reported.
    return content === undefined || isEvidentPlaybook(finder, content);
  }
  // Elsewhere only a misspelled `hosts` is evidence, and never in a file of variables or in a file to copy.
  if (liesIn({ files, root }, source.path, ...dataFolders)) return false;
  const content = parseQuietly(files.all, source);
  return content !== undefined && hasPlayWithMisspelledHosts(finder, content);
}

const dataFolders = ['vars', 'defaults', 'group_vars', 'host_vars', 'files', 'templates'] as const;

/**
 * The walk lists a folder whose name is not UTF-8 like a file. It may hold playbooks, so it is taken for a playbook, and
 * the attempt to read it reports the problem.
 */
function isUnenteredFolder(system: System, path: string): boolean {
  return isUndecodable(path) && system.kindOf(path) === 'folder';
}

/** Enough to recognize a playbook. */
const maxStart = 64 * 1024;

/**
 * Whether a file looks like a playbook. Of one that is too large or not UTF-8, the start decides. One that may not be
 * opened counts, so that reading it reports the problem.
 */
function mayBePlaybook(all: Files, path: string): boolean {
  const source = readSource(all, path);
  if (source) return looksLikePlaybook(source.text);
  const read = all.system.readFile(path);
  return 'bytes' in read
    ? looksLikePlaybook(decodeLeniently(read.bytes.subarray(0, maxStart)))
    : read.failure === 'forbidden' || read.failure === 'too-large' || isUndecodable(path);
}
