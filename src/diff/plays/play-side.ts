/**
 * One side of `diff`, old or new, with the project around its inventory: the root folder, the plays, and names for its
 * files that are the same on both sides. The sides are two revisions of one folder, or two copies of a project. In the
 * second case, `/a/old/site.yml` and `/a/new/site.yml` both get the name `site.yml`.
 */
import { resolve, basename } from 'node:path';
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import { findRoot } from '../../analysis/playbooks/find-playbooks.js';
import { openPlays, openProjectOf, type Plays } from '../../analysis/traces/open-plays.js';
import { readBack } from '../../ansible/output/read-back.js';
import { type Play, type Project, patternOf } from '../../analysis/playbooks/model.js';
import { once, oncePerObject, oncePerKey } from '../../base/data/memo.js';
import type { RevisionTree } from '../../base/git/revision-tree.js';
import { workTreeOf } from '../../base/git/work-tree.js';
import { overlay, type System } from '../../base/platform/system.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import { isWithin, relativePath } from '../../base/source/relative-path.js';
import { mapBoth, otherOf, type Both } from '../model/both.js';
import type { Side, SideKey } from '../model/model.js';
import { itemAt } from '../../base/data/arrays.js';
import { varsFoldersIn, withRealFolder } from '../../analysis/vars-use/vars-paths.js';
import { displayName } from '../../base/source/display-name.js';
import { movePath } from '../sides/move-path.js';
import type { Node } from '../../formats/yaml/node.js';

/** A side whose inventory is loaded, and whose project has not been looked for yet. */
export interface OpenSide {
  /** The resolved hosts, and the documents that they come from. */
  readonly side: Side;
  readonly inventory: OpenInventory;
  /** The files from which the inventory is read. Unlike those of the project, they may lie anywhere. */
  readonly files: OpenInventory['files'];
  /** Set if the files come from a revision of Git. */
  readonly tree: RevisionTree | undefined;
  /** Whether a path is in a role or collection that Git ignores. */
  readonly isInstalled: (path: string) => boolean;
  /** The paths of the inventory's sources that were not read, and of the files that those read. */
  readonly unreadSources: readonly string[];
  /** Where its project is looked for, if the inventory is not in it. */
  readonly home?: string | undefined;
  /** The folder of a nested project, if it has no inventory of its own and uses this one. */
  readonly borrower?: string | undefined;
}

export interface PlaySide extends OpenSide {
  readonly root: string;
  /** Reads the playbooks on its first call. */
  readonly plays: () => Plays;
  /** The project of `plays`. */
  readonly project: () => Project;
  /** Like `plays`, but also with the playbooks that `--playbook` does not name. */
  readonly allPlays: () => Plays;
  /**
   * Whether the comparison covers the `group_vars` and `host_vars` in a folder. With `--playbook`, that holds only for
   * those beside the inventory or a named playbook.
   */
  readonly isCompared: (folder: string) => boolean;
  /**
   * Gives a name that is equal for a file and its counterpart on the other side. That is mostly its path below the
   * root. A renamed playbook has its new name, and a file in the `group_vars` or `host_vars` of the inventory has one
   * such as `0:group_vars/all.yml`, with the index of the inventory's folder.
   */
  readonly identify: (path: string) => string;
  /** The old and the new path of each playbook that the change renames or moves. Both sides have the same list. */
  readonly renamedPlaybooks: readonly Both<string>[];
}

/** `system` is this machine, and `playbooks` are the paths that the user has given with `--playbook`. */
export function openPlaySides(
  system: System,
  sides: Both<OpenSide>,
  playbooks: readonly string[],
  renamedPlaybooks: readonly Both<string>[] = [],
): Both<PlaySide> {
  const roots = findRoots(system, sides);
  const namedPlaybooks = playbooks.map((path) => withRealFolder(system, resolve(system.cwd, path)));
  return mapBoth(sides, (openSide, key) => {
    const { inventory, side, borrower } = openSide;
    const root = roots[key];
    const otherRoot = roots[otherOf(key)];
    /** Moves a path in the other copy of the project to the same place in this one. */
    const toThisRoot = (path: string): string =>
      isWithin(root, path) ? path : movePath(path, otherRoot, root);
    // Maps both paths of each renamed playbook to that pair of paths.
    const renames = new Map(
      renamedPlaybooks.flatMap((paths) =>
        [paths.old, paths.new].map((path) => [toThisRoot(path), paths] as const),
      ),
    );
    // If `site.yml` is renamed to `main.yml`, `--playbook /a/new/main.yml` means `/a/old/site.yml` on the old side.
    const namedOnSide = namedPlaybooks
      .map(toThisRoot)
      .map((path) => renames.get(path)?.[key] ?? path);
    const inventoryFolders = inventory
      .readSettings(undefined)
      .inventoryFolders.map((folder) => realPathOn(openSide, folder));
    const identify = (path: string): string => {
      const folderIndex = inventoryFolders.findIndex((folder) =>
        varsFoldersIn(folder).some((varsFolder) => isWithin(varsFolder, path)),
      );
      if (folderIndex >= 0)
        return `${folderIndex}:${relativePath(itemAt(inventoryFolders, folderIndex), path)}`;
      const renamed = renames.get(path);
      const newPath = renamed ? toThisRoot(renamed.new) : path;
      return isWithin(root, newPath) ? relativePath(root, newPath) : newPath;
    };
    /** Returns a function that reads these playbooks once. An empty list means all playbooks of the project. */
    const createPlayReader = (paths: readonly string[]): (() => Plays) =>
      once(() => {
        const project = openProjectOf(inventory, { root, within: borrower, playbooks: paths });
        return openPlays(project, inventory, side.resolved);
      });
    const plays = createPlayReader(namedOnSide);
    const isCompared = (folder: string): boolean =>
      namedOnSide.length === 0 ||
      inventoryFolders.includes(folder) ||
      plays().project.plays.some((play) => play.folder.path === folder);
    return {
      ...openSide,
      root,
      plays,
      project: () => plays().project,
      allPlays: namedOnSide.length === 0 ? plays : createPlayReader([]),
      isCompared,
      identify: oncePerKey(identify),
      renamedPlaybooks,
    };
  });
}

