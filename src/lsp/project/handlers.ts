/** The handlers that a notification reaches. */
import { join } from 'node:path';
import { textOf } from '../../analysis/playbooks/fields.js';
import { readHandlers } from '../../analysis/playbooks/handlers.js';
import type { SearchStart } from '../../analysis/playbooks/locate-files.js';
import type { Play, Project } from '../../analysis/playbooks/model.js';
import { contentsOf, isTaskFile } from '../../analysis/playbooks/scopes.js';
import { spanOf, type Span } from '../../base/source/source.js';
import type { Node } from '../../formats/yaml/node.js';

/** A task can notify the handlers of its play, and those of all its roles. Those of its own role come first. */
export function findHandlers(
  project: Project,
  readings: readonly (SearchStart & { readonly play?: Play })[],
  notified: string,
): readonly Span[] {
  const search = (place: SearchStart, play?: Play): readonly Node[] =>
    readHandlers(place, play).names.filter((node) =>
      [textOf(node), `${place.role?.name ?? ''} : ${textOf(node) ?? ''}`].includes(notified),
    );
  const searchRole = (place: SearchStart): readonly Node[] => (place.role ? search(place) : []);
  const reached = readings.flatMap(({ play, ...place }) => [
    ...searchRole(place),
    ...(play ? search({ ...place, role: undefined }, play) : []),
    ...(play ? contentsOf(project, play).scopes : []).flatMap(({ use }) =>
      searchRole({ ...place, role: use?.role }),
    ),
  ]);
  if (reached.length > 0) return [...new Set(reached)].map(spanOf);
  // Projects share handlers in this folder, and often import them by a path that only their own machine has.
  const { files, root, openFolder } = project;
  const shared = files
    .listFiles(join(root, 'handlers'))
    .filter(isTaskFile)
    .flatMap((file) => search({ project, folder: openFolder(root), file }));
  return [...new Set(shared)].map(spanOf);
}
