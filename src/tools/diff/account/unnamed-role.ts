/** Explains an edit in a repository that is itself a role, if its playbook names a missing role that was not guessed to be this one. */
import { listMissing } from '../../../ansible/analysis/project-gaps.js';
import type { Files } from '../../../ansible/files/files.js';
import { classifyPath } from '../../../ansible/files/path-kind.js';
import { findEnclosingRole } from '../../../ansible/playbooks/enclosing-role.js';
import type { Project } from '../../../ansible/playbooks/model.js';
import { adviseOnSettings, linkAsRole } from '../../../ansible/playbooks/needed-setting.js';
import { someNames } from '../../../base/text/some-names.js';

/** Undefined unless the file at `path` is a part of the role that holds a playbook of a project. */
export function explainUnnamedRole(
  files: Files,
  path: string,
  listProjects: () => readonly Project[],
): string | undefined {
  const { role } = classifyPath({ files }, path);
  if (role === undefined) return undefined;
  return listProjects().flatMap((project) => explainInProject(project, role) ?? [])[0];
}

function explainInProject(project: Project, role: string): string | undefined {
  const { files, plays } = project;
  const play = plays.find(({ folder }) => findEnclosingRole(files, folder) === role);
  if (play === undefined) return undefined;
  const missing = listMissing(project).filter(({ kind }) => kind === 'missing-role');
  const names = [...new Set(missing.map(({ name }) => name))];
  const [first, other] = names;
  if (first === undefined) return undefined;
  const name = other === undefined ? first : 'NAME';
  const advice = adviseOnSettings([linkAsRole(files.system, role, name, play.folder.config)]);
  return other === undefined
    ? `the role \`${first}\` is not found; if it is the role that has this file, ${advice}`
    : `the roles ${someNames(names)} are not found; if one is the role that has this file, ${advice}`;
}
