/**
 * Lists the roles that `include_role` may mean if the name is a template. `name: "web_{{ flavor }}"` may mean each role
 * that starts with `web_`, in the places where `findRole` looks. `name: "{{ item }}"` may mean each role in the task's
 * loop.
 */
import { isAbsolute, join } from 'node:path';
import { relativePath } from '../../base/source/relative-path.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import { listCollections } from './collections.js';
import { itemsOf, textOf } from './fields.js';
import { expandPattern } from './locate-files.js';
import { findRole, hasRoleFiles, listRoleFolders, type RoleSearch } from './locations.js';
import type { Role } from './model.js';
import {
  fitsPattern,
  hasFixedText,
  replaceTemplates,
  toPattern,
  wildcard,
} from '../jinja/name-pattern.js';
import type { ProjectFiles } from './project-files.js';
import { findItemName, type Task } from './tasks.js';
import { guessRole } from './tracked-roles.js';
import { firstOfEach } from '../../base/data/distinct.js';

/** For a name without fixed text, the result is empty unless every role in the task's loop or `vars` is found. */
export function listPossibleRoles(
  files: ProjectFiles,
  written: string,
  task: Task,
  search: RoleSearch,
): readonly Role[] {
  const isReadable = ({ path }: Role): boolean => files.admits(path);
  if (hasFixedText(toPattern(written))) {
    const names = [
      ...listInFolders(files, written, search),
      ...listInCollections(files, written, search),
    ];
    const roles = names.flatMap((name) => findRole(files, name, search) ?? []).filter(isReadable);
    // Several names may lead to one folder. The first is the plainest.
    return firstOfEach(roles, ({ path }) => path);
  }
  const names = listNamesInTask(written, task);
  const roles = names
    .flatMap((name) => findRole(files, name, search) ?? guessRole(files, name, search) ?? [])
    .filter(isReadable);
  // One name without a role leaves open what the task includes, so a partial list is not given.
  return roles.length === names.length ? roles : [];
}

/**
 * The values of a name such as `{{ item.role }}` in the loop or the `vars` of the task, one for each item. An item that
 * gives no text stays unresolved: `loop: [{role: web}, {}]` gives `web` and `{{ item.role }}`. No role has the second
 * name, so the caller sees that its list of roles is incomplete.
 */
function listNamesInTask(written: string, { node, vars }: Task): readonly string[] {
  const [variable = '', ...keys] = /^\{\{ *([\w.]+) *\}\}$/.exec(written)?.[1]?.split('.') ?? [];
  const loop = node.entries.find(({ key }) => /^(?:loop|with_items|with_list)$/.test(key));
  const values =
    variable === findItemName(node)
      ? itemsOf(loop?.value)
      : vars.flatMap((map) => nodeAt(map, variable) ?? []);
  return values.map((value) => textOf(nodeAt(value, ...keys)) ?? written);
}

/**
 * The names that fit outside collections. Any entry of a folder of roles counts. One that lies deeper, or beside the
 * playbook, or in the folder where Ansible starts, must have the files of a role.
 */
function listInFolders(files: ProjectFiles, written: string, { folder }: RoleSearch): string[] {
  const { system } = files;
  const name = replaceTemplates(written, (code) =>
    code === 'playbook_dir' ? folder.path : wildcard,
  );
  const isRole = (path: string): boolean => hasRoleFiles(system, path);
  if (isAbsolute(name)) return expandPattern(files, '/', name.slice(1)).paths.filter(isRole);
  const homes = listRoleFolders(system, folder);
  // A `wildcard` (the character `\0`) stands for a template, and fits no slash. But the result of a template may have a
  // folder, as in `apps/web`. So, with `*` for a wildcard, `*_*` is also tried as `*/*_*` and as `*_*/*`.
  const withSubfolder = [...name.matchAll(/\0/g)].map(
    ({ index }) => `${name.slice(0, index)}${wildcard}/${wildcard}${name.slice(index + 1)}`,
  );
  return [
    ...homes.flatMap((home) =>
      expandPattern(files, home, name).paths.map((path) => relativePath(home, path)),
    ),
    ...[...homes, folder.path, folder.config.start].flatMap((parent) =>
      [name, ...withSubfolder]
        .flatMap((pattern) => expandPattern(files, parent, pattern).paths)
        .filter(isRole)
        .map((path) => relativePath(parent, path)),
    ),
  ];
}

/**
 * The names of the roles in collections that fit. The full name, such as `acme.web.proxy`, is tried only if the
 * template has a dot or the collection is the project's own.
 */
function listInCollections(files: ProjectFiles, written: string, { folder }: RoleSearch): string[] {
  const pattern = toPattern(written);
  const hasDot = pattern.some((part) => part.includes('.'));
  return listCollections(files.system, folder).flatMap(({ name, path }) => {
    const mayBeFull = hasDot || files.isOwn(path);
    return (files.admits(path) ? files.listNames(join(path, 'roles')) : [])
      .flatMap((role) => (mayBeFull ? [role, `${name}.${role}`] : role))
      .filter((candidate) => fitsPattern(pattern, candidate));
  });
}
