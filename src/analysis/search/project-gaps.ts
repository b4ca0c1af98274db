/**
 * Lists the *gaps* (things that could not be read) that matter to a search of the whole project for any variable. A
 * missing role is one, since it may set or read every name.
 */
import { oncePerObject } from '../../base/data/memo.js';
import type { Project } from '../playbooks/model.js';
import type { Gap } from '../playbooks/project-files.js';
import { contentsOf } from '../playbooks/scopes.js';
import { classifyPath, findVarsParent } from '../../ansible/files/path-kind.js';

/**
 * The kinds of gaps that hide a file. A cycle or a templated name only leaves open which files run, and the search
 * covers all of them anyway.
 */
const hidingKinds: ReadonlySet<Gap['kind']> = new Set([
  'missing-role',
  'missing-playbook',
  'missing-file',
  'outside',
] as const);

/** The playbooks, roles and task files that are named, but are not among the files of the project. */
export const listMissing = oncePerObject((project: Project): readonly Gap[] =>
  [
    ...new Set([
      ...project.gaps,
      ...project.plays.flatMap((play) => contentsOf(project, play).gaps),
    ]),
  ].filter(
    ({ kind, name }) =>
      // This program's own roles use no variable that users name.
      (hidingKinds.has(kind) && !name.startsWith('inventory_script.core.')) ||
      // A limit counts only if it was met while the playbooks were searched or read, and not while following roles.
      (kind === 'limit' && project.gaps.some((gap) => gap.name === name)),
  ),
);

/** Whether it matters that a file cannot be read. Keys, archives and the like hold no variables. */
export function mayHoldVariables(project: Project, path: string): boolean {
  if (path.endsWith('.j2') || findVarsParent(project, path) !== undefined) return true;
  const { kind, role } = classifyPath(project, path);
  return /\.ya?ml$/.test(path) && (kind !== 'files' || role === undefined);
}
