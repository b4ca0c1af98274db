/**
 * Finds the *environment* of one inventory on each side of `diff`: the list of sources that Ansible merges for a run,
 * as in `-i hosts.ini -i cloud.yml`. The sides may differ, because a change can add or remove a source, or convert it.
 *
 * A source is either *ordinary*, in one of Ansible's own formats, or *typed*, an `inventory.yaml` of this tool. An
 * environment has all its `sources`, and lists the `typed` ones again.
 */
import { basename, dirname, isAbsolute, join } from 'node:path';
import { findRoot } from '../../analysis/playbooks/find-playbooks.js';
import type { Project } from '../../analysis/playbooks/model.js';
import { openProject } from '../../analysis/playbooks/project.js';
import type { Environment } from '../../ansible/environments/environment.js';
import { throughProgramLink } from '../../ansible/environments/configured-sources.js';
import { findFormat } from '../../ansible/environments/source-format.js';
import type { Files } from '../../ansible/files/files.js';
import { findSourceFolders } from '../../ansible/vars-files/play-settings.js';
import { fail, ok, type Result } from '../../base/data/result.js';
import { changedFiles } from '../../base/git/changed-files.js';
import type { GitFailure } from '../../base/git/repository.js';
import { overlay, type System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { inventoryNames } from '../../base/text/inventory-names.js';
import { findEnvironment } from '../../ansible/environments/find-environment.js';
import { mapBoth, type Both, sideKeys } from '../model/both.js';
import type { UncomparedFile, SideKey } from '../model/model.js';
import { systemOf, type SideOrigin } from './side.js';

export interface SideRequest {
  /** Absolute paths, or lists of hosts. Without any, the default inventory is searched. */
  readonly files: readonly string[];
  readonly scriptPath: string;
  readonly hasPassword: boolean;
}

/** Where both sides of one inventory come from. */
export interface Origins extends Both<SideOrigin> {
  /** The sources of Ansible's settings that neither side has. */
  readonly missing: readonly string[];
  /** Set once the new side has been given the files that the change moves into `.gitignore`. */
  readonly untracked?: readonly UncomparedFile[];
}

/** Whether neither side has the inventory. */
export function isAbsent({ old, new: current }: Both<SideOrigin>): boolean {
  return old.environment === undefined && current.environment === undefined;
}

/**
 * Resolves the links among the folders of a path, because Git knows its files by their real folders. A link to a file
 * is kept, since it is an inventory of its own.
 */
export function followFolders(system: System, path: string): string {
  if (!isAbsolute(path)) return path;
  return system.kindOf(path) === 'folder'
    ? system.realPath(path)
    : join(system.realPath(dirname(path)), basename(path));
}

/** Applies a function to the paths of all sources of an environment. */
export function mapSources(environment: Environment, map: (path: string) => string): Environment {
  return {
    ...environment,
    sources: environment.sources.map(map),
    typed: environment.typed.map(map),
  };
}

/** The environment that a command such as `get` would read among the files of one side; undefined if there is none. */
export function findOnSide(
  { system, revision }: Files,
  request: SideRequest,
): Result<Environment | undefined, GitFailure> {
  // An `ansible.cfg` that Git does not track applies to each revision too.
  const configs = revision?.withUntracked ?? system;
  const withSettings = overlay(system, {
    readFile: (path) => (path.endsWith('.cfg') ? configs : system).readFile(path),
  });
  const located = findEnvironment(withSettings, request);
  if (located.ok) return located;
  return located.error.cause === 'ambiguous'
    ? fail(describeAmbiguity(system, located.error.folder))
    : ok(undefined);
}

/** The error for a folder that has a typed inventory under each of its possible names. */
export function describeAmbiguity({ cwd }: System, folder: string): GitFailure {
  return {
    problem: `\`${displayName({ cwd }, folder)}\` contains both \`${inventoryNames.join('` and `')}\``,
    help: 'remove one of them, or specify the file',
  };
}

/**
 * For a side on which no inventory was found: gives it the sources of the `other` side, in the format that they have on
 * this side. Undefined if they are typed only on this side.
 */
export function borrowEnvironment({ system }: Files, other: Environment): Environment | undefined {
  if (other.typed.length === 0)
    return findFormat(system, other.sources) === 'typed' ? undefined : other;
  // A source that is typed on the other side may be ordinary on this one. It is then read without the other sources.
  const isOrdinaryHere = findFormat(system, other.typed) === 'ordinary';
  return isOrdinaryHere ? { ...other, sources: other.typed, typed: [] } : other;
}

/**
 * Drops the sources that a side lacks, because the change adds or removes them.
 * - A side has no inventory if it lacks all its sources, or a typed one.
 * - A source that neither side has stays if the command line names it, so that loading it gives an error. Otherwise it
 *   is listed as `missing`.
 */
export function dropMissingSources(origins: Both<SideOrigin>): Origins {
  // The link that `init --link` makes is replaced by the inventory that it serves.
  const environments = mapBoth(
    origins,
    ({ analysis, environment }) =>
      environment && throughProgramLink(analysis.files.system, environment),
  );
  const existsOn = (side: SideKey, path: string): boolean =>
    // A source that is no absolute path is a list of hosts, such as `web1,web2`.
    !isAbsolute(path) || systemOf(origins[side]).kindOf(path) !== undefined;
  const isNowhere = (path: string): boolean => !existsOn('old', path) && !existsOn('new', path);
  const isFromCommandLine = sideKeys.some((side) => environments[side]?.origin === 'named');
  const present = mapBoth(environments, (environment, side): SideOrigin => {
    const exists = (path: string): boolean => existsOn(side, path);
    if (!environment?.sources.some(exists) || !environment.typed.every(exists))
      return { ...origins[side], environment: undefined };
    const sources = environment.sources.filter(
      (path) => exists(path) || (isFromCommandLine && isNowhere(path)),
    );
    return { ...origins[side], environment: { ...environment, sources } };
  });
  // If two folders are compared and only one has the inventory, the path in the other folder is no missing source.
  const isOnOneSide = sideKeys.filter((side) => present[side].environment).length === 1;
  const allSources = new Set(sideKeys.flatMap((side) => environments[side]?.sources ?? []));
  return {
    ...present,
    missing: isFromCommandLine || isOnOneSide ? [] : [...allSources].filter(isNowhere),
  };
}

/**
 * Finds the root of the project around an environment. Its playbooks are only read when `open` is called. `borrower` is
 * the folder of a nested project that uses the inventory of an outer project. If it is set, only the playbooks in that
 * folder count.
 */
export function locateProject(
  system: System,
  files: Files,
  { sources, config, borrower: within }: Environment,
): { readonly root: string; readonly open: () => Project } {
  const configured = files.withConfig(config);
  const folder = system.realPath(findSourceFolders(files.system, sources)[0] ?? system.cwd);
  const root = findRoot(system, folder, configured.config());
  return { root, open: () => openProject(configured, { inventories: sources, root, within }) };
}

/** The absolute paths that Git shows as changed; none if no side is a revision. */
export async function askGitForChanges(
  system: System,
  origins: Both<SideOrigin>,
): Promise<Result<readonly string[], GitFailure>> {
  // With a single revision, `to` is undefined, which means the working tree.
  const [from, to] = [origins.old, origins.new].filter(({ commit }) => commit !== undefined);
  if (from?.commit === undefined) return ok([]);
  if (from.repository === undefined) throw new Error('a revision has no repository');
  return await changedFiles(system, from.repository, from.commit, to?.commit);
}

/** The files from which each side is read. */
export function filesOfOrigins(origins: Both<SideOrigin>): Both<Files> {
  return mapBoth(origins, ({ analysis }) => analysis.files);
}
