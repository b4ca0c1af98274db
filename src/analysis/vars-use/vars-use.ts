/**
 * Searches a project for reasons why a variables file may be in use, although the inventory has no group or host for
 * it. `group_vars/os_debian.yml`, for example, may be used:
 * - by a task `group_by: key=os_{{ … }}`;
 * - by a play that loads it by its path;
 * - by another inventory that shares the folder. All inventories share the folders beside a playbook, and the sources
 *   that an `ansible.cfg` merges share theirs.
 *
 * Nothing is read before it is needed.
 * Loads late: only `lint`, `doctor` and `import` need it.
 */
import { once, memo } from '../../base/data/memo.js';
import { textAt, type Span } from '../../base/source/source.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import { lineOf, type Play, type Project } from '../playbooks/model.js';
import { canCreate, listCreated, runsBefore, type Created } from '../playbooks/run-time.js';
import type { VarsFolder } from '../../inventory/vars-files/vars-folder.js';
import { findFileReaders, type FileReader } from './file-readers.js';
import { findOtherInventories, withoutIncluded, type OtherInventory } from './other-inventories.js';
import { openProjectText, type ProjectText } from './project-text.js';
import { nameIdlePlugins } from '../../ansible/ordinary/confine.js';
import { openProject, type ProjectRequest } from '../playbooks/project.js';
import { readPlaySettings } from '../../ansible/vars-files/play-settings.js';
import type { Files } from '../../ansible/files/files.js';
import { varsFoldersIn } from './vars-paths.js';

/** Why a file may be in use. */
interface UseReason {
  readonly isCertain: boolean;
  /** Such as "`group_by` at site.yml:4 may create it". */
  readonly reason: string;
}

export interface VarsUse {
  readonly project: Project;
  /** Searches the lines of the project's files. */
  readonly text: ProjectText;
  /** Whether a vars plugin may read files that Ansible's own plugin skips. */
  hasVarsPlugins(): boolean;
  /** What reads a file by its path. */
  findReader(path: string): FileReader | undefined;
  /**
   * Whether a play can create this group or host, or add hosts to the group. With `users`, a task whose name is wholly
   * computed, such as `key: "{{ item }}"`, counts only if it can run before one of these plays.
   */
  findCreator(
    kind: VarsFolder['kind'],
    name: string,
    users?: readonly Play[],
  ): UseReason | undefined;
  /** The groups or hosts that tasks create under a name that is written down. */
  listCreatedNames(kind: VarsFolder['kind']): readonly string[];
  /** Whether the project expects a name from an inventory that is generated, or kept elsewhere. */
  findExpectation(name: string): UseReason | undefined;
  /** Whether the files of a tool such as Vagrant or Terraform have the name. */
  findProvisioner(name: string): UseReason | undefined;
  /** Whether another inventory that reads the folder has this group or host. */
  findInOthers(folder: string, name: string): UseReason | undefined;
  /** The older inventory that reads the folder, but that `import` seems to have replaced; see `importedHosts`. */
  findReplaced(folder: string): string | undefined;
  /**
   * The same search for one of several separate inventories in `sources`. The rest of them then count as other
   * inventories.
   */
  narrowTo(source: string, includedFiles?: readonly string[]): VarsUse;
}

export interface VarsUseOptions {
  /** Playbooks that count in addition to all those of the project. */
  readonly playbooks?: readonly string[];
  /**
   * The files that an inventory in this tool's own format includes. They may look like other inventories, but are none.
   */
  readonly includedFiles?: readonly string[];
  /**
   * The hosts of an inventory that the command `import` may have made from an older one. If just one file or folder in
   * Ansible's formats has them all, it is taken for that older inventory, and does not count as another one.
   */
  readonly importedHosts?: readonly string[];
  /** Set by a caller that has opened the project already, so that the same one is used. */
  readonly opened?: Pick<ProjectRequest, 'root' | 'inventoryFiles'> | undefined;
}

