/**
 * Lists all roles and files of a project, for questions about the whole of it, such as "does anything read this
 * variable?". Unlike the readers of single plays, this walks the entire tree, and includes roles that no play uses.
 */
import { basename, join } from 'node:path';
import { memo, oncePerObject } from '../../base/data/memo.js';
import { isReport } from '../../base/text/report-mark.js';
import type { Entry } from '../../formats/yaml/node.js';
import { varsKinds } from '../../inventory/vars-files/vars-folder.js';
import { entriesIn } from './fields.js';
import { listRoleFolders } from './locations.js';
import { type Project, type Role, listLoadedParents } from './model.js';
import { walkProject } from './project-walk.js';
import { findRoleFiles, listPart } from './roles.js';
import { contentsOf } from './scopes.js';
import type { ProjectFiles } from './project-files.js';
import { readStart } from './collections.js';
import { hasBinaryName } from '../../base/source/binary-name.js';

interface ProjectRoles {
  /** The roles that a play uses, and the others in the project's folders of roles. */
  readonly installed: readonly Role[];
  /** The names of the roles that a play names but that cannot be read, and of empty folders. */
  readonly missing: readonly string[];
}

export const listRoles = oncePerObject((project: Project): ProjectRoles => {
  const { files, plays } = project;
  const installed = new Map<string, Role>();
  const missing = new Set<string>();
  const add = (role: Role): Role => memo(installed, files.realPath(role.path), () => role);
  for (const play of plays) {
    const { scopes, gaps } = contentsOf(project, play);
    for (const { use } of scopes) if (use !== undefined) add(use.role);
    for (const { kind, name, isRole } of gaps)
      if (isRole === true && kind !== 'templated') missing.add(name);
  }
  const parents = new Set(plays.flatMap(({ folder }) => listRoleFolders(files.system, folder)));
  for (const parent of [...parents].filter(files.admits))
    for (const name of files.listNames(parent)) {
      const path = join(parent, name);
      if (!files.isFolder(path) || !files.admits(path)) continue;
      if (files.listNames(path).length === 0) missing.add(name);
      else add({ name, path });
    }
  return { installed: [...installed.values()], missing: [...missing] };
});

/** The variables in `defaults/main` of a role. */
export function readDefaults({ files }: Project, role: Role): readonly Entry[] {
  return findRoleFiles(files, role, 'defaults').flatMap((path) =>
    entriesIn(files.parseIf(path).root),
  );
}

/** The YAML files in `defaults/` and `vars/` of all roles, whether or not a play loads them. */
export function listRoleVarsFiles(project: Project): readonly string[] {
  return listRoles(project)
    .installed.flatMap((role) => listPart(project.files, role, 'defaults', 'vars'))
    .filter((path) => /\.ya?ml$|[/\\]main$/.test(path));
}

/**
 * Whether a file is a page written by the command `report`. It names every file and variable, so all of them would seem
 * to be in use.
 */
function isOwnReport({ files }: Project, path: string): boolean {
  return (
    path.endsWith('.html') && files.admits(path) && isReport(readStart(files.system, path, 600))
  );
}

/** The files of the project, with its variables folders, and those of the installed roles that it uses. */
export const listProjectFiles = oncePerObject((project: Project): readonly string[] => {
  const { files, root } = project;
  const roots = [root, ...listLoadedParents(project)].filter(files.admits).map(files.realPath);
  const walks = [...new Set(roots)].map((folder) => walkProject(files.all, folder));
  const walked = walks.flatMap((walk) => walk.files);
  const inVarsFolders = listVarsFolders(
    files,
    walks.flatMap(({ varsParents }) => varsParents),
  ).flatMap(files.listFiles);
  const inRoles = listRoles(project).installed.flatMap(({ path }) => files.listFiles(path));
  return [...new Set([...walked, ...inVarsFolders, ...inRoles])].filter(
    (path) => !hasBinaryName(path) && !isOwnReport(project, path),
  );
});

/** The paths of `group_vars` and `host_vars` in these folders, as far as they may be read. They need not exist. */
export function listVarsFolders(
  files: ProjectFiles,
  parents: readonly string[],
): readonly string[] {
  return parents
    .flatMap((parent) => varsKinds.map((kind) => join(parent, kind)))
    .filter(files.admits);
}

/** The files in the `group_vars` and `host_vars` beside the inventory and the playbooks. */
export function listLoadedVarsFiles(project: Project): readonly string[] {
  return listLoadedParents(project).flatMap((parent) =>
    varsKinds.flatMap((kind) => project.files.listFiles(join(parent, kind))),
  );
}

/** Whether a file has a name that Ansible loads from a folder of variables, such as `main`, `db.yml` or `db.json`. */
export function hasVariablesName(path: string): boolean {
  return /^[^.]+$|\.(?:ya?ml|json)$/.test(basename(path));
}
