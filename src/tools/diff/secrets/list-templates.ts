/** The files of a project that have `{{ … }}`: templates, tasks and variables. */
import { join } from 'node:path';
import type { Files } from '../../../ansible/files/files.js';
import { listRolesPaths } from '../../../ansible/playbooks/locations.js';
import { maxEntries, maxLength } from '../../../ansible/playbooks/project-files.js';
import { varsKinds } from '../../../ansible/vars-files/vars-folder.js';
import type { Source } from '../../../base/source/source.js';
import type { ChangedFile } from '../plays/changed-files.js';
import type { Both } from '../both.js';
import type { PlaySide } from '../plays/play-side.js';

/** Those of the new side, and the old versions of the changed ones. */
export function listTemplates(
  sides: Both<PlaySide>,
  changed: readonly ChangedFile[],
): readonly Source[] {
  const {
    inventory: { files },
    root,
  } = sides.new;
  const ofInventories = [sides.old, sides.new].flatMap(({ side, inventory }) => [
    ...inventory.sourceFiles,
    ...[...side.documents, ...(side.templates?.values() ?? [])].map(({ source }) => source),
  ]);
  const sources = new Set([
    ...ofInventories,
    ...files.keep(listPaths, root, () => readAll(files, listPaths(files, root))),
    ...readAll(
      sides.old.inventory.files,
      changed.map(({ old }) => old),
    ),
  ]);
  return [...sources].filter(({ text }) => text.includes('{{'));
}

/** Documentation, images and archives. */
const neverRendered =
  /\.(?:md|rst|adoc|png|jpe?g|gif|ico|svg|pdf|t?gz|xz|bz2|zip|tar|rpm|deb|jar|pub|asc)$/i;

function readAll(files: Files, paths: readonly string[]): readonly Source[] {
  return paths.flatMap((path) => {
    const source = neverRendered.test(path) ? undefined : files.read(path, maxLength);
    return source?.ok === true ? source.value : [];
  });
}

/** A walk passes over folders of variables and hidden templates, such as `.env.j2`, so these are added. */
function listPaths(files: Files, root: string): readonly string[] {
  const { system } = files;
  const folders = [root];
  const skipsFolder = (folder: string): boolean => {
    folders.push(folder);
    return false;
  };
  const roots = [root, ...listRolesPaths(system, files.config())];
  const walked = files.walk(roots, { maxEntries, skipsFolder }).files;
  const skipped = folders.flatMap((folder) =>
    (system.listFolder(folder) ?? [])
      .filter((name) =>
        name.startsWith('.')
          ? name.endsWith('.j2') || /[/\\]templates\b/.test(folder)
          : varsKinds.some((kind) => kind === name),
      )
      .map((name) => join(folder, name)),
  );
  return [...walked, ...skipped, ...files.walk(skipped, { maxEntries }).files];
}
