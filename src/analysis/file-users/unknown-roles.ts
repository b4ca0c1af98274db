/**
 * Says which plays may use a role without naming it. Such a play has a *gap*, a role or file that could not be read:
 *
 *     - include_role: {name: "app_{{ kind }}"}    # may use `roles/app_shop`, but not `roles/db`
 *     - include_tasks: secret.yml                 # an encrypted file, which may use any role
 */
import { basename, dirname, join } from 'node:path';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import { fitsPattern, toPattern, wildcard } from '../jinja/name-pattern.js';
import { listCollections } from '../playbooks/collections.js';
import { hasRoleFiles, listRoleFolders } from '../playbooks/locations.js';
import type { Play, PlaybookFolder, Project } from '../playbooks/model.js';
import type { Gap } from '../playbooks/project-files.js';
import { contentsOf } from '../playbooks/scopes.js';

/** A play with such a gap, as it is listed for one of the folders from `listRoleParents`. */
export interface SearchingPlay {
  readonly play: Play;
  readonly hasOnlyRoles: boolean;
}

/** The plays that may use the role in the folder `role`. `playsByRolesFolder` has those that search each folder. */
export function listPossibleUsers(
  project: Project,
  playsByRolesFolder: ReadonlyMap<string, readonly SearchingPlay[]>,
  role: string,
): readonly Play[] {
  const isRole = hasRoleFiles(project.files.system, role);
  const plays = pathAndParents(dirname(role)).flatMap((parent) =>
    (playsByRolesFolder.get(parent) ?? []).flatMap(({ play, hasOnlyRoles }) => {
      // In a folder of roles, any subfolder may be meant, and a deeper one if it has the files of a role. In any other
      // folder, only a direct subfolder with such files may be.
      const isDirectlyInside = parent === dirname(role);
      const mayBeMeant = isDirectlyInside ? hasOnlyRoles || isRole : hasOnlyRoles && isRole;
      return mayBeMeant ? play : [];
    }),
  );
  return plays.filter((play) => mayUseRole(project, play, basename(role)));
}

/**
 * The folders in which Ansible looks for roles. `hasOnlyRoles` is false for those that hold other things too, such as
 * that of the playbook.
 */
export function listRoleParents(
  { files: { system } }: Project,
  folder: PlaybookFolder,
): readonly (readonly [path: string, hasOnlyRoles: boolean])[] {
  const ofCollections = listCollections(system, folder).map(({ path }) => join(path, 'roles'));
  return [
    ...[...listRoleFolders(system, folder), ...ofCollections].map((path) => [path, true] as const),
    ...[folder.path, folder.config.start].map((path) => [path, false] as const),
  ];
}

/** Whether a play may use a role of this name, behind something that could not be read. */
function mayUseRole(project: Project, play: Play, role: string): boolean {
  return contentsOf(project, play)
    .gaps.filter(hidesRoles)
    .some(({ kind, name }) => {
      // Any role may lie behind an encrypted file or a limit, while a templated name has to fit.
      if (kind !== 'templated') return true;
      // Each template in the name becomes a wildcard, and only the part after the last slash is compared. A dot in that
      // part may end the name of a collection, or belong to the name of the role, so both readings are tried.
      const lastPart = toPattern(name).join(wildcard).replace(/^.*\//s, '');
      return [lastPart, lastPart.replace(/^.*\./s, '')].some((pattern) =>
        fitsPattern(pattern.split(wildcard), role),
      );
    });
}

/** Whether something that could not be read may lead to further roles. */
export function hidesRoles({ kind, isRole }: Gap): boolean {
  return kind === 'limit' || kind === 'encrypted' || (kind === 'templated' && isRole === true);
}
