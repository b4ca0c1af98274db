/**
 * Lists the gaps of a project: the playbooks, roles and files that its plays need, and that are missing, encrypted,
 * invalid or too large to read.
 */
import { listNamedFiles } from '../../analysis/playbooks/loaded-files.js';
import { noteCut } from '../../analysis/playbooks/locate-files.js';
import type { Project } from '../../analysis/playbooks/model.js';
import { distinctGaps, type Gap } from '../../analysis/playbooks/project-files.js';
import { contentsOf } from '../../analysis/playbooks/scopes.js';
import { oncePerObject } from '../../base/data/memo.js';
import { listUnreadTasks } from '../conditions/written-conditions.js';
import { listVarsOfPlays } from './ask-project.js';

export const listGaps = oncePerObject((project: Project): readonly Gap[] =>
  distinctGaps([
    // Playbooks.
    ...project.gaps,
    // The roles and files of tasks that the plays name.
    ...project.plays.flatMap((play) => contentsOf(project, play).gaps),
    // Files of variables, such as `vars_files` and the defaults of roles.
    ...listVarsOfPlays(project).flatMap(({ gap }) => gap ?? []),
    // Roles that a play reaches through more chains of other roles than are followed.
    ...project.plays.flatMap((play) => contentsOf(project, play).untried),
    // Names with templates that fit more files than are read.
    ...listNamedFiles(project).flatMap(({ isCut, text, span }) =>
      isCut === true ? noteCut(project.files, text, span) : [],
    ),
    // Files of tasks in roles that cannot be parsed.
    ...listUnreadTasks(project),
  ]),
);

/** The paths of the playbooks that could not be read or have a wrong shape. */
export const listInvalidPlaybooks = oncePerObject(
  ({ gaps }: Project): ReadonlySet<string> =>
    new Set(gaps.flatMap(({ kind, span }) => (kind === 'invalid' ? span.source.path : []))),
);
