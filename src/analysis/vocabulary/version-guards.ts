/**
 * Says whether a module, argument or filter that the installed ansible-core lacks is meant for another version, and so
 * is no mistake:
 *
 *     - include_tasks: modern.yml
 *       when: ansible_version.full is version('2.16', '>=')
 *
 * The condition is not evaluated. Any `when` that mentions `ansible_version` counts as a *guard*.
 */
import { dirname } from 'node:path';
import { memo, oncePerObject } from '../../base/data/memo.js';
import type { Span } from '../../base/source/source.js';
import type { Node } from '../../formats/yaml/node.js';
import { listParts } from '../../formats/yaml/walk.js';
import { classifyPath } from '../../ansible/files/path-kind.js';
import { listProjectFiles } from '../playbooks/all-files.js';
import { mapsOf, stringsAt } from '../playbooks/fields.js';
import { listPlayFolders, realFileOf, type Project, type RoleUse } from '../playbooks/model.js';
import { findRoleFiles } from '../playbooks/roles.js';
import { includesSomething, isTaskFile, locateTasks } from '../playbooks/scopes.js';
import { importsTasks, includesTasks, readTasks, listSections } from '../playbooks/tasks.js';
import type { WrongWord } from './model.js';
import { indexScopes } from '../playbooks/scope-files.js';

/** A task or an entry of `roles` that leads to a file. */
interface Entrance {
  readonly node: Node;
  /** True if Ansible loads the file before it decides any condition. */
  readonly isStatic: boolean;
}

/**
 * Whether a wrong word is guarded by a condition on the version. `place` lies in the task that has the word, or that
 * renders the template which has it.
 */
export function isForOtherVersion(project: Project, wrong: WrongWord, place: Span): boolean {
  // A word that no version has, and that is close to an existing one, is a mistake under any guard.
  const isTypo = wrong.history === undefined && wrong.intended !== undefined;
  if (isTypo || !mentionsVersion(project)) return false;
  // Ansible resolves a module when it loads the task, so only the guard of an include spares it.
  return isGuarded(project, place, wrong.kind === 'module');
}

const namesVersion = (text: string): boolean => text.includes('ansible_version');

const mentionsVersion = oncePerObject((project: Project): boolean =>
  listProjectFiles(project).some(
    (path) => isTaskFile(path) && project.files.readIf(path, namesVersion),
  ),
);

const answersOf = oncePerObject((_project: Project) => new Map<string, boolean>());

/**
 * Whether the place has a guard around it, or every way into its file has one. If the mistake `failsAtLoad`, only the
 * guard of an include counts.
 */
function isGuarded(project: Project, place: Span, failsAtLoad: boolean): boolean {
  if (!failsAtLoad && hasGuardAround(project, place)) return true;
  const path = realFileOf(project, place);
  const answers = answersOf(project);
  return memo(answers, `${failsAtLoad} ${path}`, (key) => {
    // Files may include each other in a circle, which ends at this answer.
    answers.set(key, false);
    const entrances = listEntrances(project, path).filter(
      ({ node }) => realFileOf(project, node) !== path,
    );
    return (
      entrances.length > 0 &&
      // Behind an import, the mistake still fails at load. Behind an include, it fails only if that task runs.
      entrances.every(({ node, isStatic }) => isGuarded(project, node, failsAtLoad && isStatic))
    );
  });
}

/** Whether the task, a block or the entry of `roles` around a place has a `when` that mentions `ansible_version`. */
function hasGuardAround({ files }: Project, { source, start }: Span): boolean {
  let node = isTaskFile(source.path) ? files.parseIf(source.path, namesVersion).root : undefined;
  while (node !== undefined) {
    if (stringsAt(node, 'when').some(namesVersion)) return true;
    node = listParts(node).find((part) => part.start <= start && start < part.end);
  }
  return false;
}

/**
 * The ways into a file: its includes, and the uses of its role. For a file of tasks, only the uses that start at this
 * file count.
 */
function listEntrances(project: Project, path: string): readonly Entrance[] {
  const { files } = project;
  const { kind, role = '' } = classifyPath(project, path);
  const startsHere = (use: RoleUse): boolean =>
    findRoleFiles(files, use.role, 'tasks', use.args).some((file) => files.realPath(file) === path);
  const uses = [
    ...new Set(
      indexScopes(project)
        .get(role)
        ?.flatMap(({ use }) => use ?? []),
    ),
  ]
    .filter((use) => kind !== 'tasks' || startsHere(use))
    .map(({ node, how }) => ({ node, isStatic: how !== 'include_role' }));
  return [...(indexIncludes(project).get(path) ?? []), ...uses];
}

/** Maps the real path of a file of tasks to the tasks that include or import it, also in roles that no play uses. */
const indexIncludes = oncePerObject((project: Project) => {
  const { files } = project;
  const byFile = new Map<string, Entrance[]>();
  const [firstPlayFolder] = listPlayFolders(project);
  for (const file of listProjectFiles(project).filter(isTaskFile)) {
    const { root } = files.readIf(file, includesSomething) ? files.parseIf(file) : {};
    if (root === undefined) continue;
    const { role: rolePath } = classifyPath(project, file);
    const role = rolePath ? { name: '', path: rolePath } : undefined;
    const sections = mapsOf(root).flatMap((play) => listSections(play));
    // Included files are searched from the folder of a playbook. A playbook, which has `sections` such as `pre_tasks`,
    // uses its own folder. A file of tasks may run in any playbook, so the first folder of playbooks stands for all.
    const folder =
      sections.length === 0 && firstPlayFolder
        ? firstPlayFolder
        : project.openFolder(dirname(file));
    for (const task of [root, ...sections].flatMap(readTasks).filter(includesTasks))
      for (const path of locateTasks({ project, folder, role, file }, task).paths)
        memo(byFile, files.realPath(path), () => []).push({
          node: task.node,
          isStatic: importsTasks(task),
        });
  }
  return byFile;
});
