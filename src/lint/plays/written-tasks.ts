/** The tasks in the project's own playbooks and roles, whether or not a play reaches them. */
import { mapsOf } from '../../analysis/playbooks/fields.js';
import type { Project } from '../../analysis/playbooks/model.js';
import type { TextTest } from '../../analysis/playbooks/project-files.js';
import { readTasks, taskSections, type Task } from '../../analysis/playbooks/tasks.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import { parseTaskSources } from '../conditions/written-conditions.js';

/** One list for each play and each file of tasks whose text passes the test. */
export function listWrittenTasks(project: Project, test: TextTest): readonly (readonly Task[])[] {
  return parseTaskSources(project, test).flatMap((root) => {
    const plays = mapsOf(root).filter((item) => nodeAt(item, 'hosts'));
    return plays.length === 0
      ? [readTasks(root)]
      : plays.map((play) =>
          taskSections.flatMap((key) => nodeAt(play, key) ?? []).flatMap(readTasks),
        );
  });
}
