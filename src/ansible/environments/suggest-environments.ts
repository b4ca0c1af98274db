/**
 * Words the environments below a folder as the flags or commands that choose them.
 * Loads late: only a command that is given no inventory needs it.
 */
import { basename, dirname, join } from 'node:path';
import { describeSetting } from './inventory-setting.js';
import type { Environment } from './environment.js';
import { exists, searchBelow, type FoundProject } from './find-project.js';
import { findFormat } from './source-format.js';
import type { System } from '../../base/platform/system.js';
import { isVerbose } from '../../base/platform/verbosity.js';
import { displayName, runFolder } from '../../base/source/display-name.js';
import { isWithin } from '../../base/source/relative-path.js';
import { fileWord, shellWord } from '../../base/text/shell-word.js';
import { readAnsibleConfig } from '../../formats/ansible-config/read-config.js';
import { settings } from '../../formats/ansible-config/settings.js';
import { isInventoryName } from '../../inventory/load/recognize.js';
import type { FindRequest } from './find-inventory.js';

/** A hint is not worth a long search. */
const maxSuggested = 2000;
const maxShown = 4;

export function searchForHint(system: System, folder: string): FoundProject {
  return searchBelow(system, folder, isVerbose(system) ? undefined : maxSuggested);
}

/** Says that a search has stopped at its limit; undefined if it has seen everything. */
function describeLimit({ system, isComplete, maxEntries }: FoundProject): string | undefined {
  if (isComplete) return undefined;
  const further = isVerbose(system) ? '' : ' (`--verbose` looks further)';
  return `the search stopped at its limit of ${maxEntries} files and folders${further}`;
}

/** For a folder in which no environment was found: what to do if that may be due to the limit, or else undefined. */
export function adviseOnStoppedSearch(system: System, folder: string): string | undefined {
  const limit = describeLimit(searchForHint(system, folder));
  return limit && `${limit}, so specify the inventory with \`-i FILE\``;
}

/** Adds that there may be other choices than those found. */
function withLimit(choices: string, search: FoundProject): string {
  const limit = describeLimit(search);
  return limit === undefined ? choices : `${choices}; there may be others, since ${limit}`;
}

/**
 * How to choose one of the environments below `folder`; undefined if there are none. `meant` is the
 * one that the user must mean, which is then the only choice.
 */
export function suggestEnvironments(
  system: System,
  folder: string,
  { canRecurse = false, takesOrdinary = false, commandLine }: FindRequest,
  meant?: Environment,
): string | undefined {
  const search = searchForHint(system, folder);
  const existing = search.environments.filter((each) => exists(system, each));
  const chosen = existing.find(({ sources }) => sources[0] === meant?.sources[0]);
  const below = chosen === undefined ? existing : [chosen];
  // The search takes a file only in a place for inventories, but its name is enough for a hint.
  const named = ['hosts', 'hosts.ini', 'hosts.yml', 'hosts.yaml'].map((name) => join(folder, name));
  const byName = named
    .filter((path) => system.kindOf(path) === 'file')
    .map((path) => ({ sources: [path], typed: [], origin: 'found' as const, config: undefined }));
  const all = below.length === 0 && takesOrdinary ? byName : below;
  const usable = takesOrdinary ? all : all.filter(({ typed }) => typed.length > 0);
  if (all.length === 0) return undefined;
  if (usable.length === 0)
    return withLimit(
      `this command needs a typed inventory; convert ${all.length > 1 ? 'one of these' : 'this one'} with \`inventory-script import\`: ${listChoices(system, all)}`,
      search,
    );
  const choices = listChoices(system, usable, commandLine);
  const isOne = usable.length === 1 && (usable[0]?.typed.length ?? 0) < 2;
  const lead = isOne ? 'specify' : 'specify one of these inventories:';
  const advice = `${commandLine ? 'run' : lead} ${choices}${canRecurse && !isOne ? '; or use `--recursive` for all of them' : ''}`;
  return chosen === undefined ? withLimit(advice, search) : advice;
}

/** What a search for ordinary inventories below the working directory gives; undefined if it is sure that there are none. */
export function suggestImports(system: System): string | undefined {
  const search = searchForHint(system, system.cwd);
  const ordinary = search.environments.filter(({ typed }) => typed.length === 0);
  return ordinary.length === 0
    ? describeLimit(search)
    : withLimit(`this project has ${listChoices(system, ordinary)}`, search);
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
export function describeOrdinarySetting(system: System): string | undefined {
  const setting = readAnsibleConfig(system).get(settings.DEFAULT_HOST_LIST);
  return setting !== undefined && findFormat(system, setting.value) === 'ordinary'
    ? describeSetting(system, setting)
    : undefined;
}
