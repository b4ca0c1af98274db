/** One side of `diff`, with the project around its inventory. */
import { dirname, resolve, join, basename } from 'node:path';
import type { OpenInventory } from '../../../ansible/layers/open-inventory.js';
import { findRoot } from '../../../ansible/playbooks/find-playbooks.js';
import { openPlays, openProjectOf, type Plays } from '../../../ansible/plays/open-plays.js';
import { once } from '../../../base/data/memo.js';
import type { RevisionTree } from '../../../base/git/revision-tree.js';
import type { System } from '../../../base/platform/system.js';
import { pathAndParents } from '../../../base/source/path-and-parents.js';
import { isWithin, relativePath } from '../../../base/source/relative-path.js';
import { mapBoth, type Both } from '../both.js';
import type { Side, SideKey } from '../model.js';

export interface OpenSide {
  readonly side: Side;
  readonly inventory: OpenInventory;
  readonly tree: RevisionTree | undefined;
  /** Whether a path is in a role or collection that Git ignores. */
  readonly isInstalled: (path: string) => boolean;
}

export interface PlaySide extends OpenSide {
  readonly root: string;
  /** Reads the playbooks on its first call. */
  readonly plays: () => Plays;
  /** The same for a file and its counterpart on the other side. */
  readonly identify: (path: string) => string;
}

/** `system` is this machine. Call it again after a revision has fetched more files. */
export function openPlaySides(
  system: System,
  sides: Both<OpenSide>,
  playbooks: readonly string[],
): Both<PlaySide> {
  const roots = findRoots(system, sides);
  const named = playbooks
    .map((path) => resolve(system.cwd, path))
    .map((path) => join(system.realPath(dirname(path)), basename(path)));
  return mapBoth(sides, (open, key) => {
    const { inventory, side } = open;
    const root = roots[key];
    const otherRoot = roots[key === 'old' ? 'new' : 'old'];
    const own = named.map((path) =>
      !isWithin(root, path) && isWithin(otherRoot, path)
        ? join(root, relativePath(otherRoot, path))
        : path,
    );
    const folders = inventory
      .readSettings(undefined)
      .inventoryFolders.map((folder) => inventory.files.system.realPath(folder));
    const identify = (path: string): string => {
      const index = folders.findIndex(
        (folder) =>
          isWithin(join(folder, 'group_vars'), path) || isWithin(join(folder, 'host_vars'), path),
      );
      if (index >= 0) return `${index}:${relativePath(folders[index] ?? '', path)}`;
      return isWithin(root, path) ? relativePath(root, path) : path;
    };
    const plays = once(() =>
      openPlays(openProjectOf(inventory, { root, playbooks: own }), inventory, side.resolved),
    );
    return { ...open, root, plays, identify };
  });
}

/**
 * Two copies of a project in one folder, such as `old/inventory/hosts` and `new/inventory/hosts`, each
 * have their own root. Two inventories of one project, which have no playbooks of their own, share it.
 */
function findRoots(system: System, sides: Both<OpenSide>): Both<string> {
  const folders = mapBoth(sides, ({ side }) => system.realPath(side.folder));
  const roots = mapBoth(folders, (folder, key) =>
    findRoot(system, folder, sides[key].inventory.files.config()),
  );
  const areApart =
    roots.old !== roots.new && isWithin(roots.old, folders.old) && isWithin(roots.new, folders.new);
  if (folders.old === folders.new || areApart) return roots;
  const parents = mapBoth(folders, pathAndParents);
  const depth = parents.new.findIndex(
    (folder, index) => basename(folder) !== basename(parents.old[index] ?? ''),
  );
  const copies = mapBoth(parents, (list, key) => list[depth] ?? roots[key]);
  const hasPlaybooks = (key: SideKey): boolean =>
    openProjectOf(sides[key].inventory, { root: copies[key], services: [] }).plays.length > 0;
  const areNested = isWithin(copies.old, copies.new) || isWithin(copies.new, copies.old);
  return !areNested && hasPlaybooks('old') && hasPlaybooks('new') ? copies : roots;
}
