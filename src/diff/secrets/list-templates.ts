/**
 * Lists the files that are searched for variables which are used as secrets, as `token` is in `password = {{ token }}`.
 * These are all templates, tasks and variables files of a project. `find-labelled.ts` does the search.
 */
import { join } from 'node:path';
import type { Files } from '../../ansible/files/files.js';
import { listRolesPaths } from '../../analysis/playbooks/locations.js';
import { maxEntries, maxLength } from '../../analysis/playbooks/project-files.js';
import { varsKinds } from '../../inventory/vars-files/vars-folder.js';
import type { Source } from '../../base/source/source.js';
import type { ChangedFile } from '../plays/changed-files.js';
import type { TemplatedFile } from './file-flows.js';
import { type Both, mapBoth } from '../model/both.js';
import type { PlaySide } from '../plays/play-side.js';
import { liesIn, type ProjectPlace } from '../../ansible/files/path-kind.js';
import { hasBinaryName } from '../../base/source/binary-name.js';

/** The files of the new side, the sources of both inventories, and the old versions of the changed files. */
export function listTemplates(
  sides: Both<PlaySide>,
  changed: readonly ChangedFile[],
): readonly TemplatedFile[] {
  const places = mapBoth(sides, ({ inventory, root }) => ({ files: inventory.files, root }));
  const { files, root } = places.new;
  const ofInventories = [sides.old, sides.new].flatMap(({ side, inventory }) => [
    ...inventory.sourceFiles,
    ...[...side.documents, ...(side.templates?.values() ?? [])].map(({ source }) => source),
  ]);
  return [
    ...new Set([
      ...ofInventories.map((source) => markTemplate(places.new, source)),
      // `keep` caches the result until one of the files changes.
      ...files.keep(listPaths, root, () => readAll(places.new, listPaths(files, root))),
      ...readAll(
        places.old,
        changed.map(({ old }) => old),
      ),
    ]),
  ];
}

/** Documentation and public keys. */
const neverRendered = /\.(?:md|rst|adoc|pub|asc)$/i;

function readAll(
  place: { files: Files; root: string },
  paths: readonly string[],
): readonly TemplatedFile[] {
  return paths.flatMap((path) => {
    const source =
      neverRendered.test(path) || hasBinaryName(path)
        ? undefined
        : place.files.read(path, maxLength);
    return source?.ok === true ? markTemplate(place, source.value) : [];
  });
}

/** Marks a file in `templates/`, which is to be read as text even if it is named like YAML. */
function markTemplate(place: ProjectPlace, source: Source): TemplatedFile {
  return liesIn(place, source.path, 'templates') ? { ...source, isInTemplates: true } : source;
}

/**
 * All files of the project and its roles. `files.walk` skips `group_vars`, `host_vars` and hidden templates such as
 * `.env.j2`, so these are added.
 */
function listPaths(files: Files, root: string): readonly string[] {
  const { system } = files;
  const folders = [root];
  // This skips nothing, and only records the folders that the walk visits.
  const skipsFolder = (folder: string): boolean => {
    folders.push(folder);
    return false;
  };
  const roots = [root, ...listRolesPaths(system, files.config())];
  const walked = files.walk(roots, { maxEntries, skipsFolder }).files;
  const notWalked = folders.flatMap((folder) =>
    (system.listFolder(folder) ?? [])
      .filter((name) =>
        name.startsWith('.')
          ? name.endsWith('.j2') || liesIn({ files, root }, join(folder, name), 'templates')
          : varsKinds.some((kind) => kind === name),
      )
      .map((name) => join(folder, name)),
  );
  return [...walked, ...notWalked, ...files.walk(notWalked, { maxEntries }).files];
}
