/** Finds what an inventory is on each side of `diff`, where it may have other sources or another format. */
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
import { mapBoth, type Both } from '../model/both.js';
import type { UncomparedFile } from '../model/model.js';
import type { SideOrigin } from './side.js';

export interface SideRequest {
  /** Absolute paths, or lists of hosts. Without any, the default inventory is searched. */
  readonly files: readonly string[];
  readonly scriptPath: string;
  readonly hasPassword: boolean;
}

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

/** The files of a revision are known by their real folders. A link to a file is an inventory of its own. */
export function followFolders(system: System, path: string): string {
  if (!isAbsolute(path)) return path;
  return system.kindOf(path) === 'folder'
    ? system.realPath(path)
    : join(system.realPath(dirname(path)), basename(path));
}

/** The environment that `get` would read there; undefined if there is none. */
export function findOnSide(
  { system, revision }: Files,
  request: SideRequest,
): Result<Environment | undefined, GitFailure> {
  const withSettings = overlay(system, {
    readFile: (path) =>
      ((path.endsWith('.cfg') ? revision?.withUntracked : undefined) ?? system).readFile(path),
  });
  const located = findEnvironment(withSettings, request);
  if (located.ok) return located;
  return located.error.cause === 'ambiguous'
    ? fail(describeAmbiguity(system, located.error.folder))
    : ok(undefined);
}

export function describeAmbiguity({ cwd }: System, folder: string): GitFailure {
  return {
    problem: `\`${displayName({ cwd }, folder)}\` contains both \`${inventoryNames.join('` and `')}\``,
    help: 'remove one of them, or specify the file',
  };
}

/** The environment of the other side, in the format that these files have here. */
export function borrowEnvironment({ system }: Files, other: Environment): Environment | undefined {
  const sources = other.typed.length > 0 ? other.typed : other.sources;
  const format = findFormat(system, sources);
  if (format === 'typed' && other.typed.length === 0) return undefined;
  const typed = format === 'ordinary' ? [] : other.typed;
  return { ...other, sources: typed.length > 0 ? other.sources : sources, typed };
}

/**
 * Drops the sources that a side lacks, because they were added or removed. One that the command line
 * names beside others, and that neither side has, stays and is an error.
 */
export function dropMissingSources(written: Both<SideOrigin>): Origins {
  const origins = mapBoth(written, (origin) => ({
    ...origin,
    environment:
      origin.environment && throughProgramLink(origin.analysis.files.system, origin.environment),
  }));
  const all = [origins.old, origins.new].flatMap(({ environment }) => environment?.sources ?? []);
  const lacking = mapBoth(
    origins,
    ({ analysis, environment }) =>
      new Set(
        [...all, ...(environment?.typed ?? [])].filter(
          (path) => isAbsolute(path) && analysis.files.system.kindOf(path) === undefined,
        ),
      ),
  );
  const isNowhere = (path: string): boolean => lacking.old.has(path) && lacking.new.has(path);
  const isNamed = [origins.old, origins.new].some(
    ({ environment }) => environment?.origin === 'named',
  );
  const present = mapBoth(origins, (origin, key): SideOrigin => {
    const { environment } = origin;
    const exists = (path: string): boolean => !lacking[key].has(path);
    if (!environment?.sources.some(exists) || !environment.typed.every(exists))
      return { ...origin, environment: undefined };
    const sources = environment.sources.filter(
      (path) => exists(path) || (isNamed && isNowhere(path)),
    );
    return { ...origin, environment: { ...environment, sources } };
  });
  // Of two folders, each has its own path for an inventory that only one has.
  const isLone = !present.old.environment !== !present.new.environment;
  return { ...present, missing: isNamed || isLone ? [] : [...new Set(all.filter(isNowhere))] };
}

/** The project around an environment, which is read only when it is opened. */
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
  const [from, to] = [origins.old, origins.new].filter(({ commit }) => commit !== undefined);
  if (from?.commit === undefined) return ok([]);
  if (from.repository === undefined) throw new Error('a revision has no repository');
  return await changedFiles(system, from.repository, from.commit, to?.commit);
}
