/**
 * Finds the changed files of roles that lie outside Ansible's search path. If a play names `nginx`, and the repository
 * has both `old/nginx/` and `new/nginx/` but no `roles_path`, the review cannot tell which folder is meant. It lists an
 * edit in either folder as not compared, with the setting that would make Ansible find the role there.
 */
import { dirname, join } from 'node:path';
import { listMissing } from '../../analysis/search/project-gaps.js';
import { listRoleUses } from '../../analysis/search/role-uses.js';
import type { Files } from '../../ansible/files/files.js';
import { findNeededSetting } from '../../analysis/playbooks/needed-setting.js';
import type { Project } from '../../analysis/playbooks/model.js';
import type { Gap } from '../../analysis/playbooks/project-files.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { displayName } from '../../base/source/display-name.js';
import type { Both } from '../model/both.js';
import type { UncomparedFile } from '../model/model.js';
import { differs, type ChangedFile } from '../plays/changed-files.js';
import { classifyPath } from '../../ansible/files/path-kind.js';
import type { UnfoundRole } from '../model/reasons.js';
import { nameEdit } from './name-edit.js';
import { byText } from '../model/lists.js';

interface UnfoundSearch {
  readonly files: Both<Files>;
  /** Called only if a file of a role has changed. */
  readonly listProjects: () => readonly Project[];
  /** The hosts that such a role may reach. */
  readonly hosts: readonly string[];
  /** The paths of the files that a play is known to use. */
  readonly claimed: ReadonlySet<string>;
}

/** Each file has the setting that would find its role as its `reason`. */
export function listUnfoundFiles(
  changed: readonly ChangedFile[],
  { files, listProjects, hosts, claimed }: UnfoundSearch,
): readonly UncomparedFile[] {
  const { system } = files.new;
  const byRoleFolder = groupedBy(
    changed,
    (file) => classifyPath({ files: { system } }, file.new).role,
  );
  return [...byRoleFolder]
    .flatMap(([folder, ofRole]) => {
      const edited = ofRole.filter((file) => differs(files, file));
      if (edited.length === 0 || system.kindOf(folder) === undefined) return [];
      const missing = listProjects().flatMap(listMissingRoles);
      // The first possible reason is that the folder holds a missing role. The second is that a missing role lies
      // beside the folder and depends on it. The second counts only if no play is known to use the edited files.
      const reason =
        explainUnfound(files.new, folder, missing) ??
        (edited.some((file) => claimed.has(file.new))
          ? undefined
          : explainByNeighbour(files.new, folder, missing));
      if (reason === undefined) return [];
      return edited.map((file): UncomparedFile => ({
        ...nameEdit(files, file),
        kind: 'content',
        role: displayName(system, folder),
        hosts,
        isUncertain: true,
        reason,
      }));
    })
    .sort(byText(({ file }) => file));
}

/** The roles that the plays of a project name, and that are not found. */
export function listMissingRoles(project: Project): readonly Gap[] {
  return listMissing(project).filter(({ kind }) => kind === 'missing-role');
}

/**
 * Explains the folder of a role that no play is known to use. The result names the missing role that the folder may
 * hold, or that may use it. Undefined if there is no such role, or if a play does use the folder.
 */
export function explainNamesake(project: Project, folder: string): UnfoundRole | undefined {
  const missing = listMissingRoles(project);
  const { all: files } = project.files;
  const reason =
    explainUnfound(files, folder, missing) ?? explainByNeighbour(files, folder, missing);
  // The uses of roles are listed only if there is a reason to give.
  return reason && listRoleUses(project).some((use) => use.role.path === folder)
    ? undefined
    : reason;
}

/** The setting with which Ansible would find one of the `missing` roles in this folder. */
function explainUnfound(
  files: Files,
  folder: string,
  missing: readonly Gap[],
): UnfoundRole | undefined {
  return missing.flatMap(({ name, span }) => {
    // A name such as `acme.web.nginx` can only mean a folder that ends in its last part.
    if (!folder.endsWith(name.slice(name.lastIndexOf('.') + 1))) return [];
    // A play is taken to search a collection if its file mentions that anywhere.
    const searches = (collection: string): boolean => span.source.text.includes(collection);
    const needs = findNeededSetting(files.system, folder, {
      name,
      config: files.config(),
      searches,
    });
    return needs ? { kind: 'unfound-role' as const, role: name, needs } : [];
  })[0];
}

/**
 * Like `explainUnfound`, for the folders beside this one. If a play names the missing role `web`, then `vendor/web/`
 * may depend on `vendor/common/`, which no play names.
 */
function explainByNeighbour(
  files: Files,
  folder: string,
  missing: readonly Gap[],
): UnfoundRole | undefined {
  // The last part of each name, such as `nginx` for `acme.web.nginx` or `vendor/nginx`.
  const shortNames = new Set(missing.map(({ name }) => name.split(/[./]/).at(-1)));
  const [reason] = (files.system.listFolder(dirname(folder)) ?? [])
    .filter((name) => shortNames.has(name.split('.').at(-1)))
    .flatMap((name) => explainUnfound(files, join(dirname(folder), name), missing) ?? []);
  return reason && { ...reason, isNeighbour: true };
}
