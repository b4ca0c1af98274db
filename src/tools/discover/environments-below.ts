/**
 * Finds the environments below a folder that has no inventory of its own, to suggest them.
 * Loads late: only the message about a missing inventory needs it.
 */
import { basename, dirname } from 'node:path';
import { describeSetting } from '../../ansible/environments/inventory-setting.js';
import type { Environment } from '../../ansible/environments/environment.js';
import { findEnvironments } from '../../ansible/environments/find-environments.js';
import { findFormat } from '../../ansible/environments/source-format.js';
import { openFiles } from '../../ansible/files/files.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { fileWord, shellWord } from '../../base/text/shell-word.js';
import { readAnsibleConfig } from '../../formats/ansible-config/read-config.js';
import { settings } from '../../formats/ansible-config/settings.js';
import { isInventoryName } from '../../inventory/load/recognize.js';
import type { FindRequest } from './find-inventory.js';

/** A hint is not worth a long search. */
const maxEntries = 2000;
const maxShown = 6;

/** Nearer ones come first. */
export function listEnvironmentsBelow(system: System, folder: string): readonly Environment[] {
  const files = openFiles(system);
  const skipsFolder = (path: string): boolean =>
    /^(?:roles|ansible_collections)$/.test(basename(path));
  const walk = files.walk([folder], { maxEntries, skipsFolder });
  const depthOf = ({ sources: [first = ''] }: Environment): number =>
    (isInventoryName(basename(first)) ? dirname(first) : first).split('/').length;
  return [...findEnvironments(files, folder, walk.files)].sort((a, b) => depthOf(a) - depthOf(b));
}

/** How to choose one of the environments below `folder`; undefined if there are none. */
export function suggestEnvironments(
  system: System,
  folder: string,
  { canRecurse = false, takesUnconverted = false }: FindRequest,
): string | undefined {
  const all = listEnvironmentsBelow(system, folder);
  const usable = takesUnconverted ? all : all.filter(({ typed }) => typed.length > 0);
  if (usable.length > 0)
    return `specify one of these inventories: ${listChoices(system, usable)}${canRecurse ? '; or use `--recursive` for all of them' : ''}`;
  return all.length === 0
    ? undefined
    : `this command needs an inventory in inventory-script's format; convert one of these with \`inventory-script import\`: ${listChoices(system, all)}`;
}

/** How to choose one of the unconverted environments below the working directory; undefined if there are none. */
export function suggestImports(system: System): string | undefined {
  const unconverted = listEnvironmentsBelow(system, system.cwd).filter(
    ({ typed }) => typed.length === 0,
  );
  return unconverted.length === 0 ? undefined : listChoices(system, unconverted);
}

function listChoices(system: System, environments: readonly Environment[]): string {
  const choices = [...new Set(environments.flatMap((each) => describeChoices(system, each)))];
  const rest = choices.length - maxShown;
  return choices.slice(0, maxShown).join(', ') + (rest > 0 ? ` and ${String(rest)} more` : '');
}

function describeChoices(system: System, environment: Environment): readonly string[] {
  const { sources, typed, origin, config } = environment;
  const show = (path: string): string => displayName(system.cwd, path);
  const toFlags = (paths: readonly string[]): string =>
    `\`${paths.map((path) => `-i ${shellWord(show(path))}`).join(' ')}\``;
  if (typed.length > 0)
    return typed.map((path) => toFlags([isInventoryName(basename(path)) ? dirname(path) : path]));
  // The other settings of that file matter too.
  if (origin === 'configured' && config !== undefined && dirname(config) !== system.cwd)
    return [`the one of \`${show(config)}\` (after \`cd ${fileWord(show(dirname(config)))}\`)`];
  // ansible-core 2.14 skips `hosts.ini` in a folder.
  const isFolder =
    origin === 'found' && sources.length > 1 && !sources.some((path) => path.endsWith('.ini'));
  return [toFlags(isFolder ? [dirname(sources[0] ?? '')] : sources)];
}

/** What Ansible's `inventory` setting names, if that is in Ansible's own formats. */
export function describeUnconvertedSetting(system: System): string | undefined {
  const setting = readAnsibleConfig(system).get(settings.DEFAULT_HOST_LIST);
  return setting !== undefined && findFormat(system, setting.value) === 'unconverted'
    ? describeSetting(system, setting)
    : undefined;
}
