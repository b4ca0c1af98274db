/** Tells the playbooks, roles and collections among the paths of a command line from the inventories. */
import { join, basename, resolve } from 'node:path';
import { findFormat, readLeniently } from './source-format.js';
import { findKindOfSource } from '../files/file-kind.js';
import { isCollection, listRolesIn } from '../files/role-folder.js';
import type { System } from '../../base/platform/system.js';
import { searchBelow } from './find-project.js';
import { relativePath } from '../../base/source/relative-path.js';
import { classifyPath } from '../files/path-kind.js';

/** A playbook, a role or a file of one, a folder of roles, or a collection. */
export interface ProjectPart {
  /** The real path. */
  readonly path: string;
  readonly isPlaybook: boolean;
  /** The folders of the roles that it holds or belongs to. */
  readonly roles: readonly string[];
}

/** Undefined for anything else. A folder with an inventory in it stands for that inventory. */
export function findProjectPart(system: System, word: string): ProjectPart | undefined {
  const path = system.realPath(resolve(system.cwd, word));
  const kind = system.kindOf(path);
  if (kind !== 'file' && kind !== 'folder') return undefined;
  const role = findRoleAround(system, path);
  if (role !== undefined && !isInventoryIn(system, role, path))
    return { path, isPlaybook: false, roles: [role] };
  if (kind === 'file')
    return findKindOfSource(readLeniently(system, path)) === 'playbook'
      ? { path, isPlaybook: true, roles: [] }
      : undefined;
  const roles = listRolesIn(system, path);
  const isPart = (roles.length > 0 || isCollection(system, path)) && !hasInventory(system, path);
  return isPart ? { path, isPlaybook: false, roles } : undefined;
}

/** The role in whose `tasks/`, `templates/` or the like the path lies. It may be one of these folders. */
function findRoleAround(system: System, path: string): string | undefined {
  const place = { files: { system } };
  const { kind, role } = classifyPath(place, join(path, 'main.yml'));
  return kind === 'files' || kind === 'plugins' ? undefined : role;
}

/** A project can look like a role, and keep its inventory in `vars/`. */
function isInventoryIn(system: System, role: string, path: string): boolean {
  const isOfRole = /^(?:tasks|handlers|templates)\b|^\w+(?:\/main\b|$)/.test(
    relativePath(role, path),
  );
  return !isOfRole && findFormat(system, [path]) !== 'unknown';
}

/** The inventories in the tests of a role do not count. */
function hasInventory(system: System, folder: string): boolean {
  if (basename(folder) === 'roles') return false;
  const inside = ['inventory', 'hosts', 'hosts.ini'].map((name) => resolve(folder, name));
  return (
    searchBelow(system, folder).environments.length > 0 || findFormat(system, inside) !== 'unknown'
  );
}
