/** Whether a play reaches a file. A role may have templates that no task names, and files of tasks that nothing includes. */
import { basename } from 'node:path';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { oncePerObject } from '../../../base/data/memo.js';
import type { Project } from '../../playbooks/model.js';
import { isTemplateFile, listFilesOfScope } from '../../playbooks/reads.js';
import { listDistinctScopes } from '../../playbooks/scope-files.js';
import { listMentions } from '../mentions.js';
import { indexPossibleSteps } from './written-scopes.js';

export function isReached(project: Project, path: string): boolean {
  const plays = indexPlays(project).get(path) ?? [];
  if (plays.length === 0) return false;
  if (isTemplateFile(path, project.root))
    return listMentions(project, basename(path)).some(({ source }) => source.path !== path);
  return (
    !/[/\\]tasks[/\\]/.test(path) ||
    plays.some(({ play }) => indexPossibleSteps(project, play, path).size > 0)
  );
}

const indexPlays = oncePerObject((project: Project) =>
  groupedBy(
    listDistinctScopes(project).flatMap((scope) =>
      [scope.play.node.source.path, ...listFilesOfScope(project, scope)].map((path) => ({
        path,
        play: scope.play,
      })),
    ),
    ({ path }) => path,
  ),
);
