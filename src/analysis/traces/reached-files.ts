/**
 * Says whether any play gets to a file. A role may have templates that no task names, and files of tasks that nothing
 * includes, and mistakes in these break no run.
 */
import { basename } from 'node:path';
import { oncePerObject, oncePerKey } from '../../base/data/memo.js';
import { listLoadingPlays } from '../file-users/loaded-places.js';
import type { Play, Project } from '../playbooks/model.js';
import { listFilesOfScope } from '../playbooks/reads.js';
import { listDistinctScopes } from '../playbooks/scope-files.js';
import { listMentions } from '../search/mentions.js';
import { indexPossibleSteps } from './written-scopes.js';
import { liesIn, isTemplateFile } from '../../ansible/files/path-kind.js';

/** Some of the plays that reach the file. It is empty only if none does. */
export function listReaching(project: Project, path: string): readonly Play[] {
  return reachingIn(project)(path);
}

const reachingIn = oncePerObject((project: Project) =>
  oncePerKey((path) => findReaching(project, path)),
);

function findReaching(project: Project, path: string): readonly Play[] {
  const plays = listCandidatePlays(project, path);
  // A template is reached only if another file mentions its name.
  if (isTemplateFile(project, path))
    return listMentions(project, basename(path)).some(({ source }) => source.path !== path)
      ? plays
      : [];
  if (!liesIn(project, path, 'tasks')) return plays;
  // A file of tasks is reached only if a play may get to a task in it. That test is costly, so one play suffices.
  const reaching = plays.find((play) => indexPossibleSteps(project, play, path).size > 0);
  return reaching ? [reaching] : [];
}

/**
 * The plays that load the file, or the role around it. A template beside a playbook has neither, so the files of the
 * tasks outside roles (the scopes without a `use`) are searched for it.
 */
function listCandidatePlays(project: Project, path: string): readonly Play[] {
  const plays = listLoadingPlays(project, path);
  return plays.length > 0
    ? plays
    : listDistinctScopes(project).flatMap((scope) =>
        scope.use === undefined && listFilesOfScope(project, scope).includes(path)
          ? scope.play
          : [],
      );
}
