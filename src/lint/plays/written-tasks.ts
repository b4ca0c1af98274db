/**
 * Lists the tasks in the project's playbooks and roles as they are written, whether or not a play reaches them. A rule
 * passes a quick test of the text, so that only the files which may concern it are parsed.
 */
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
