/** Recognizes the folders of roles and collections by their contents, without a play that names them. */
import { basename, dirname, join } from 'node:path';
import type { System } from '../../base/platform/system.js';

/** A folder of playbooks may have `tasks/` and `vars/` too, but has no `main.yml` in them. */
export function looksLikeRole(system: System, folder: string): boolean {
  const namesIn = (part: string): readonly string[] => system.listFolder(join(folder, part)) ?? [];
  return (
    (basename(dirname(folder)) === 'roles' && namesIn('tasks').length > 0) ||
    ['tasks', 'defaults', 'meta'].some((part) => namesIn(part).some((name) => /^main\b/.test(name)))
  );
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
