/** Finds the places on one side that read a name which neither the inventory nor one of their playbooks sets. */
import { isPlay, type FileUser } from '../../../ansible/analysis/file-users.js';
import { findDirectUse } from '../../../ansible/analysis/loaded-places.js';
import { findWrittenUses } from '../../../ansible/analysis/uses.js';
import { liesIn } from '../../../ansible/files/path-kind.js';
import type { Playbook, Project } from '../../../ansible/playbooks/model.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { oncePerObject } from '../../../base/data/memo.js';
import type { Span } from '../../../base/source/source.js';
import { listInUse } from '../account/lost-definitions.js';
import type { PlaySide } from '../plays/play-side.js';
import { findUse } from '../plays/side-users.js';

/** A definition anywhere in a playbook counts for all its plays, and one playbook with it is enough for a file. */
export function listUnsetReads(side: PlaySide, name: string): readonly Span[] {
  const { project } = side.plays();
  const setters = listInUse(side, name).definitions.flatMap(({ span }) => listUsers(side, span));
  if (!setters.every(isPlay)) return [];
  const setting = new Set(setters.flatMap((play) => listPlaybooks(project, play)));
  // A value of the inventory is evaluated in whichever play reads it.
  const isSetFor = (user: FileUser): boolean =>
    isPlay(user) && user.service === undefined
      ? listPlaybooks(project, user).some((playbook) => setting.has(playbook))
      : setters.length > 0;
  return findWrittenUses(project, name, side.inventory.sourceFiles).flatMap(({ how, span }) =>
    how === 'name' && isEvaluated(side, span.source.path) && !listUsers(side, span).some(isSetFor)
      ? span
      : [],
  );
}

/** Whether a play reaches a file and evaluates the Jinja in it. The braces in a copied file are for another program. */
export function isEvaluated(side: PlaySide, path: string): boolean {
  const { project } = side.plays();
  if (isTemplate(project, path)) return findUse(side.plays(), path) !== undefined;
  if (side.inventory.sourceFiles.some((source) => source.path === path)) return true;
  const kind = findDirectUse(project, project.files.system.realPath(path))?.kind;
  return kind === 'playbook' || kind === 'tasks' || kind === 'variables';
}

/** Any other file that a task names is taken to be copied. */
export function isTemplate(project: Project, path: string): boolean {
  return path.endsWith('.j2') || liesIn(project, path, 'templates');
}

export function listUsers(side: PlaySide, { source }: Span): readonly FileUser[] {
  return findUse(side.plays(), source.path)?.users ?? [];
}

function listPlaybooks(project: Project, user: FileUser): readonly Playbook[] {
  return (indexPlaybooks(project).get(user) ?? []).map(({ playbook }) => playbook);
}

const indexPlaybooks = oncePerObject(({ playbooks }: Project) =>
  groupedBy(
    playbooks.flatMap((playbook) => playbook.plays.map((play) => ({ play, playbook }))),
    ({ play }): FileUser => play,
  ),
);
