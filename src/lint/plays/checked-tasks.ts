/**
 * Lists the tasks whose modules, arguments and filters the rules check: all of the project's own, and those of the
 * installed roles that a play uses.
 */
import { listLoadingPlays } from '../../analysis/file-users/loaded-places.js';
import type { Project } from '../../analysis/playbooks/model.js';
import { listTaskLists, type WrittenTasks } from '../../analysis/playbooks/tasks.js';
import { oncePerObject } from '../../base/data/memo.js';
import { listLoadedForms } from './loaded-forms.js';
import { isThirdParty } from './third-party.js';

/** The tasks of one play, or of one file of tasks or handlers. */
export interface TaskList extends WrittenTasks {
  readonly path: string;
  /** Whether it belongs to a known play, or to a role that such a play uses. */
  readonly isUsed: boolean;
}

export const listCheckedTasks = oncePerObject((project: Project): readonly TaskList[] =>
  listLoadedForms(project).flatMap(({ root, form }): readonly TaskList[] => {
    const { path } = root.source;
    const isUsed = listLoadingPlays(project, path).length > 0;
    if (form === 'metadata' || (!isUsed && isThirdParty(project, path))) return [];
    return listTaskLists(root, form === 'playbook').map((list) => ({ ...list, path, isUsed }));
  }),
);
