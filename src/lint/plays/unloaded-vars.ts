/**
 * Finds a folder `group_vars` or `host_vars` that Ansible never loads, since it lies neither beside the inventory nor
 * beside a play:
 *
 *     group_vars/           # not loaded
 *     inventory/hosts.ini
 *     playbooks/site.yml
 *
 * A playbook that merely imports others does not count. The rule checks the top folder of the project, and the
 * subfolders of an inventory's folder. Any sign that something else reads the folder keeps it silent.
 */
import { basename, dirname, join, resolve } from 'node:path';
import { fileStart } from '../../ansible/ask/log-diagnostics.js';
import type { VarsUse } from '../../analysis/vars-use/vars-use.js';
import { isNotForAnsible } from '../../analysis/vars-use/project-text.js';
import { findKind, isNeverInventory } from '../../ansible/files/file-kind.js';
import { isIgnoredByGit } from '../../ansible/files/ignore-rules.js';
import type { Project } from '../../analysis/playbooks/model.js';
import { walkProject } from '../../analysis/playbooks/project-walk.js';
import { findSourceFolders } from '../../ansible/vars-files/play-settings.js';
import { isWithin, relativePath } from '../../base/source/relative-path.js';
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import { textAt, type Source } from '../../base/source/source.js';
import { displayName, runFolder } from '../../base/source/display-name.js';
import { settings } from '../../formats/ansible-config/settings.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import { listPlaybookFolders } from './ask-project.js';
import { isSamePath } from './places.js';
import { listVarsFolders } from '../../analysis/playbooks/all-files.js';

export function findUnloadedVars(
  { use, playbookDir }: LintedFiles,
  { inventory }: LintedHosts,
): readonly Foldable[] {
  const { project } = use;
  const { system, all } = project.files;
  // These settings do not depend on the folder of a playbook, so none is given.
  const { inventoryFolders, varsRoot, readsVarsFiles } = inventory.readSettings(undefined);
  const playFolders = [...listPlaybookFolders(project)];
  const isSearchCut = project.gaps.some(({ kind }) => kind === 'limit');
  // The rule needs all plays, and Ansible's default way of finding these folders (`playbook_vars_root = top`).
  if (playFolders.length === 0 || isSearchCut || varsRoot !== 'top' || !readsVarsFiles) return [];
  const config = all.config();
  // The folders whose `group_vars` and `host_vars` some run of Ansible loads.
  const loadedParents = [
    ...inventoryFolders,
    ...project.inventoryFolders,
    ...playFolders,
    ...findSourceFolders(system, config.get(settings.DEFAULT_HOST_LIST)?.value ?? []),
    ...[playbookDir, config.get(settings.PLAYBOOK_DIR)?.value].flatMap((path) => path ?? []),
  ];
  const isLoaded = (folder: string): boolean =>
    loadedParents.some((parent) =>
      isSamePath(project, resolve(system.cwd, parent, basename(folder)), folder),
    );
  // The folders that the help suggests.
  const betterParents = [
    ...new Set([...inventoryFolders.slice(0, 1), ...(playFolders.length === 1 ? playFolders : [])]),
  ];
  // The subfolders that hold files of the inventory. With `-i inventory/`, Ansible reads the hosts in
  // `inventory/prod/hosts`, but not the variables in `inventory/prod/group_vars`.
  const subfolders = inventory.sourceFiles
    .map(({ path }) => dirname(path))
    .filter(
      (folder) =>
        inventory.format !== 'typed' &&
        inventoryFolders.some((top) => top !== folder && isWithin(top, folder)),
    );
  // A script or a README may pass the subfolder to `-i`, which makes it an inventory of its own.
  const isPassedAsInventory = (folder: string): boolean =>
    use.text
      .findLines(/(?:-i|inventory)\b/)
      .some((line) => textAt(line).includes(relativePath(project.root, folder)));
  return listTopFolders(project, subfolders).flatMap(({ folder, paths }) => {
    const [first] = paths;
    const parent = dirname(folder);
    if (first === undefined || isLoaded(folder)) return [];
    const isInInventory = subfolders.some((subfolder) => isSamePath(project, subfolder, parent));
    const mayBeLoadedByOtherRun = isInInventory
      ? isPassedAsInventory(parent)
      : mayHoldInventoryOrPlaybook(project, parent);
    if (mayBeLoadedByOtherRun || mayBeReadIndirectly(use, folder, paths)) return [];
    const message = `no play loads \`${displayName(system, folder)}\`, because Ansible reads it only beside the inventory or beside the file that has the play`;
    const places = betterParents.map(
      (home) => `\`${displayName(system, join(home, basename(folder)))}\``,
    );
    const help = `move it to ${places.join(', or to ') || 'the folder of the playbooks'}`;
    return {
      diagnostic: diagnostic('lint/unloaded-vars', fileStart(system, first), message, { help }),
    };
  });
}

