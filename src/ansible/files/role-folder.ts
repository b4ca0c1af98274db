/** Recognizes the folders of roles and collections by their contents, without a play that names them. */
import { basename, dirname, join } from 'node:path';
import type { System } from '../../base/platform/system.js';
import { hasMainFiles } from './path-kind.js';

/** In a folder named `roles`, any file of tasks is enough. */
export function looksLikeRole(system: System, folder: string): boolean {
  const hasTasks = (): boolean => (system.listFolder(join(folder, 'tasks')) ?? []).length > 0;
  return (basename(dirname(folder)) === 'roles' && hasTasks()) || hasMainFiles(system, folder);
}

/** The folder itself if it is a role, or else the roles of a collection or of a folder named `roles`. */
export function listRolesIn(system: System, folder: string): readonly string[] {
  if (looksLikeRole(system, folder)) return [folder];
  const parent = isCollection(system, folder) ? join(folder, 'roles') : folder;
  const names = basename(parent) === 'roles' ? (system.listFolder(parent) ?? []) : [];
  return names.map((name) => join(parent, name)).filter((path) => looksLikeRole(system, path));
}

export function isCollection(system: System, folder: string): boolean {
  return system.kindOf(join(folder, 'galaxy.yml')) === 'file';
}
