/** Which of the places that set a variable belong to plays, and which of those can run with a condition. */
import type { Definition } from '../../../ansible/analysis/definitions.js';
import { isPlay } from '../../../ansible/analysis/file-users.js';
import { findDirectUse } from '../../../ansible/analysis/loaded-places.js';
import type { Playbook, Project } from '../../../ansible/playbooks/model.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { once, oncePerObject } from '../../../base/data/memo.js';
import type { Source } from '../../../base/source/source.js';

/** Whether a value exists only in the runs that get to its play, role or task. */
export function isOfPlays({ kind }: Definition): boolean {
  return !/^(?:(?:group|host)_vars|inventory|file)$/.test(kind);
}

/** Returns a function that says whether a definition may be in a run with a file of tasks or plays. */
export function runsWithTester(
  project: Project,
): (definition: Definition, reader: Source) => boolean {
  const byPlay = once(() =>
    groupedBy(
      project.playbooks.flatMap((playbook) => playbook.plays.map((play) => ({ play, playbook }))),
      ({ play }) => play,
    ),
  );
  const useOf = oncePerObject(({ path }: Source) => {
    const { users = [], kind } = findDirectUse(project, project.files.system.realPath(path)) ?? {};
    const plays = users.filter(isPlay);
    const playbooks = new Set<Playbook>(
      plays.flatMap((play) => byPlay().get(play) ?? []).map(({ playbook }) => playbook),
    );
    // A service, or a playbook that could not be read, may run with anything.
    const isOpen = plays.length < users.length || plays.some(({ service }) => service);
    return { playbooks, isOpen, isPlaybook: kind === 'playbook' };
  });
  return (definition, reader) => {
    if (!isOfPlays(definition) || definition.span.source.path === reader.path) return true;
    const ofSetter = useOf(definition.span.source);
    const ofReader = useOf(reader);
    if (ofSetter.isOpen || ofReader.isOpen) return true;
    // A role that no play uses may use other roles.
    if (ofReader.playbooks.size === 0) return !ofSetter.isPlaybook;
    return [...ofSetter.playbooks].some((playbook) => ofReader.playbooks.has(playbook));
  };
}
