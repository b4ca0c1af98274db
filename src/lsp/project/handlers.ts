/** The handlers that a notification reaches. */
import { join } from 'node:path';
import { itemsOf, textOf } from '../../ansible/playbooks/fields.js';
import type { Place } from '../../ansible/playbooks/locate-files.js';
import type { Play, Project } from '../../ansible/playbooks/model.js';
import { listPart } from '../../ansible/playbooks/roles.js';
import { contentsOf, isTaskFile, linksOf, locateTasks } from '../../ansible/playbooks/scopes.js';
import { includesTasks, readTasks } from '../../ansible/playbooks/tasks.js';
import { spanOf, type Span } from '../../base/source/source.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Node } from '../../formats/yaml/node.js';

/** A task can notify the handlers of its play, and those of all its roles. Those of its own role come first. */
export function findHandlers(
  project: Project,
  readings: readonly (Place & { readonly play?: Play })[],
  notified: string,
): readonly Span[] {
  const seen = new Set<Node>();
  const search = (place: Place, list: Node | undefined, play?: Play): readonly Span[] => {
    if (list === undefined || seen.has(list)) return [];
    seen.add(list);
    const isNotified = (node: Node): boolean =>
      [textOf(node), `${place.role?.name ?? ''} : ${textOf(node) ?? ''}`].includes(notified);
    return readTasks(list).flatMap((task) => {
      const names = ['name', 'listen'].flatMap((key) => itemsOf(nodeAt(task.node, key)));
      const resolve = play && linksOf(project, play, undefined).search.resolve;
      const { paths = [] } = includesTasks(task)
        ? locateTasks({ ...place, file: list.source.path }, task, resolve)
        : {};
      return [
        ...names.filter(isNotified).map(spanOf),
        ...paths.flatMap((path) => search(place, project.files.parseIf(path).root, play)),
      ];
    });
  };
  const searchRole = (place: Place): readonly Span[] =>
    (place.role ? listPart(project.files, place.role, 'handlers') : [])
      .filter(isTaskFile)
      .flatMap((path) => search(place, project.files.parseIf(path).root));
  const reached = readings.flatMap(({ play, ...place }) => [
    ...searchRole(place),
    ...(play ? search({ ...place, role: undefined }, nodeAt(play.node, 'handlers'), play) : []),
    ...(play ? contentsOf(project, play).scopes : []).flatMap(({ use }) =>
      searchRole({ ...place, role: use?.role }),
    ),
  ]);
  if (reached.length > 0) return reached;
  // Projects share handlers in this folder, and often import them by a path that only their own machine has.
  const { files, root, openFolder } = project;
  return files
    .listFiles(join(root, 'handlers'))
    .filter(isTaskFile)
    .flatMap((file) =>
      search({ project, folder: openFolder(root), file }, files.parseIf(file).root),
    );
}
