/**
 * Explains why no play reaches an edit in a repository that is itself a role. Its playbook names a role that is not
 * found, and that role may be the repository under another name.
 */
import type { Files } from '../../ansible/files/files.js';
import { classifyPath } from '../../ansible/files/path-kind.js';
import { findEnclosingRole } from '../../analysis/playbooks/enclosing-role.js';
import type { Project } from '../../analysis/playbooks/model.js';
import { linkAsRole } from '../../analysis/playbooks/needed-setting.js';
import type { FileReason } from '../model/reasons.js';
import { listMissingRoles } from './unfound-roles.js';
import { unite } from '../model/lists.js';

/**
 * Returns the explanation for the file at `path`. Undefined unless the role of that file holds a playbook, and the
 * project of that playbook lacks a role.
 */
export function explainUnnamedRole(
  files: Files,
  path: string,
  listProjects: () => readonly Project[],
): FileReason | undefined {
  const { role } = classifyPath({ files }, path);
  if (role === undefined) return undefined;
  return listProjects().flatMap((project) => explainInProject(project, role) ?? [])[0];
}

function explainInProject(project: Project, role: string): FileReason | undefined {
  const { files, plays } = project;
  const play = plays.find(({ folder }) => findEnclosingRole(files, folder) === role);
  if (play === undefined) return undefined;
  const names = unite(listMissingRoles(project), ({ name }) => name);
  const [first, second] = names;
  if (first === undefined) return undefined;
  const name = second === undefined ? first : 'NAME';
  const needs = linkAsRole(files.system, role, name, play.folder.config);
  return { kind: 'unnamed-role', roles: names, needs };
}
