/** The plays that reach a file. A role may have templates that no task names, and files of tasks that nothing includes. */
import { basename } from 'node:path';
import { groupedBy } from '../../base/data/grouped-by.js';
import { oncePerObject, memo } from '../../base/data/memo.js';
import type { Play, Project } from '../playbooks/model.js';
import { listFilesOfScope } from '../playbooks/reads.js';
import { listDistinctScopes } from '../playbooks/scope-files.js';
import { listMentions } from '../search/mentions.js';
import { indexPossibleSteps } from './written-scopes.js';
import { liesIn, isTemplateFile } from '../../ansible/files/path-kind.js';

/** Of plays that share the role, it may list only one. */
export function listReaching(project: Project, path: string): readonly Play[] {
  return memo(reachingByPath(project), path, () => findReaching(project, path));
}

const reachingByPath = oncePerObject((_project: Project) => new Map<string, readonly Play[]>());

function findReaching(project: Project, path: string): readonly Play[] {
  const plays = (indexPlays(project).get(path) ?? []).map(({ play }) => play);
  if (isTemplateFile(project, path))
    return listMentions(project, basename(path)).some(({ source }) => source.path !== path)
      ? plays
      : [];
  return liesIn(project, path, 'tasks')
    ? plays.filter((play) => indexPossibleSteps(project, play, path).size > 0)
    : plays;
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
