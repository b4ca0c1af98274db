/**
 * Finds the environments below a folder that has no inventory of its own, to use or suggest them.
 * Loads late: only a command that is given no inventory needs it.
 */
import { basename, dirname, join } from 'node:path';
import { describeSetting } from '../../ansible/environments/inventory-setting.js';
import type { Environment } from '../../ansible/environments/environment.js';
import { findEnvironments } from '../../ansible/environments/find-environments.js';
import { findFormat } from '../../ansible/environments/source-format.js';
import { openFiles } from '../../ansible/files/files.js';
import { overlay, type System } from '../../base/platform/system.js';
import { isVerbose } from '../../base/platform/verbosity.js';
import { displayName, runFolder } from '../../base/source/display-name.js';
import { isWithin } from '../../base/source/relative-path.js';
import { fileWord, shellWord } from '../../base/text/shell-word.js';
import { readAnsibleConfig, skipsConfigIn } from '../../formats/ansible-config/read-config.js';
import { settings } from '../../formats/ansible-config/settings.js';
import { isInventoryName } from '../../inventory/load/recognize.js';
import type { FindRequest } from './find-inventory.js';

/** A hint is not worth a long search. */
const maxSuggested = 2000;
const maxSearched = 50_000;
const maxShown = 4;

/** Nearer ones come first. */
export function listEnvironmentsBelow(system: System, folder: string): readonly Environment[] {
  return search(system, folder, isVerbose(system) ? maxSearched : maxSuggested).environments;
}

/** The one environment below `folder`. Undefined if there may be another. */
export function findOnlyEnvironment(system: System, folder: string): Environment | undefined {
  const { environments, isComplete } = search(system, folder, maxSearched);
  const [only, other] = environments;
  const isUsable = only !== undefined && exists(system, only) && !only.isOnlyDynamic;
  return isComplete && other === undefined && isUsable ? only : undefined;
}

/** False if anyone else could have planted settings or an inventory in the folder. */
export function isTrusted(system: System, folder: string): boolean {
  const machine = system.machine();
  const isOwn =
    machine.userId === undefined || machine.metadataOf(folder)?.owner === machine.userId;
  return !skipsConfigIn(system, folder) && isOwn;
}

function exists(system: System, { sources }: Environment): boolean {
  return sources.every((source) => system.kindOf(source) !== undefined);
}

function search(
  system: System,
  folder: string,
  maxEntries: number,
): { readonly environments: readonly Environment[]; readonly isComplete: boolean } {
  const files = openFiles(overlay(system, { cwd: runFolder(system) }));
  const skipsFolder = (path: string): boolean =>
    /^(?:roles|ansible_collections)$/.test(basename(path)) ||
    (system.project !== undefined && !isTrusted(system, path));
  const walk = files.walk([folder], { maxEntries, skipsFolder });
  const depthOf = ({ sources: [first = ''] }: Environment): number =>
    (isInventoryName(basename(first)) ? dirname(first) : first).split('/').length;
  const environments = findEnvironments(files, folder, walk.files).toSorted(
    (a, b) => depthOf(a) - depthOf(b),
  );
  return { environments, isComplete: walk.isComplete };
}

/**
 * How to choose one of the environments below `folder`; undefined if there are none. `meant` is the
 * one that the user must mean, which is then the only choice.
 */
export function suggestEnvironments(
  system: System,
  folder: string,
  { canRecurse = false, takesUnconverted = false, commandLine }: FindRequest,
  meant?: Environment,
): string | undefined {
  const existing = listEnvironmentsBelow(system, folder).filter((each) => exists(system, each));
  const chosen = existing.find(({ sources }) => sources[0] === meant?.sources[0]);
  const below = chosen === undefined ? existing : [chosen];
  // The search takes a file only in a place for inventories, but its name is enough for a hint.
  const named = ['hosts', 'hosts.ini', 'hosts.yml', 'hosts.yaml'].map((name) => join(folder, name));
  const byName = named
    .filter((path) => system.kindOf(path) === 'file')
    .map((path) => ({ sources: [path], typed: [], origin: 'found' as const, config: undefined }));
  const all = below.length === 0 && takesUnconverted ? byName : below;
  const usable = takesUnconverted ? all : all.filter(({ typed }) => typed.length > 0);
  if (all.length === 0) return undefined;
  if (usable.length === 0)
    return `this command needs a typed inventory; convert ${all.length > 1 ? 'one of these' : 'this one'} with \`inventory-script import\`: ${listChoices(system, all)}`;
  const choices = listChoices(system, usable, commandLine);
  const isOne = usable.length === 1 && (usable[0]?.typed.length ?? 0) < 2;
  const lead = isOne ? 'specify' : 'specify one of these inventories:';
  return `${commandLine ? 'run' : lead} ${choices}${canRecurse && !isOne ? '; or use `--recursive` for all of them' : ''}`;
}

