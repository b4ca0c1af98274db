/**
 * Finds the environments that changed files can affect, for `affected` and `--changed`. An environment is a list of
 * inventory sources that Ansible merges, such as those of staging:
 *
 *     staging/group_vars/web.yml    affects staging, in the role `variables`
 *     ansible.cfg                   affects each environment that uses it, in the role `settings`
 *
 * A *role* here is no role of Ansible, but the reason for a dependency. This file lists the paths that each environment
 * depends on, and compares them with the changed paths. Nothing runs, not even Ansible.
 */
import { listExtraFiles } from '../../ansible/vars-files/extra-vars.js';
import { dirname, isAbsolute, join } from 'node:path';
import type { Environment } from '../../ansible/environments/environment.js';
import { listSourceFiles, readIgnoredNames } from '../../ansible/environments/source-folders.js';
import { openFiles, type Files } from '../../ansible/files/files.js';
import { listParentFolders, readPlaySettings } from '../../ansible/vars-files/play-settings.js';
import { byCodePoint } from '../../base/data/order.js';
import type { System } from '../../base/platform/system.js';
import { displayName, runFolder } from '../../base/source/display-name.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import type { FileStore } from '../../inventory/load/file-store.js';
import { changeFinder, followBrokenLinks, withRemovedFiles } from './changed-paths.js';
import type { Dependencies, Role } from './dependencies.js';
import { playDependencyLister, type PlayDependencyLister } from './play-dependencies.js';
import { listTypedDependencies } from './typed-dependencies.js';
import { isNeverInventory } from '../../ansible/files/file-kind.js';
import { environmentOf } from './member.js';
import { varsFoldersIn } from '../vars-use/vars-paths.js';
import { listInFolder } from '../playbooks/collections.js';

/** A changed file, by its display name, with the reason why an environment depends on it. */
export interface AffectingFile {
  readonly file: string;
  readonly role: Role;
}

/** How much of the playbooks counts as a dependency. */
interface PlayScope {
  /** All variables of these playbooks count, and not only those in `group_vars` and `host_vars`. */
  readonly playbooks?: readonly string[];
  /** True if any playbook, role or template of the project counts, as it does for `lint`. */
  readonly readsPlays?: boolean | undefined;
  /** The real file system, if the files are those of a Git revision. */
  readonly machine?: System;
}

interface AffectedSearch {
  /** Lists the removed files as if they still existed. */
  readonly files: Files;
  readonly store: FileStore;
  readonly isRemoved: (path: string) => boolean;
  readonly hasRemovals: boolean;
  /** The files of `-e`. */
  readonly extraFiles: readonly string[];
  readonly plays: PlayDependencyLister;
}

/**
 * Maps each affected environment to the changed files that it depends on, keeping the order of
 * `environments`. All paths are absolute. Changed paths may be folders, or may no longer exist.
 */
export function affectedEnvironments(
  present: Files,
  environments: readonly Environment[],
  changed: readonly string[],
  { playbooks = [], readsPlays = false, machine = present.system }: PlayScope = {},
): ReadonlyMap<Environment, readonly AffectingFile[]> {
  if (changed.length === 0) return new Map();
  // A removed file must be found to count as a dependency, so the search sees it as if it still existed.
  const system = withRemovedFiles(present.system, changed);
  // `withRemovedFiles` returns the same object if no file was removed.
  const hasRemovals = system !== present.system;
  const files = hasRemovals ? openFiles(system, present.texts) : present;
  // Gives the changed paths that concern a dependency.
  const changesAt = changeFinder(system, changed);
  const search: AffectedSearch = {
    files,
    store: { ...present.store(), system },
    // Only a removed path exists in `system`, but not among the present files.
    isRemoved: (path) => system.kindOf(path) !== present.system.kindOf(path),
    hasRemovals,
    extraFiles: listExtraFiles(present),
    plays: playDependencyLister(files, machine, playbooks, (path) => changesAt(path).length > 0),
  };
  // First, each environment gets the changed paths that it depends on, each with the first role that leads to it.
  const changes = environments.map((environment) => {
    const roles = new Map<string, Role>();
    for (const [role, dependencies] of listDependencies(search, environment)) {
      const paths = dependencies.flatMap((path) => [path, ...followBrokenLinks(system, path)]);
      for (const path of paths.flatMap(changesAt)) if (!roles.has(path)) roles.set(path, role);
    }
    return { environment, roles };
  });
  // Then, with `readsPlays`, it also gets the changed files that any play of its project may use. A file that belongs
  // to some environment, such as its inventory, is not counted as a file of the plays.
  const isFileOfEnvironment = (path: string): boolean =>
    changes.some(({ roles }) => roles.has(path) && roles.get(path) !== 'play');
  const listChangedPlayFiles = search.plays.among(
    readsPlays ? changed.filter((path) => !isFileOfEnvironment(path)) : [],
  );
  return new Map(
    changes.flatMap(({ environment, roles }) => {
      for (const path of listChangedPlayFiles(environment)) roles.set(path, 'play');
      const affecting = [...roles]
        .map(([path, role]) => ({ file: displayName(system, path), role }))
        .sort((a, b) => byCodePoint(a.file, b.file));
      return affecting.length === 0 ? [] : [[environment, affecting] as const];
    }),
  );
}

