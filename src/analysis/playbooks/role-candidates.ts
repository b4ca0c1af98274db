/** The roles that a templated name may mean. They are looked for wherever `findRole` looks. */
import { isAbsolute, join } from 'node:path';
import { groupedBy } from '../../base/data/grouped-by.js';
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
import type { Task } from './tasks.js';
import { guessRole } from './tracked-roles.js';

/** The roles that fit the fixed text of a name, or those in the task's loop if it has all of them. */
export function listPossibleRoles(
  files: ProjectFiles,
  written: string,
  task: Task,
  search: RoleSearch,
): readonly Role[] {
  const isFixed = hasFixedText(toPattern(written));
  const names = isFixed
    ? [...listInFolders(files, written, search), ...listInCollections(files, written, search)]
    : listWritten(written, task);
  const roles = names
    .flatMap(
      (name) =>
        findRole(files, name, search) ??
        (isFixed ? undefined : guessRole(files, name, search)) ??
        [],
    )
    .filter(({ path }) => files.admits(path));
  if (!isFixed) return roles.length === names.length ? roles : [];
  // Several names may lead to one folder. The first is the plainest.
  return [...groupedBy(roles, ({ path }) => path).values()].map(([first]) => first);
}

/** The values of a name such as `{{ item.role }}` in the loop or the `vars` of the task. One that is not written stays a template. */
function listWritten(written: string, { node, vars }: Task): readonly string[] {
  const [variable = '', ...keys] = /^\{\{ *([\w.]+) *\}\}$/.exec(written)?.[1]?.split('.') ?? [];
  const loop = node.entries.find(({ key }) => /^(?:loop|with_items|with_list)$/.test(key));
  const values =
    variable === (textOf(nodeAt(node, 'loop_control', 'loop_var')) ?? 'item')
      ? itemsOf(loop?.value)
      : vars.flatMap((map) => nodeAt(map, variable) ?? []);
  return values.map((value) => textOf(nodeAt(value, ...keys)) ?? written);
}

function listInFolders(files: ProjectFiles, written: string, { folder }: RoleSearch): string[] {
  const { system } = files;
  const name = replaceTemplates(written, (code) =>
    code === 'playbook_dir' ? folder.path : wildcard,
  );
  const isRole = (path: string): boolean => hasRoleFiles(system, path);
  if (isAbsolute(name)) return expandPattern(files, '/', name.slice(1)).paths.filter(isRole);
  const namesIn = (parent: string, paths: readonly string[]): readonly string[] =>
    paths.map((path) => relativePath(parent, path));
  const homes = listRoleFolders(system, folder);
  // The result of a template may have a folder, as in `apps/web`.
  const deeper = [...name.matchAll(/\0/g)].map(
    ({ index }) => `${name.slice(0, index)}${wildcard}/${name.slice(index)}`,
  );
  return [
    ...homes.flatMap((home) => namesIn(home, expandPattern(files, home, name).paths)),
    ...[...homes, folder.path, folder.config.start].flatMap((parent) =>
      namesIn(
        parent,
        [name, ...deeper]
          .flatMap((pattern) => expandPattern(files, parent, pattern).paths)
          .filter(isRole),
      ),
    ),
  ];
}

/** `{{ kind }}_server` hardly means a role of someone else's collection by its full name. */
function listInCollections(files: ProjectFiles, written: string, { folder }: RoleSearch): string[] {
  const pattern = toPattern(written);
  const hasDot = pattern.some((part) => part.includes('.'));
  return listCollections(files.system, folder).flatMap(({ name, path }) => {
    const mayBeFull = hasDot || files.isOwn(path);
    return (files.admits(path) ? files.listNames(join(path, 'roles')) : [])
      .flatMap((role) => (mayBeFull ? [role, `${name}.${role}`] : role))
      .filter((own) => fitsPattern(pattern, own));
  });
}