/** How to choose one of the ordinary inventories below the working directory; undefined if there are none. */
export function suggestImports(system: System): string | undefined {
  const unconverted = listEnvironmentsBelow(system, system.cwd).filter(
    ({ typed }) => typed.length === 0,
  );
  return unconverted.length === 0 ? undefined : listChoices(system, unconverted);
}

/**
 * A command that differs from the one before only in `-i` is not repeated. The default of
 * `ansible.cfg` comes first, and scripts come last.
 */
function listChoices(
  system: System,
  environments: readonly Environment[],
  commandLine = '',
): string {
  const rank = ({ origin, config, isOnlyDynamic = false }: Environment): number =>
    origin === 'configured' && (config === undefined || dirname(config) === runFolder(system))
      ? -1
      : Number(isOnlyDynamic);
  const choices = environments
    .toSorted((a, b) => rank(a) - rank(b))
    .flatMap((each) => describeChoices(system, each));
  const distinct = [...new Map(choices.map((one) => [one.folder + one.flags, one])).values()];
  const shown = distinct.slice(0, isVerbose(system) ? undefined : maxShown);
  const texts = shown.map(({ folder, flags, text }, index) => {
    if (commandLine === '') return text;
    const before = shown[index - 1];
    if (before?.folder === folder && before.flags && flags) return `with \`${flags}\``;
    const words = [folder && `cd ${folder} &&`, 'inventory-script', flags, commandLine];
    return `\`${words.filter(Boolean).join(' ')}\``;
  });
  const rest = distinct.length - shown.length;
  const more = rest > 0 ? `; --verbose lists ${rest} more` : '';
  return texts.join(commandLine ? ', or ' : ', ') + more;
}

interface Choice {
  /** Where to run a command, as a word of the shell. Empty for the working directory. */
  readonly folder: string;
  readonly flags: string;
  /** For a message without a command. */
  readonly text: string;
}

function describeChoices(system: System, environment: Environment): readonly Choice[] {
  const { sources, typed, origin, config } = environment;
  const show = (path: string): string => displayName(system, path);
  // The other settings of that file matter too.
  const home = config === undefined ? runFolder(system) : dirname(config);
  const isElsewhere = home !== system.cwd && isWithin(runFolder(system), home);
  const folder = fileWord(show(home));
  const flagFor = (start: string, path: string): string =>
    `-i ${path === start ? '.' : shellWord(displayName({ cwd: start }, path))}`;
  const choose = (paths: readonly string[]): Choice => {
    const from = (start: string): string => paths.map((path) => flagFor(start, path)).join(' ');
    const text = `\`${from(system.cwd)}\``;
    return isElsewhere
      ? { folder, flags: from(home), text }
      : { folder: '', flags: from(system.cwd), text };
  };
  const named = typed.map((path) => (isInventoryName(basename(path)) ? dirname(path) : path));
  const isDefault = named.length === 1 && (origin === 'configured' || named[0] === home);
  if (isDefault && isElsewhere) return [{ ...choose(named), flags: '' }];
  if (named.length > 0) return named.map((path) => choose([path]));
  const text = `the one of \`${show(config ?? home)}\` (after \`cd ${folder}\`)`;
  if (origin === 'configured' && home !== system.cwd) return [{ folder, flags: '', text }];
  // ansible-core 2.14 skips `hosts.ini` in a folder.
  const isFolder =
    origin === 'found' && sources.length > 1 && !sources.some((path) => path.endsWith('.ini'));
  return [choose(isFolder ? [dirname(sources[0] ?? '')] : sources)];
}

/** What Ansible's `inventory` setting names, if that is ordinary. */
export function describeUnconvertedSetting(system: System): string | undefined {
  const setting = readAnsibleConfig(system).get(settings.DEFAULT_HOST_LIST);
  return setting !== undefined && findFormat(system, setting.value) === 'unconverted'
    ? describeSetting(system, setting)
    : undefined;
}