/** The files that may have a comment which silences this rule. The finding stands in the first file of a folder. */
export function listAcceptingFiles(project: Project): readonly Source[] {
  return listTopFolders(project).flatMap(({ paths }) =>
    paths
      .slice(0, 1)
      .flatMap(
        (path) => project.files.readIf(path, (text) => text.includes('lint/unloaded-vars')) ?? [],
      ),
  );
}

/**
 * The folders `group_vars` and `host_vars` in the root, beside `ansible.cfg` and in `otherParents`, with their files.
 */
function listTopFolders(
  { root, files }: Project,
  otherParents: readonly string[] = [],
): readonly { folder: string; paths: readonly string[] }[] {
  const { system, all } = files;
  const { file } = all.config();
  const tops = [root, file ? dirname(file.path) : runFolder(system), ...otherParents];
  return listVarsFolders(files, [...new Set(tops.map((top) => system.realPath(top)))])
    .filter((folder) => system.kindOf(folder) === 'folder' && files.isOwn(folder))
    .map((folder) => ({
      folder,
      paths: files.listFiles(folder).filter((path) => !isNotForAnsible(path)),
    }));
}

/** The names under which people keep an inventory out of Git. */
const usualInventories = ['hosts', 'hosts.ini', 'hosts.yml', 'inventory.ini', 'inventory.yml'];

/**
 * Whether a folder may hold another inventory, or a playbook that was not read. A run with either would load the
 * `group_vars` and `host_vars` in that folder.
 */
function mayHoldInventoryOrPlaybook({ files, root, playbooks }: Project, folder: string): boolean {
  const readPlaybooks = new Set(playbooks.map(({ path }) => path));
  const mayBeInventoryOrPlaybook = (name: string): boolean => {
    const path = join(folder, name);
    if (name.startsWith('.') || isNeverInventory(path) || readPlaybooks.has(path)) return false;
    if (!files.isFile(path)) return false;
    const source = files.readIf(path);
    return /hosts|inventory/.test(name) || (source !== undefined && findKind(source) !== 'other');
  };
  return (
    files.listNames(folder).some(mayBeInventoryOrPlaybook) ||
    usualInventories.some((name) => isIgnoredByGit(files.all, root, join(folder, name)))
  );
}

/**
 * Whether a folder may be read in another way: by a vars plugin, through a link, by a play that loads a file by its
 * path, or by a script that copies the folder or sets `--playbook-dir`.
 */
function mayBeReadIndirectly(use: VarsUse, folder: string, paths: readonly string[]): boolean {
  const { files, root } = use.project;
  const kind = basename(folder);
  const isLinked = (parent: string): boolean =>
    join(parent, kind) !== folder && isSamePath(use.project, join(parent, kind), folder);
  const copyOrPlaybookDir = new RegExp(
    String.raw`--playbook-dir|ANSIBLE_PLAYBOOK_DIR|\b(?:ln|cp|rsync|COPY)\b.{0,200}\b${kind}\b`,
  );
  return (
    use.hasVarsPlugins() ||
    walkProject(files.all, root).varsParents.some(isLinked) ||
    paths.some((path) => use.findReader(path) !== undefined) ||
    use.text.findLines(copyOrPlaybookDir).length > 0
  );
}
