/** Says why `eject` cannot write to the path that `--output` names. */
import { basename, dirname, extname, join, resolve } from 'node:path';
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import { checkKeptFolders } from '../../ansible/vars-files/kept-folders.js';
import { varsKinds } from '../../inventory/vars-files/vars-folder.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { isWithoutFiles } from '../../base/platform/file-copies.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { isWithin, relativePath } from '../../base/source/relative-path.js';
import { nowhere } from '../../base/source/source.js';

const readAsVariables = 'Ansible would read it as variables';

/** Checks the folder of a full `eject`. */
export function checkFolder(system: System, output: string, { path }: OpenInventory): Diagnostic[] {
  const folder = resolve(system.cwd, output);
  const help = 'name a new or empty folder';
  const obstacle = findObstacle(system, folder);
  if (obstacle !== undefined) return [notWritten(system, folder, obstacle, help)];
  if (exists(system, folder) && !isWithoutFiles(system, folder))
    return [notWritten(system, folder, 'it has files already', help)];
  return varsKinds.some((name) => isWithin(join(dirname(path), name), folder))
    ? [notWritten(system, folder, readAsVariables, 'name another folder')]
    : [];
}

/** Checks the file of `eject --keep-files`. */
export function checkFile(system: System, output: string, inventory: OpenInventory): Diagnostic[] {
  const file = resolve(system.cwd, output);
  const home = dirname(inventory.path);
  const freeName = ['hosts.yml', 'plain.yml'].find((name) => !exists(system, join(home, name)));
  const example = freeName && `, such as \`${displayName(system, join(home, freeName))}\``;
  const refuse = (detail: string, help: string): Diagnostic[] => [
    notWritten(system, file, detail, `${help}${example ?? ''}`),
  ];
  if (output.endsWith('/') || system.kindOf(file) === 'folder')
    return refuse('`--keep-files` writes one file, and no folder', 'name a new file');
  if (exists(system, file)) return refuse('it exists already', 'move it away, or name a new file');
  const obstacle = findObstacle(system, dirname(file));
  if (obstacle !== undefined) return refuse(obstacle, 'name a new file');
  const extensions = ['', ...inventory.readSettings(undefined).extensions];
  if (!extensions.includes(extname(file)) || extname(file) === '.json')
    return refuse(
      `the result is YAML, but the name ends in \`${extname(file)}\``,
      'name a YAML file',
    );
  const steps = relativePath(home, dirname(file)).split('/');
  if (varsKinds.some((name) => steps.includes(name)))
    return refuse(readAsVariables, 'name a file beside the typed inventory');
  const wrongFolder = checkKeptFolders(system, [home], file);
  return wrongFolder === undefined
    ? []
    : [diagnostic('eject/not-written', nowhere, wrongFolder.message, { help: wrongFolder.help })];
}

/** Says what stands in the place of a folder, or of one above it. */
function findObstacle(system: System, folder: string): string | undefined {
  const existing = dirname(listNewFolders(system, folder).at(-1) ?? join(folder, 'any'));
  return system.kindOf(existing) === 'folder'
    ? undefined
    : `\`${displayName(system, existing)}\` is not a folder`;
}

/** Whether anything is at a path. A link without a target counts too, since it must be left alone. */
function exists(system: System, path: string): boolean {
  return (
    system.kindOf(path) !== undefined ||
    system.listFolder(dirname(path))?.includes(basename(path)) === true
  );
}

/** The folders that must be created, the innermost first. */
function listNewFolders(system: System, folder: string): readonly string[] {
  return listUpTo(folder, (path) => exists(system, path));
}

/** A folder and those above it, up to the first one for which `isEnd` holds, and without that one. */
export function listUpTo(start: string, isEnd: (folder: string) => boolean): readonly string[] {
  const folders: string[] = [];
  for (let folder = start; !isEnd(folder) && folder !== dirname(folder); folder = dirname(folder))
    folders.push(folder);
  return folders;
}

export function notWritten(
  system: System,
  path: string,
  detail: string,
  help?: string,
): Diagnostic {
  const message = `\`${displayName(system, path) || '.'}\` cannot be written: ${detail}`;
  return diagnostic('eject/not-written', nowhere, message, { help });
}
