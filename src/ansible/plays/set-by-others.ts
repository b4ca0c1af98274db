/** The tasks that can set a variable for any host while they run for another, through `delegate_facts`. */
import { memo, oncePerObject } from '../../base/data/memo.js';
import { findDelegated } from '../playbooks/delegated-tasks.js';
import type { Play, Project } from '../playbooks/model.js';
import { mayBe } from '../playbooks/name-pattern.js';
import { findSetters, runsBefore, type Setter } from '../playbooks/run-time.js';
import { listAssigned } from '../playbooks/tasks.js';

/** The names as they are written, so some may be templates. A template also stands for those in a file. */
export const listNamesSetByOthers = oncePerObject((project: Project): readonly string[] => {
  const tasks = project.plays.flatMap((play) => [...findDelegated(project, play).values()]);
  const assigned = tasks.filter(({ action }) => action === 'set_fact').flatMap(listAssigned);
  const loaded = tasks.some(({ action }) => action === 'include_vars') ? ['{{ any }}'] : [];
  return [...new Set([...assigned.map(({ key }) => key), ...loaded])];
});

const byName = oncePerObject(
  (_project: Project) => new Map<string, readonly (readonly [Play, Setter])[]>(),
);

/** Those in the play, and in the plays that can run before it. */
export function listSetByOthers(project: Project, play: Play, name: string): readonly Setter[] {
  const all = memo(byName(project), name, () =>
    (listNamesSetByOthers(project).some((key) => mayBe(key, name)) ? project.plays : []).flatMap(
      (other) =>
        findSetters(project, other, name)
          .filter(
            ({ how, task }) =>
              /^(?:set_fact|include_vars)$/.test(how) &&
              task !== undefined &&
              findDelegated(project, other).has(task),
          )
          .map((setter) => [other, setter] as const),
    ),
  );
  return all.flatMap(([other, setter]) =>
    other === play || runsBefore(project, other, play) ? setter : [],
  );
}
