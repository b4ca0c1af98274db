/**
 * Says whether a `when` outside a file has tested a name on every way into that file. Here, no read of `db` in `db.yml`
 * can fail:
 *
 *     - include_tasks: db.yml
 *       when: db is defined
 *
 * The `when` may be that of the task which renders or includes the file, of the blocks around that task, of the entry
 * of its role, or of the import of its playbook.
 */
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo, oncePerObject } from '../../base/data/memo.js';
import type { Node } from '../../formats/yaml/node.js';
import { classifyPath } from '../../ansible/files/path-kind.js';
import { locateForTask } from '../playbooks/locate-files.js';
import type { Project } from '../playbooks/model.js';
import { listDistinctScopes, listTasks, indexScopes } from '../playbooks/scope-files.js';
import { includesTasks, nameOfFile } from '../playbooks/tasks.js';
import { holds } from '../jinja/read-conditions.js';
import { findRenderings } from './read-renderings.js';
import { readTaskFile } from '../playbooks/task-reads.js';

/** Whether every way into a file has a `when` that tests `tested`, which is a name or a path such as `groups.web`. */
export function isTestedAround(project: Project, file: string, tested: string): boolean {
  const answers = answersOf(project);
  return memo(answers, `${tested}\n${file}`, (question) => {
    // Files may include each other in a circle. This provisional answer ends it.
    answers.set(question, false);
    const entrances = listEntrances(project, file);
    return entrances.length > 0 && entrances.every((nodes) => nodes.some(isTestedAt));
  });

  function isTestedAt({ source: { path }, start }: Node): boolean {
    const { root } = project.files.parseIf(path);
    // `testedAt` maps the offset of each task or entry to the names that the conditions in its own file have tested.
    const inFile = root && readTaskFile(root).testedAt.get(start);
    return holds(inFile, tested) || isTestedAround(project, path, tested);
  }
}

const answersOf = oncePerObject((_project: Project) => new Map<string, boolean>());

/**
 * Lists the ways into a file. Each is given as the nodes whose `when` applies on that way: a task, the entry of a role,
 * or a chain of `import_playbook`.
 */
export function listEntrances(project: Project, file: string): readonly (readonly Node[])[] {
  const { realPath } = project.files;
  const path = realPath(file);
  const imports = indexImports(project).get(path);
  if (imports !== undefined) return imports.map(({ nodes }) => nodes);
  const { kind, role, inner } = classifyPath(project, file);
  // No condition is known to guard these files.
  if (kind === 'handlers' || kind === 'group_vars' || kind === 'host_vars') return [];
  // Ansible enters `meta/` and `tasks/main.yml` with their role, and not through a task.
  const isMain = kind === 'meta' || (kind === 'tasks' && inner.startsWith('main.'));
  const tasks = isMain ? [] : listNamingTasks(project, file);
  if (tasks.length > 0 || role === undefined) return tasks.map((task) => [task]);
  // Any other file of a role is entered through each use of that role.
  return (indexScopes(project).get(realPath(role)) ?? []).map(({ use }) => (use ? [use.node] : []));
}

/** The tasks that include or import a file, or else those that render it. */
function listNamingTasks(project: Project, file: string): readonly Node[] {
  const includes = indexIncludes(project).get(project.files.realPath(file));
  if (includes !== undefined) return includes.map(({ task }) => task.node);
  return (findRenderings(project, file) ?? []).map(({ task }) => task);
}

/** Maps the real path of each file of tasks to the tasks that include or import it. */
export const indexIncludes = oncePerObject((project: Project) =>
  groupedBy(
    listDistinctScopes(project)
      .flatMap((scope) => listTasks(project, scope, (text) => /include|import_tasks/.test(text)))
      .filter(includesTasks)
      .flatMap((task) => {
        const { paths, isTemplated } = locateForTask(task.place, 'tasks', nameOfFile(task), task);
        return paths.map((path) => ({ path, task, isTemplated }));
      }),
    ({ path }) => project.files.realPath(path),
  ),
);

/**
 * Maps the real path of each playbook to its plays, each with the imports that lead to it. An imported playbook counts
 * only through its imports, although it could be run alone.
 */
const indexImports = oncePerObject(({ playbooks, files }: Project) => {
  const imported = new Set(
    playbooks.flatMap(({ path, paths }) => paths.filter((to) => to !== path)),
  );
  return groupedBy(
    playbooks
      .filter(({ path }) => !imported.has(path))
      .flatMap(({ plays, imports }) =>
        plays.map((play, index) => ({ play, nodes: imports[index] ?? [] })),
      ),
    ({ play }) => files.realPath(play.node.source.path),
  );
});
