/** The tasks in the project's own playbooks and roles, whether or not a play reaches them. */
import type { Project } from '../../analysis/playbooks/model.js';
import type { TextTest } from '../../analysis/playbooks/project-files.js';
import { listTaskLists, type Task } from '../../analysis/playbooks/tasks.js';
import { parseTaskSources } from '../conditions/written-conditions.js';

/** One list for each play and each file of tasks whose text passes the test. */
export function listWrittenTasks(project: Project, test: TextTest): readonly (readonly Task[])[] {
  return parseTaskSources(project, test).flatMap((root) =>
    listTaskLists(root).map(({ tasks }) => tasks),
  );
}