/** `sources` are the absolute paths of the inventory's own files and folders. */
export function openVarsUse(
  files: Files,
  sources: readonly string[],
  { playbooks = [], includedFiles = [], importedHosts = [], opened }: VarsUseOptions = {},
): VarsUse {
  const { system } = files;
  const project = openWholeProject(files, sources, playbooks, opened);
  const text = openProjectText(project);
  const listOtherInventories = findOtherInventories(project, sources, importedHosts, includedFiles);
  // A play expects a name if it has it in `hosts`, or in a line such as `inventory_hostname == 'db1'` or
  // `'web' in group_names`.
  const findInPlays = nameFinder(() => [
    ...project.plays.flatMap(({ node }) => nodeAt(node, 'hosts') ?? []),
    ...text.findLines(/\binventory_hostname\w* *[=!]=|\bin +group_names\b/),
  ]);
  const findProvisioner = nameFinder(() => text.findLines(/\w/, provisioning));
  // The `group_by` and `add_host` tasks that create groups (for `group_vars`) or hosts (for `host_vars`).
  const listCreators = (kind: VarsFolder['kind']): readonly Created[] =>
    listCreated(project).filter((task) => `${task.kind}_vars` === kind);
  // Without any sources to leave out, this search gives the inventories in `sources` too. `narrowTo` needs those.
  const listAllInventories = findOtherInventories(project, [], []);
  const use: VarsUse = {
    project,
    text,
    // `nameIdlePlugins` lists the plugins that Ansible would load although no source asks for them.
    hasVarsPlugins: once(() => {
      const config = files.config();
      return (
        nameIdlePlugins(system, config, readPlaySettings(system, sources, undefined, config)).vars
          .length > 0
      );
    }),
    findReader: findFileReaders(project, text),
    findCreator: (kind, name, users) => findCreator(project, listCreators(kind), name, users),
    // A pattern has the texts around the templates of a name, so one with a single part is a whole name.
    listCreatedNames: (kind) =>
      listCreators(kind)
        .flatMap(({ patterns }) => patterns)
        .flatMap((parts) => (parts.length === 1 ? parts : [])),
    findExpectation: (name) => findInPlays(name) ?? findProvisioner(name),
    findProvisioner,
    findReplaced: (folder) => listOtherInventories(folder).replaced,
    findInOthers: (folder, name) => findProvider(listOtherInventories(folder).others, folder, name),
    narrowTo: (source, included = []) => ({
      ...use,
      findInOthers(folder, name) {
        const ownPath = system.realPath(source);
        const others = listAllInventories(folder).others.filter(
          (other) => other.source.path !== ownPath,
        );
        return findProvider(withoutIncluded(system, others, ownPath, included), folder, name);
      },
    }),
  };
  return use;
}

/**
 * Finds the task that may create a group or host. For the group `os_debian`, `key: os_{{ family }}` is a certain
 * reason. A name without fixed text (`isOpen`) is an uncertain one, if its play runs before one of the `users`.
 */
function findCreator(
  project: Project,
  tasks: readonly Created[],
  name: string,
  users: readonly Play[] | undefined,
): UseReason | undefined {
  const certain = tasks.find((task) => canCreate(task, name));
  const isEarlier = (play: Play): boolean =>
    users?.some((user) => runsBefore(project, play, user)) ?? true;
  const task = certain ?? tasks.find(({ isOpen, play }) => isOpen && isEarlier(play));
  return (
    task && { isCertain: task === certain, reason: `the task at ${lineOf(task.span)} creates it` }
  );
}

/**
 * An inventory that names the group or host is a certain reason. One that only may have it, as a script may, is not.
 */
function findProvider(
  others: readonly OtherInventory[],
  folder: string,
  name: string,
): UseReason | undefined {
  const kind = folder.endsWith('host_vars') ? 'host_vars' : 'group_vars';
  const certain = others.find((other) => other.mentions(kind, name));
  const other = certain ?? others.find((inventory) => inventory.mayProvide(kind, name));
  return other && { isCertain: other === certain, reason: `\`${other.source.name}\` provides it` };
}

/**
 * Opens the project with all its playbooks, and those in `named`. An inventory that lies outside the project and has
 * variables folders brings the files and playbooks of its own folder along.
 */
function openWholeProject(
  files: Files,
  inventories: readonly string[],
  named: readonly string[],
  opened: VarsUseOptions['opened'],
): Project {
  const { system } = files;
  const searchedProject = openProject(files, { ...opened, inventories });
  // `admits` is true for the paths in the project and in installed content.
  const outsideFolders = searchedProject.inventoryFolders
    .map((folder) => system.realPath(folder))
    .filter(
      (folder) =>
        !searchedProject.files.admits(folder) &&
        varsFoldersIn(folder).some((path) => system.kindOf(path)),
    );
  const outsideProjects = outsideFolders.map((root) => openProject(files, { inventories, root }));
  const listPaths = ({ playbooks }: Project): readonly string[] =>
    playbooks.map(({ path }) => path);
  const addedPlaybooks = [...outsideProjects.flatMap(listPaths), ...named];
  if (addedPlaybooks.length + outsideFolders.length === 0) return searchedProject;
  // Naming any playbook turns the search off, so those that it has found are named too.
  const playbooks =
    addedPlaybooks.length === 0 ? [] : [...listPaths(searchedProject), ...addedPlaybooks];
  return openProject(files, { ...opened, inventories, playbooks, otherRoots: outsideFolders });
}

/** The files of Vagrant, Molecule, Packer and Terraform, which generate inventories. */
const provisioning = /(?:Vagrantfile|molecule\.yml|\.(?:hcl|tf))$/;

/** Returns a function that finds a name among the words of some lines. */
function nameFinder(listLines: () => readonly Span[]): (name: string) => UseReason | undefined {
  const listNames = once(() => {
    const names = new Map<string, Span>();
    for (const line of listLines())
      for (const word of textAt(line).match(/[\p{L}\w.-]+/gu) ?? []) memo(names, word, () => line);
    return names;
  });
  return (name) => {
    const span = listNames().get(name);
    return span && { isCertain: false, reason: `${lineOf(span)} gets it from another inventory` };
  };
}