/** Whether a side has a file or folder. An empty path stands for a file that the side lacks. */
export function existsOn({ files }: OpenSide, path: string): boolean {
  return path !== '' && files.system.kindOf(path) !== undefined;
}

export function realPathOn({ files }: OpenSide, path: string): string {
  return files.system.realPath(path);
}

/** False if made-up hosts take the place of a source that was not read, such as a dynamic inventory. */
export function areHostsKnown({ inventory }: Pick<OpenSide, 'inventory'>): boolean {
  return inventory.unknownHosts === undefined;
}

/** The files that define the hosts and groups. */
export function listSourcePaths({ inventory }: OpenSide): readonly string[] {
  return inventory.sourceFiles.map(({ path }) => path);
}

/** The hosts and groups of a side, as Ansible gets them. */
export const readInventory = oncePerObject(({ side }: PlaySide) => readBack(side.resolved));

export function targetsLocalhost(play: Play): boolean {
  return /\blocalhost\b|127\.0\.0\.1/.test(patternOf(play));
}

/**
 * Finds the root folder of the project on each side. Two copies of a project in one folder, such as
 * `old/inventory/hosts` and `new/inventory/hosts`, each have their own root. Two inventories of one project, which have
 * no playbooks of their own, share it.
 */
function findRoots(system: System, sides: Both<OpenSide>): Both<string> {
  const folders = mapBoth(sides, ({ side, home }) => system.realPath(home ?? side.folder));
  const areInTwoWorkTrees = workTreeOf(system, folders.old) !== workTreeOf(system, folders.new);
  const roots = mapBoth(folders, (folder, key) => {
    const { files } = sides[key];
    // `project` is set if the command has found its project in a folder above the working directory.
    const { project } = files.system;
    // `findRoot` takes a repository without playbooks for an inventory of the project around the working directory.
    // With `mayBeCopy`, that repository stays the root.
    const mayBeCopy = areInTwoWorkTrees && project === undefined;
    return findRoot(overlay(system, { project }), folder, files.config(), mayBeCopy);
  });
  // The roots are right if they differ, and each holds its inventory. Otherwise the sides may be two copies below one
  // root, and the folders of the copies are the roots if both have playbooks.
  const areApart =
    roots.old !== roots.new && isWithin(roots.old, folders.old) && isWithin(roots.new, folders.new);
  const copies = areApart ? undefined : findCopies(system, sides);
  if (copies === undefined) return roots;
  const hasPlaybooks = (key: SideKey): boolean =>
    openProjectOf(sides[key].inventory, { root: copies[key], services: [] }).plays.length > 0;
  return hasPlaybooks('old') && hasPlaybooks('new') ? copies : roots;
}

/**
 * Finds the folders of two copies of a project, such as `/a/old` and `/a/new` for the inventories in `/a/old/hosts` and
 * `/a/new/hosts`. They are the innermost folders whose names differ, around the inventories or around two named
 * projects. Undefined if one holds the other.
 */
export function findCopies(system: System, sides: Both<OpenSide>): Both<string> | undefined {
  const projects = mapBoth(sides, ({ files }) => files.system.project);
  const areTwoProjects = projects.old !== projects.new;
  const parents = mapBoth(sides, ({ side }, key) =>
    pathAndParents(system.realPath((areTwoProjects ? projects[key] : undefined) ?? side.folder)),
  );
  // `parents` starts at the innermost folder and goes up.
  const depth = parents.new.findIndex(
    (folder, index) => basename(folder) !== basename(parents.old[index] ?? ''),
  );
  const [old, current] = [parents.old[depth], parents.new[depth]];
  if (old === undefined || current === undefined) return undefined;
  return isWithin(old, current) || isWithin(current, old) ? undefined : { old, new: current };
}

const rankHosts = oncePerObject(
  ({ inventory }: PlaySide) => new Map(inventory.listHosts().map((host, rank) => [host, rank])),
);

/** Sorts hosts into the order of the inventory, each once. Hosts that the inventory lacks come last. */
export function inHostOrder(side: PlaySide, hosts: readonly string[]): readonly string[] {
  const ranks = rankHosts(side);
  return [...new Set(hosts)].sort(
    (a, b) => (ranks.get(a) ?? ranks.size) - (ranks.get(b) ?? ranks.size),
  );
}

/** The name by which the review calls a file of this side. */
export function nameOn({ files }: OpenSide, path: string): string {
  return displayName(files.system, path);
}

/** The files from which each side is read. */
export function filesOfSides(sides: Both<OpenSide>): Both<OpenInventory['files']> {
  return mapBoth(sides, ({ files }) => files);
}

/** The YAML in a file of this side's project. Undefined if it cannot be read or parsed. */
export function parseOn({ project }: PlaySide, path: string): Node | undefined {
  return project().files.parseIf(path).root;
}
