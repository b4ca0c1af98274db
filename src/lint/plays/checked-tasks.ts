/** The tasks whose words are checked: all of the project's own, and those of the installed roles that a play uses. */
import { mapsOf } from '../../analysis/playbooks/fields.js';
import type { Project } from '../../analysis/playbooks/model.js';
import { listDistinctScopes, listTaskFiles } from '../../analysis/playbooks/scope-files.js';
import { readTasks, taskSections, type Task } from '../../analysis/playbooks/tasks.js';
import { oncePerObject } from '../../base/data/memo.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { MapNode } from '../../formats/yaml/node.js';
import { listLoadedForms } from './loaded-forms.js';
import { isThirdParty } from './third-party.js';

/** The tasks of one play, or of one file of tasks or handlers. */
export interface TaskList {
  readonly path: string;
  readonly play: MapNode | undefined;
  readonly tasks: readonly Task[];
  /** Whether it belongs to a known play, or to a role that such a play uses. */
  readonly isUsed: boolean;
}

export const listCheckedTasks = oncePerObject((project: Project): readonly TaskList[] => {
  const used = new Set(
    [
      ...project.plays.map(({ node }) => node.source.path),
      ...listDistinctScopes(project).flatMap((scope) => listTaskFiles(project, scope)),
    ].map((path) => project.files.system.realPath(path)),
  );
  return listLoadedForms(project).flatMap(({ root, form }): readonly TaskList[] => {
    const { path } = root.source;
    const isUsed = used.has(path);
    if (form === 'metadata' || (!isUsed && isThirdParty(project, path))) return [];
    if (form !== 'playbook') return [{ path, play: undefined, tasks: readTasks(root), isUsed }];
    return mapsOf(root).map((play) => {
      const tasks = taskSections.flatMap((key) => nodeAt(play, key) ?? []).flatMap(readTasks);
      return { path, play, tasks, isUsed };
    });
  });
});
