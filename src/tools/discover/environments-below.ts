/**
 * Finds the environments below a folder that has no inventory of its own, to use or suggest them.
 * Loads late: only a command that is given no inventory needs it.
 */
import { basename, dirname } from 'node:path';
import { describeSetting } from '../../ansible/environments/inventory-setting.js';
import type { Environment } from '../../ansible/environments/environment.js';
import { findEnvironments } from '../../ansible/environments/find-environments.js';
import { findFormat } from '../../ansible/environments/source-format.js';
import { openFiles } from '../../ansible/files/files.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { isWithin } from '../../base/source/relative-path.js';
import { fileWord, shellWord } from '../../base/text/shell-word.js';
import { readAnsibleConfig } from '../../formats/ansible-config/read-config.js';
import { settings } from '../../formats/ansible-config/settings.js';
import { isInventoryName } from '../../inventory/load/recognize.js';
import type { FindRequest } from './find-inventory.js';

/** A hint is not worth a long search. */
const maxSuggested = 2000;
const maxSearched = 50_000;
const maxShown = 6;

/** Nearer ones come first. */
export function listEnvironmentsBelow(system: System, folder: string): readonly Environment[] {
  return search(system, folder, maxSuggested).environments;
}

/** The one environment below the working directory. Undefined if there may be another. */
export function findOnlyEnvironment(system: System): Environment | undefined {
  const { environments, isComplete } = search(system, system.cwd, maxSearched);
  const [only, other] = environments;
  const exists = only?.sources.every((source) => system.kindOf(source) !== undefined);
  return isComplete && other === undefined && exists && !only?.isOnlyDynamic ? only : undefined;
}

function search(
  system: System,
  folder: string,
  maxEntries: number,
): { readonly environments: readonly Environment[]; readonly isComplete: boolean } {
  const files = openFiles(system);
  const skipsFolder = (path: string): boolean =>
    /^(?:roles|ansible_collections)$/.test(basename(path));
  const walk = files.walk([folder], { maxEntries, skipsFolder });
  const depthOf = ({ sources: [first = ''] }: Environment): number =>
    (isInventoryName(basename(first)) ? dirname(first) : first).split('/').length;
  const environments = findEnvironments(files, folder, walk.files).toSorted(
    (a, b) => depthOf(a) - depthOf(b),
  );
  return { environments, isComplete: walk.isComplete };
}

/** How to choose one of the environments below `folder`; undefined if there are none. */
export function suggestEnvironments(
  system: System,
  folder: string,
  { canRecurse = false, takesUnconverted = false, commandLine }: FindRequest,
): string | undefined {
  const all = listEnvironmentsBelow(system, folder);
  const usable = takesUnconverted ? all : all.filter(({ typed }) => typed.length > 0);
  if (usable.length > 0)
    return `${commandLine ? 'run one of these' : 'specify one of these inventories'}: ${listChoices(system, usable, commandLine)}${canRecurse ? '; or use `--recursive` for all of them' : ''}`;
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

function listChoices(
  system: System,
  environments: readonly Environment[],
  commandLine?: string,
): string {
  const choices = [
    ...new Set(environments.flatMap((each) => describeChoices(system, each, commandLine))),
  ];
  const rest = choices.length - maxShown;
  return choices.slice(0, maxShown).join(', ') + (rest > 0 ? ` and ${String(rest)} more` : '');
}

function describeChoices(
  system: System,
  environment: Environment,
  commandLine = '',
): readonly string[] {
  const { sources, typed, origin, config } = environment;
  const show = (path: string): string => displayName(system.cwd, path);
  // The other settings of that file matter too.
  const home = config === undefined ? system.cwd : dirname(config);
  const isElsewhere = home !== system.cwd && isWithin(system.cwd, home);
  const move = isElsewhere && commandLine !== '' ? `cd ${fileWord(show(home))} && ` : '';
  const toFlags = (paths: readonly string[]): string => {
    const flags = paths.map(
      (path) => `-i ${shellWord(displayName(move ? home : system.cwd, path))}`,
    );
    const words = commandLine === '' ? flags : [`${move}inventory-script`, ...flags, commandLine];
    return `\`${words.join(' ')}\``;
  };
  if (typed.length > 0)
    return typed.map((path) => toFlags([isInventoryName(basename(path)) ? dirname(path) : path]));
  if (origin === 'configured' && config !== undefined && home !== system.cwd)
    return [
      move
        ? toFlags([])
        : `the one of \`${show(config)}\` (after \`cd ${fileWord(show(dirname(config)))}\`)`,
    ];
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
