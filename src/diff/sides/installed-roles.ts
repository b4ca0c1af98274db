/**
 * Roles and collections are often installed into the project, as by `ansible-galaxy`, where Git ignores them. No
 * revision has them, but its plays need them. This lets a revision read them from the disk.
 */
import { basename, dirname, sep } from 'node:path';
import { memo } from '../../base/data/memo.js';
import type { RevisionTree } from '../../base/git/revision-tree.js';
import type { IgnoreTest } from '../../base/git/unignored-tree.js';
import { overlay, type System } from '../../base/platform/system.js';
import { looksLikeRole } from '../../ansible/files/role-folder.js';
import { readThrough, joinNames } from './mixed-files.js';

/**
 * Returns the tree with the installed roles and collections. A role that the revision has itself gets no file from the
 * disk.
 */
export function addInstalledRoles(
  tree: RevisionTree,
  disk: System,
  isIgnored: IgnoreTest,
): RevisionTree {
  const { system } = tree;
  const answers = new Map<string, boolean>();
  // A path is installed if Git ignores it, and it is or lies in a role or collection that the revision lacks.
  const isInstalled = (path: string): boolean =>
    isIgnored(path) &&
    memo(
      answers,
      path,
      () =>
        isInstalled(dirname(path)) ||
        (isRoleOrCollection(disk, path) && system.kindOf(path) === undefined),
    );
  const listInstalled = (folder: string): readonly string[] =>
    disk.listFolder(folder)?.filter((name) => isInstalled(folder + sep + name)) ?? [];
  const pick = (path: string): System => (isInstalled(path) ? disk : system);
  const withInstalled = overlay(system, {
    ...readThrough(pick),
    realPath: (path) => pick(path).realPath(path),
    kindOf: (path) =>
      pick(path).kindOf(path) ?? (listInstalled(path).length > 0 ? 'folder' : undefined),
    listFolder: (folder) => joinNames(system.listFolder(folder), listInstalled(folder)),
  });
  return { ...tree, system: withInstalled, isInstalled };
}

function isRoleOrCollection(disk: System, path: string): boolean {
  if (disk.kindOf(path) !== 'folder') return false;
  if (basename(dirname(dirname(path))) === 'ansible_collections') return true;
  if (basename(dirname(path)) === 'roles') return true;
  return looksLikeRole(disk, path);
}