/** The paths that an environment depends on, by their roles. If a path is listed twice, its first role counts. */
function listDependencies(search: AffectedSearch, environment: Environment): Dependencies {
  const { files, store, plays } = search;
  const typed = environment.typed.map((path) => ({ path, ...listTypedDependencies(store, path) }));
  // Some commands read a typed inventory alone, with the settings of the working directory. So the environment is read
  // once as it is, and once for each of its typed inventories.
  const readings = [environment, ...environment.typed.map(environmentOf)];
  const ofPlays = [...new Set(readings.map((reading) => plays.ofPlaybooks(reading)))];
  const varsFolders = [...new Set(readings.flatMap((reading) => listVarsFolders(files, reading)))];
  return [
    // A typed inventory, which has this tool's own format, and the files that it names, such as includes.
    ...typed.flatMap(({ own }) => own),
    ['inventory', listInventoryFiles(search, environment)],
    ['inventory', listRemovedSiblings(search, environment)],
    ['variables', varsFolders],
    ['variables', search.extraFiles],
    ['variables', varsFolders.flatMap((folder) => listFilesIn(search, folder))],
    ['variables', ofPlays.flatMap(({ variables }) => variables)],
    ['settings', readings.flatMap((reading) => listConfigs(search, reading))],
    ['play', ofPlays.flatMap(({ others }) => others)],
    ['play', typed.flatMap(({ path, services }) => plays.ofServices(path, services))],
    // Upstreams are the other inventories whose exported values a typed one reads.
    ...typed.flatMap(({ ofUpstreams }) => ofUpstreams),
  ];
}

/**
 * The files of the sources. A source that is a list of hosts, such as `web1,web2`, has none. A dangling link in a
 * folder counts only if files were removed, since it may have led to one.
 */
function listInventoryFiles(
  { files, hasRemovals }: AffectedSearch,
  { sources, config }: Environment,
): readonly string[] {
  const { system } = files;
  const ignored = readIgnoredNames(files.withConfig(config).config());
  return listSourceFiles(system, sources.filter(isAbsolute), ignored).filter(
    (path) => hasRemovals || sources.includes(path) || system.kindOf(path) !== undefined,
  );
}

/**
 * The removed files in the folder of an environment that was discovered, and not named. Each may have been one of its
 * sources.
 */
function listRemovedSiblings(
  { files: { system }, hasRemovals, isRemoved }: AffectedSearch,
  { sources: [source], typed, origin }: Environment,
): readonly string[] {
  if (!hasRemovals || source === undefined || origin !== 'found' || typed.length > 0) return [];
  const folder = dirname(source);
  const paths = listInFolder(system, folder);
  return paths.filter(
    (path) => isRemoved(path) && system.kindOf(path) === 'file' && !isNeverInventory(path),
  );
}

/** The files in a variables folder, since a link among them can lead out of it. A dangling link may have led to a removed file. */
function listFilesIn({ files, hasRemovals }: AffectedSearch, folder: string): readonly string[] {
  const paths = files.keep(listFilesIn, folder, () => files.walk([folder], { followsLinks: true }));
  return paths.files.filter((path) => hasRemovals || files.system.kindOf(path) !== undefined);
}

function listVarsFolders(files: Files, { sources, typed, config }: Environment): readonly string[] {
  const configured = files.withConfig(config);
  const play = readPlaySettings(configured.system, sources, undefined, configured.config());
  // Without settings, `ansible-inventory` takes the working directory for that of the playbooks.
  const playbookFolder =
    play.playbookFolder ?? (typed.length === 0 ? runFolder(files.system) : undefined);
  return listParentFolders({ ...play, playbookFolder }).flatMap(varsFoldersIn);
}

/** The `ansible.cfg` that applies, and those that may have applied until they were removed. */
function listConfigs(
  { files, isRemoved }: AffectedSearch,
  { sources, config = files.config().file?.path }: Environment,
): readonly string[] {
  const folders = sources.filter(isAbsolute).flatMap((source) => pathAndParents(dirname(source)));
  const possible = [runFolder(files.system), ...folders].map((folder) =>
    join(folder, 'ansible.cfg'),
  );
  return [...(config === undefined ? [] : [config]), ...possible.filter(isRemoved)];
}
