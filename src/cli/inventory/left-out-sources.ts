/**
 * A folder on the command line stands for its typed inventory, while Ansible merges all of its sources. The
 * commands say which ones they leave out, and how to merge them.
 * Loads late: most commands name a file, or no inventory.
 */
import { dirname } from 'node:path';
import { listTypedSources } from '../../ansible/environments/configured-sources.js';
import { listSourceFiles, readIgnoredNames } from '../../ansible/environments/source-folders.js';
import { readLeniently } from '../../ansible/environments/source-format.js';
import { findKind } from '../../ansible/files/file-kind.js';
import { notify } from '../../base/platform/notices.js';
import { overlay, type System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { isWithin } from '../../base/source/relative-path.js';
import { commandFor } from '../../base/text/own-command.js';
import { fileWord, shellWord } from '../../base/text/shell-word.js';
import { someNames } from '../../base/text/some-names.js';
import { readAnsibleConfig } from '../../formats/ansible-config/read-config.js';
import type { FindRequest } from '../../ansible/environments/find-inventory.js';
import { classifyPath } from '../../ansible/files/path-kind.js';

/** Nobody means a file in the folders of roles and plays as a source, whatever it looks like. */
function isOfPlays(system: System, root: string, path: string): boolean {
  const { kind, isInRoles } = classifyPath({ files: { system }, root }, path);
  return isInRoles || ['files', 'templates', 'tasks', 'plugins'].includes(kind);
}

/** `typed` is the path of the inventory that the folder in `request` stands for. */
export function notifyOfLeftOutSources(system: System, typed: string, request: FindRequest): void {
  const sources = listSourcesBeside(system, typed);
  const others = sources.filter((path) => path !== typed);
  if (others.length === 0) return;
  const names = someNames(others.map((path) => displayName(system, path)));
  const [are, them] = others.length === 1 ? ['is', 'it'] : ['are', 'them'];
  notify(
    system,
    `${names} ${are} left out, because a folder stands for its typed inventory, while Ansible merges all its sources; to merge ${them}, ${adviseMerging(system, sources, dirname(typed), request)}`,
  );
}

/** The typed inventory and the ordinary sources of its folder, in Ansible's order. */
function listSourcesBeside(system: System, typed: string): readonly string[] {
  const folder = dirname(typed);
  // The subfolders of a whole project hold its roles and other environments.
  const searched = isWithin(folder, system.cwd)
    ? overlay(system, { listFolder: (path) => (path === folder ? system.listFolder(path) : []) })
    : system;
  const isOrdinary = (path: string): boolean =>
    !isOfPlays(system, folder, path) &&
    system.kindOf(path) === 'file' &&
    ['static', 'dynamic'].includes(findKind(readLeniently(system, path))) &&
    listTypedSources(system, [path]).length === 0;
  return listSourceFiles(searched, [folder], readIgnoredNames(readAnsibleConfig(system))).filter(
    (path) => path === typed || isOrdinary(path),
  );
}

/** Most commands with `--recursive` take each `-i` for an inventory of its own, and merge only what Ansible's setting names. */
function adviseMerging(
  system: System,
  sources: readonly string[],
  folder: string,
  { file, commandLine = '', canRecurse, mergesInventories }: FindRequest,
): string {
  const words = omitInventory(commandLine, shellWord(file ?? ''));
  const names = sources.map((path) => displayName(system, path));
  if (canRecurse !== true || mergesInventories) return `run \`${commandFor(names)(words)}\``;
  const name = fileWord(displayName(system, folder));
  return `set \`inventory = ${name}\` in \`ansible.cfg\`, and do not name the folder here`;
}

function omitInventory(commandLine: string, word: string): string {
  const forms = [` -i ${word} `, ` --inventory ${word} `, ` --inventory=${word} `, ` -i${word} `];
  const line = `${commandLine} `;
  return line.replace(forms.find((form) => line.includes(form)) ?? ` ${word} `, ' ').trimEnd();
}
