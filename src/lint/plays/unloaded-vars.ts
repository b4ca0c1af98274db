/**
 * Finds `group_vars` and `host_vars` in the top folder of a project that has neither an inventory nor a play there, or in a subfolder of an inventory's folder.
 * Ansible loads them only beside these, and a playbook that merely imports others does not count.
 * Any sign that something else reads the folder keeps the rule silent.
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
import { varsKinds } from '../../inventory/vars-files/vars-folder.js';
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import type { System } from '../../base/platform/system.js';
import { textAt, type Source } from '../../base/source/source.js';
import { displayName, runFolder } from '../../base/source/display-name.js';
import { settings } from '../../formats/ansible-config/settings.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';

export function findUnloadedVars(
  { use, playbookDir }: LintedFiles,
  { inventory }: LintedHosts,
): readonly Foldable[] {
  const { project } = use;
  const { system, all } = project.files;
  const { inventoryFolders, varsRoot, readsVarsFiles } = inventory.readSettings(undefined);
  const playFolders = [...new Set(project.plays.map(({ folder }) => folder.path))];
  const isSearchCut = project.gaps.some(({ kind }) => kind === 'limit');
  if (playFolders.length === 0 || isSearchCut || varsRoot !== 'top' || !readsVarsFiles) return [];
  const config = all.config();
  const readers = [
    ...inventoryFolders,
    ...project.inventoryFolders,
    ...playFolders,
    ...findSourceFolders(system, config.get(settings.DEFAULT_HOST_LIST)?.value ?? []),
    ...[playbookDir, config.get(settings.PLAYBOOK_DIR)?.value].flatMap((path) => path ?? []),
  ];
  const isLoaded = (folder: string): boolean =>
    readers.some((reader) =>
      isSameFolder(system, resolve(system.cwd, reader, basename(folder)), folder),
    );
  const homes = [
    ...new Set([...inventoryFolders.slice(0, 1), ...(playFolders.length === 1 ? playFolders : [])]),
  ];
  const below = inventory.sourceFiles
    .map(({ path }) => dirname(path))
    .filter(
      (folder) =>
        inventory.format !== 'typed' &&
        inventoryFolders.some((top) => top !== folder && isWithin(top, folder)),
    );
  // A script or a README may pass the subfolder to `-i`.
  const isPassed = (folder: string): boolean =>
    use.text
      .findLines(/(?:-i|inventory)\b/)
      .some((line) => textAt(line).includes(relativePath(project.root, folder)));
  return listTopFolders(project, below).flatMap(({ folder, paths }) => {
    const [first] = paths;
    const parent = dirname(folder);
    if (first === undefined || isLoaded(folder)) return [];
    if (
      below.some((one) => isSameFolder(system, one, parent))
        ? isPassed(parent)
        : mayHaveReader(project, parent)
    )
      return [];
    if (mayBeRead(use, folder, paths)) return [];
    const message = `no play loads \`${displayName(system, folder)}\`, because Ansible reads it only beside the inventory or beside the file that has the play`;
    const places = homes.map((home) => `\`${displayName(system, join(home, basename(folder)))}\``);
    const help = `move it to ${places.join(', or to ') || 'the folder of the playbooks'}`;
    return {
      diagnostic: diagnostic('lint/unloaded-vars', fileStart(system, first), message, { help }),
    };
  });
}

/** The files that may have a comment which accepts the finding. */
export function listAcceptingFiles(project: Project): readonly Source[] {
  return listTopFolders(project).flatMap(({ paths }) =>
    paths
      .slice(0, 1)
      .flatMap(
        (path) => project.files.readIf(path, (text) => text.includes('lint/unloaded-vars')) ?? [],
      ),
  );
}

/** The variables folders in the root, beside `ansible.cfg` and in `others`, with their files. */
function listTopFolders(
  { root, files }: Project,
  others: readonly string[] = [],
): readonly { folder: string; paths: readonly string[] }[] {
  const { system, all } = files;
  const { file } = all.config();
  const tops = [root, file ? dirname(file.path) : runFolder(system), ...others];
  return [...new Set(tops.map((top) => system.realPath(top)))]
    .flatMap((top) => varsKinds.map((kind) => join(top, kind)))
    .filter((folder) => system.kindOf(folder) === 'folder' && files.isOwn(folder))
    .map((folder) => ({
      folder,
      paths: files.listFiles(folder).filter((path) => !isNotForAnsible(path)),
    }));
}

function isSameFolder(system: System, left: string, right: string): boolean {
  return system.realPath(left) === system.realPath(right);
}

/** The names under which people keep an inventory out of Git. */
const usualInventories = ['hosts', 'hosts.ini', 'hosts.yml', 'inventory.ini', 'inventory.yml'];

/** Whether the folder may have another inventory, or a playbook that was not read. */
function mayHaveReader({ files, root, playbooks }: Project, folder: string): boolean {
  const importing = new Set(playbooks.map(({ path }) => path));
  const isReader = (name: string): boolean => {
    const path = join(folder, name);
    if (name.startsWith('.') || isNeverInventory(path) || importing.has(path)) return false;
    if (files.system.kindOf(path) !== 'file') return false;
    const source = files.readIf(path, () => true);
    return /hosts|inventory/.test(name) || (source !== undefined && findKind(source) !== 'other');
  };
  return (
    files.listNames(folder).some(isReader) ||
    usualInventories.some((name) => isIgnoredByGit(files.all, root, join(folder, name)))
  );
}

/** A play may load a file by its path, a link may lead to it, and a script may copy or link the folder. */
function mayBeRead(use: VarsUse, folder: string, paths: readonly string[]): boolean {
  const { files, root } = use.project;
  const kind = basename(folder);
  const isLinked = (parent: string): boolean =>
    join(parent, kind) !== folder && isSameFolder(files.system, join(parent, kind), folder);
  const passesOn = new RegExp(
    String.raw`--playbook-dir|ANSIBLE_PLAYBOOK_DIR|\b(?:ln|cp|rsync|COPY)\b.{0,200}\b${kind}\b`,
  );
  return (
    use.hasVarsPlugins() ||
    walkProject(files.all, root).varsParents.some(isLinked) ||
    paths.some((path) => use.findReader(path) !== undefined) ||
    use.text.findLines(passesOn).length > 0
  );
}
