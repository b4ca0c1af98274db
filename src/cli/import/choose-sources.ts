/**
 * The sources of each environment that an import converts.
 * Loads late: only `import` needs it.
 */
import { dirname } from 'node:path';
import {
  describeEnvironment,
  describeSource,
  type Environment,
} from '../../ansible/environments/environment.js';
import {
  exists,
  isProject,
  searchBelow,
  type FoundProject,
} from '../../ansible/environments/find-project.js';
import { describeSetting } from '../../ansible/environments/inventory-setting.js';
import { listSourceFiles } from '../../ansible/environments/source-folders.js';
import { findFormat } from '../../ansible/environments/source-format.js';
import { searchForHint, suggestImports } from '../../ansible/environments/suggest-environments.js';
import { refuseRunning } from '../../ansible/ordinary/confine.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { readAnsibleConfig } from '../../formats/ansible-config/read-config.js';
import { settings } from '../../formats/ansible-config/settings.js';
import { Misuse } from '../arguments/misuse.js';
import type { ImportOptions } from './request.js';

export interface ChosenSources {
  /** For each environment, the words after `-i`. */
  readonly lists: readonly (readonly string[])[];
  /** The environments of the project that are not converted yet. */
  readonly ordinary: readonly Environment[];
  /** What the user should know about the others. */
  readonly notes: readonly string[];
}

/** Takes those of `-i`, or else of Ansible's `inventory` setting, or else the only ones of the project. Throws a `Misuse` without any. */
export function chooseSources(
  system: System,
  { sources, json, recursive, switch: switches }: ImportOptions,
): ChosenSources {
  const { environments, isComplete } = searchHere(system, recursive);
  const ordinary = environments.filter(
    ({ typed, sources: own }) => typed.length === 0 || listsHosts(system, own),
  );
  const converted = {
    lists: [],
    ordinary,
    notes: ['nothing to convert: the inventory is typed already'],
  };
  if (sources.length > 0 || json !== undefined) return { lists: [sources], ordinary, notes: [] };
  const toWords = (paths: readonly string[]): readonly string[] =>
    paths.map((path) => describeSource(system, path));
  const { usable, notes } = selectUsable(system, ordinary);
  const setting = recursive ? undefined : readAnsibleConfig(system).get(settings.DEFAULT_HOST_LIST);
  if (setting?.value.length) {
    if (findFormat(system, setting.value) === 'typed' && !listsHosts(system, setting.value)) {
      if (switches) return converted;
      throw new Misuse(
        `import requires -i SOURCE or --json FILE, because Ansible already reads a typed inventory in ${describeSetting(system, setting)}`,
      );
    }
    const hint =
      usable.length > 1
        ? ['the project has other environments; `inventory-script import -r` converts each']
        : [];
    return { lists: [toWords(setting.value)], ordinary, notes: hint };
  }
  if ((usable.length === 1 && isComplete) || (recursive && usable.length > 0))
    return { lists: usable.map((environment) => toWords(environment.sources)), ordinary, notes };
  if (environments.length > 0 && ordinary.length === 0 && (recursive || switches)) return converted;
  if (recursive)
    throw new Misuse(['there is no ordinary inventory to convert', ...notes].join('; '));
  throw askForSource(system, usable.length);
}

/** Outside a project, as in a home folder, a long search would only delay the answer. */
function searchHere(system: System, isAsked: boolean): FoundProject {
  const search = isAsked || isProject(system, system.cwd) ? searchBelow : searchForHint;
  return search(system, system.cwd);
}

/** `choices` is the number of environments that could be converted. */
function askForSource(system: System, choices: number): Misuse {
  const all = choices > 1 ? '`inventory-script import -r` converts each' : [];
  return new Misuse(
    ['import requires -i SOURCE or --json FILE', suggestImports(system) ?? [], all]
      .flat()
      .join('; '),
  );
}

/** The environments that can be converted, and a note on each of the others. */
function selectUsable(
  system: System,
  ordinary: readonly Environment[],
): { readonly usable: readonly Environment[]; readonly notes: readonly string[] } {
  const usable: Environment[] = [];
  const notes: string[] = [];
  for (const environment of ordinary) {
    const obstacle = findObstacle(system, environment);
    if (obstacle === undefined) usable.push(environment);
    else notes.push(`not converted: \`${describeEnvironment(system, environment)}\` ${obstacle}`);
  }
  return { usable, notes };
}

/** Why an import from the working directory cannot convert the environment. */
function findObstacle(system: System, environment: Environment): string | undefined {
  const { config, isOnlyDynamic } = environment;
  if (config !== undefined && dirname(config) !== system.cwd)
    return `has other settings; run the command in \`${displayName(system, dirname(config))}\``;
  if (!exists(system, environment)) return 'does not exist';
  return isOnlyDynamic || !listsHosts(system, environment.sources)
    ? 'has no static list of hosts'
    : undefined;
}

function listsHosts(system: System, sources: readonly string[]): boolean {
  return listSourceFiles(system, sources).some((path) => isStatic(system, path));
}

/** Whether a file of a source lists hosts in one of Ansible's own formats. */
export function isStatic(system: System, path: string): boolean {
  return findFormat(system, [path]) !== 'typed' && refuseRunning(system, [path]).length === 0;
}
