/** The tasks that can set a variable for any host while they run for another, through `delegate_facts`. */
import { memo, oncePerObject } from '../../base/data/memo.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Node } from '../../formats/yaml/node.js';
import { flagOf } from '../playbooks/fields.js';
import type { Play, Project } from '../playbooks/model.js';
import { mayBe } from '../playbooks/name-pattern.js';
import { findSetters, isDelegated, runsBefore, type Setter } from '../playbooks/run-time.js';
import { listDistinctScopes, listTaskFiles, listTasks } from '../playbooks/scope-files.js';
import { contentsOf } from '../playbooks/scopes.js';
import { listAssigned, readTasks, type Task } from '../playbooks/tasks.js';
import { listFilesBelow } from './included-files.js';

const mentionsFlag = (text: string): boolean => text.includes('delegate_facts');
const hasFlag = (node: Node | undefined): boolean =>
  flagOf(nodeAt(node, 'delegate_facts')) === true;

/** The `set_fact` tasks of a play that have `delegate_facts`, or inherit it from what leads to their file. */
function listDelegated(project: Project, play: Play): readonly Task[] {
  const scopes = listDistinctScopes(project, [play]);
  const marked = scopes
    .flatMap((scope) => listTasks(project, scope, mentionsFlag))
    .filter((task) => isDelegated(task) || hasFlag(nodeAt(task.args, 'apply')));
  const nodes = new Set<Node>(marked.map(({ node }) => node));
  const roles = contentsOf(project, play).scopes.filter(({ use, parents }) =>
    [...parents, use].some(
      (own) => own !== undefined && (nodes.has(own.node) || hasFlag(own.node)),
    ),
  );
  const paths = new Set([
    ...listFilesBelow(marked),
    ...roles.flatMap((scope) => listTaskFiles(project, scope)),
  ]);
  const below = [...paths].flatMap((path) => {
    const { root } = project.files.parseIf(path, (text) => text.includes('set_fact'));
    return root === undefined ? [] : readTasks(root);
  });
  return [...marked, ...below].filter(({ action }) => action === 'set_fact');
}

const delegatedByPlay = oncePerObject((project: Project): ReadonlyMap<Play, readonly Task[]> => {
  const isUsed = listDistinctScopes(project).some(
    (scope) =>
      [scope.play.node, ...(scope.use ? [scope.use.node] : [])].some(({ source }) =>
        mentionsFlag(source.text),
      ) || listTaskFiles(project, scope).some((path) => project.files.readIf(path, mentionsFlag)),
  );
  return new Map(isUsed ? project.plays.map((play) => [play, listDelegated(project, play)]) : []);
});

/** The names as they are written, so some may be templates. */
export const listNamesSetByOthers = oncePerObject((project: Project): readonly string[] => {
  const tasks = [...delegatedByPlay(project).values()].flat();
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
          .filter(
            ({ how, task }) =>
              how === 'set_fact' &&
              delegatedByPlay(project)
                .get(other)
                ?.some(({ node }) => node === task),
          )
          .map((setter) => [other, setter] as const),
    ),
  );
  return all.flatMap(([other, setter]) =>
    other === play || runsBefore(project, other, play) ? setter : [],
  );
}
