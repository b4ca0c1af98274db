/** The tasks that can set a variable for any host while they run for another, through `delegate_facts`. */
import { memo, oncePerObject } from '../../base/data/memo.js';
import type { Play, Project } from '../playbooks/model.js';
import { mayBe } from '../playbooks/name-pattern.js';
import { findSetters, isDelegated, runsBefore, type Setter } from '../playbooks/run-time.js';
import { listDistinctScopes, listTasks } from '../playbooks/scope-files.js';
import { listAssigned } from '../playbooks/tasks.js';

/** The names as they are written, so some may be templates. */
export const listNamesSetByOthers = oncePerObject((project: Project): readonly string[] => {
  const tasks = listDistinctScopes(project)
    .flatMap((scope) => listTasks(project, scope, (text) => text.includes('delegate_facts')))
    .filter((task) => task.action === 'set_fact' && isDelegated(task));
  return [...new Set(tasks.flatMap(listAssigned).map(({ key }) => key))];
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
          .filter((setter) => setter.isDelegated)
          .map((setter) => [other, setter] as const),
    ),
  );
  return all.flatMap(([other, setter]) =>
    other === play || runsBefore(project, other, play) ? setter : [],
  );
}
