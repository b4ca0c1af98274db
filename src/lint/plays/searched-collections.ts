/**
 * Lists the collections in which Ansible may look for a module with a short name, such as `ufw`: those of the keyword
 * `collections` around the task, those of its role's metadata, and the one that has the file. It may find too many.
 */
import { classifyPath } from '../../ansible/files/path-kind.js';
import { readCollectionName } from '../../analysis/playbooks/collections.js';
import { stringsAt } from '../../analysis/playbooks/fields.js';
import type { Project } from '../../analysis/playbooks/model.js';
import { readMeta } from '../../analysis/playbooks/roles.js';
import { listTaskFiles, listScopes } from '../../analysis/playbooks/scope-files.js';
import type { Task } from '../../analysis/playbooks/tasks.js';
import { memo, oncePerObject } from '../../base/data/memo.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import type { TaskList } from './checked-tasks.js';

export function listSearched(project: Project, list: TaskList, task: Task): readonly string[] {
  const { files } = project;
  const { role } = classifyPath(project, list.path);
  return [
    ...[list.play, ...task.blocks, task.node].flatMap((owner) => stringsAt(owner, 'collections')),
    ...(role ? readMeta(files, { name: '', path: role, collection: undefined }).collections : []),
    ...(list.play ? [] : (indexInherited(project).get(list.path) ?? [])),
    ...pathAndParents(list.path).flatMap(
      (folder) => readCollectionName(files.system, folder) ?? [],
    ),
  ];
}

/** Maps each file of tasks to the collections of the plays and roles that lead to it. */
const indexInherited = oncePerObject((project: Project) => {
  const { files } = project;
  const index = new Map<string, Set<string>>();
  for (const scope of listScopes(project)) {
    const uses = [...scope.parents, ...(scope.use ? [scope.use] : [])];
    const names = [
      ...stringsAt(scope.play.node, 'collections'),
      ...uses.flatMap(({ role, node }) => [
        ...stringsAt(node, 'collections'),
        ...readMeta(files, role).collections,
      ]),
    ].filter((name) => name !== 'ansible.legacy');
    for (const path of names.length === 0 ? [] : listTaskFiles(project, scope))
      for (const name of names) memo(index, files.realPath(path), () => new Set()).add(name);
  }
  return index;
});
