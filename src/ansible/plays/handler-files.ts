/** The tasks that may run as handlers of a play, for any host and without evaluating a name. */
import { oncePerObject } from '../../base/data/memo.js';
import type { Span } from '../../base/source/source.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Play, Project, TaskScope } from '../playbooks/model.js';
import { listDistinctScopes, listTaskFiles, type PlacedTask } from '../playbooks/scope-files.js';
import { includesSomething, locateTasks } from '../playbooks/scopes.js';
import { includesTasks, readTasks } from '../playbooks/tasks.js';
import { isStep } from './run.js';

function listFilesBelow(tasks: readonly PlacedTask[]): ReadonlySet<string> {
  const [paths, waiting] = [new Set<string>(), [...tasks]];
  for (const task of waiting)
    for (const path of includesTasks(task) ? locateTasks(task.place, task).paths : []) {
      if (paths.has(path)) continue;
      paths.add(path);
      for (const below of readIncluding({ ...task.place, file: path })) waiting.push(below);
    }
  return paths;
}

/** Empty if the file includes nothing. */
function readIncluding(place: PlacedTask['place']): readonly PlacedTask[] {
  const { root } = place.project.files.parseIf(place.file, includesSomething);
  return root === undefined ? [] : readTasks(root).map((task) => ({ ...task, place }));
}

const inHandlers = /[/\\]handlers[/\\]/;

/** The files of which every task may run as a handler of the play. */
export const listHandlerFiles = oncePerObject((project: Project) =>
  oncePerObject((play: Play): ReadonlySet<string> => {
    const place = { project, folder: play.folder, file: play.node.source.path };
    const places = listDistinctScopes(project, [play]).flatMap((scope) =>
      listTaskFiles(project, scope)
        .filter((file) => inHandlers.test(file))
        .map((file) => ({ ...place, role: scope.use?.role, file })),
    );
    const handlers = nodeAt(play.node, 'handlers');
    const own = handlers ? readTasks(handlers).map((task) => ({ ...task, place })) : [];
    const below = listFilesBelow([...own, ...places.flatMap(readIncluding)]);
    return new Set([...places.map(({ file }) => file), ...below]);
  }),
);

/** Whether handlers that come after the scope in the walk may have run before it. */
export function mayFollowHandlers(scope: TaskScope | Play): boolean {
  return (
    'play' in scope && isStep(scope) && scope.kind !== 'play' && scope.position[0] !== Infinity
  );
}

export function isHandler(project: Project, play: Play, task: Span): boolean {
  const handlers = nodeAt(play.node, 'handlers');
  return handlers?.source === task.source
    ? handlers.start <= task.start && task.start < handlers.end
    : listHandlerFiles(project)(play).has(task.source.path);
}
