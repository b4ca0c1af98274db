/**
 * Finds the changed files of roles that lie outside Ansible's search path. If a play names `nginx`, and the repository has both
 * `old/nginx/` and `new/nginx/` but no `roles_path`, the review cannot pick one. It lists an edit in either as not compared,
 * with the setting that would make Ansible find that role.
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
  const byRole = groupedBy(changed, (file) => classifyPath({ files: { system } }, file.new).role);
  return [...byRole]
    .flatMap(([role, ofRole]) => {
      const edited = ofRole.filter((file) => differs(files, file));
      if (edited.length === 0 || system.kindOf(role) === undefined) return [];
      const missing = listProjects().flatMap(listMissingRoles);
      // The role may be a missing one. If no play is known to use these files, a missing role beside it may use them too.
      const reason =
        explainUnfound(files.new, role, missing) ??
        (edited.some((file) => claimed.has(file.new))
          ? undefined
          : explainByNeighbour(files.new, role, missing));
      if (reason === undefined) return [];
      return edited.map((file): UncomparedFile => ({
        ...nameEdit(files, file),
        kind: 'content',
        role: displayName(system, role),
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
 * For the folder of a role that no play is known to use: the missing role that it may be, or that may use it.
 * Undefined if there is none.
 */
export function explainNamesake(project: Project, role: string): UnfoundRole | undefined {
  const missing = listMissingRoles(project);
  const { all } = project.files;
  const reason = explainUnfound(all, role, missing) ?? explainByNeighbour(all, role, missing);
  return (
    reason && (listRoleUses(project).some((use) => use.role.path === role) ? undefined : reason)
  );
}

/** The setting with which Ansible would find one of the `missing` roles in the folder `role`. */
function explainUnfound(
  files: Files,
  role: string,
  missing: readonly Gap[],
): UnfoundRole | undefined {
  const [reason] = missing.flatMap(({ name, span }) => {
    // A name such as `acme.web.nginx` can only mean a folder that ends in its last part.
    if (!role.endsWith(name.slice(name.lastIndexOf('.') + 1))) return [];
    // A play is taken to search a collection if its file mentions that anywhere.
    const searches = (collection: string): boolean => span.source.text.includes(collection);
    const needs = findNeededSetting(files.system, role, { name, config: files.config(), searches });
    return needs ? { kind: 'unfound-role' as const, role: name, needs } : [];
  });
  return reason;
}

/** A role that is not found may use the roles beside it, which no play then names. */
function explainByNeighbour(
  files: Files,
  role: string,
  missing: readonly Gap[],
): UnfoundRole | undefined {
  const names = new Set(missing.map(({ name }) => name.split(/[./]/).at(-1)));
  const [reason] = (files.system.listFolder(dirname(role)) ?? [])
    .filter((name) => names.has(name.split('.').at(-1)))
    .flatMap((name) => explainUnfound(files, join(dirname(role), name), missing) ?? []);
  return reason && { ...reason, isNeighbour: true };
}
