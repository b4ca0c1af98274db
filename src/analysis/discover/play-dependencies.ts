/** The files and folders through which the playbooks of a project change what its hosts get. */
import { basename, dirname, join } from 'node:path';
import { isPlaybook, mayBeReached } from '../file-users/may-be-reached.js';
import { findRoot } from '../playbooks/find-playbooks.js';
import { isSkippedFolder, walkOutsideRoles } from '../playbooks/project-walk.js';
import { listLoadedFiles } from '../playbooks/loaded-files.js';
import type { Project } from '../playbooks/model.js';
import { openProject } from '../playbooks/project.js';
import { contentsOf } from '../playbooks/scopes.js';
import { describeServices } from '../playbooks/service-plays.js';
import { varsKinds } from '../../inventory/vars-files/vars-folder.js';
import { memo } from '../../base/data/memo.js';
import type { System } from '../../base/platform/system.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import { isWithin } from '../../base/source/relative-path.js';
import { readAnsibleConfig } from '../../formats/ansible-config/read-config.js';
import type { Service } from '../../inventory/model/inventory.js';
import { openProjectFiles } from '../playbooks/project-files.js';
import { listOwnFiles } from '../playbooks/service-code.js';
import type { Files } from '../../ansible/files/files.js';
import type { Environment } from '../../ansible/environments/environment.js';
import { findSourceFolders } from '../../ansible/vars-files/play-settings.js';
import { findVarsParent } from '../../ansible/files/path-kind.js';

interface PlayDependencies {
  /** The variables folders beside the playbooks, and the files of such folders that plays load by name. */
  readonly variables: readonly string[];
  /** The playbooks, roles and other files of the named playbooks. */
  readonly others: readonly string[];
}

export interface PlayDependencyLister {
  ofPlaybooks(environment: Environment): PlayDependencies;
  /** Returns a function that lists those of the paths that any play or role of an environment's project may use. */
  among(paths: readonly string[]): (environment: Environment) => readonly string[];
  /** The roles and other files of the services of a typed inventory. */
  ofServices(inventory: string, services: readonly Service[]): readonly string[];
}

/**
 * Playbooks are searched only if a variables folder has changed, and once for all environments that
 * see the same ones. Which hosts a play applies to is not checked.
 */
export function playDependencyLister(
  all: Files,
  machine: System,
  playbooks: readonly string[],
  isChanged: (path: string) => boolean,
): PlayDependencyLister {
  const { system } = all;
  const machineConfig = readAnsibleConfig(machine);
  const results = new Map<string, PlayDependencies>();
  const hasChangedVars = (root: string): boolean => {
    const files = openProjectFiles(all, [root]);
    return walkOutsideRoles(all, root)
      .varsParents.flatMap((parent) => varsKinds.map((kind) => join(parent, kind)))
      .some((folder) => isChanged(folder) || files.listFiles(folder).some(isChanged));
  };
  const locate = ({ sources, config }: Environment): { folder: string; root: string } => {
    const folder = machine.realPath(findSourceFolders(system, sources)[0] ?? system.cwd);
    const settings = config === undefined ? machineConfig : all.withConfig(config).config();
    return { folder, root: findRoot(machine, folder, settings) };
  };
  return {
    among(paths) {
      const byRoot = new Map<string, readonly string[]>();
      const listIn = (root: string): readonly string[] =>
        paths.filter((path) => {
          const file = join(system.realPath(dirname(path)), basename(path));
          return isWithin(root, file) && mayBeReached(all, root, [], file);
        });
      return (environment) =>
        paths.length === 0 ? [] : memo(byRoot, locate(environment).root, listIn);
    },
    ofPlaybooks(environment) {
      const { sources, config } = environment;
      const { folder, root } = locate(environment);
      const skipped = pathAndParents(folder).find((parent) => isSkippedFolder(system, parent));
      return memo(results, [root, skipped, config].join('\n'), () => {
        if (playbooks.length === 0 && !hasChangedVars(root)) return { variables: [], others: [] };
        const configured = all.withConfig(config);
        const project = openProject(configured, { inventories: sources, root, playbooks });
        return {
          variables: listVariables(project),
          others: project.isNamed ? listPlayFiles(project) : [],
        };
      });
    },
    ofServices(inventory, services) {
      const plays = describeServices(inventory, services, () => []);
      if (plays.length === 0) return [];
      const root = findRoot(machine, machine.realPath(dirname(inventory)), machineConfig);
      const request = { inventories: [inventory], root, services: plays, isSearched: false };
      return listPlayFiles(openProject(all, request));
    },
  };
}

/** Whether the project of any of the environments has a playbook. */
export function hasPlaybooks(all: Files, environments: readonly Environment[]): boolean {
  const { system } = all;
  const roots = environments.map(({ sources, config }) => {
    const folder = system.realPath(findSourceFolders(system, sources)[0] ?? system.cwd);
    return findRoot(system, folder, all.withConfig(config).config());
  });
  return [...new Set(roots)].some((root) =>
    walkOutsideRoles(all, root).files.some((path) => isPlaybook(all, path)),
  );
}

/** The files are listed beside their folders, because a link among them can lead elsewhere. */
function listVariables(project: Project): readonly string[] {
  const { files, plays, gaps } = project;
  const unread = gaps
    .filter(({ kind }) => kind === 'invalid')
    .map(({ span }) => dirname(span.source.path));
  const folders = [...new Set([...plays.map(({ folder }) => folder.path), ...unread])].flatMap(
    (parent) => varsKinds.map((kind) => join(parent, kind)),
  );
  const loaded = listLoadedFiles(project).flatMap(({ paths }) => paths);
  return [
    ...folders,
    ...folders.flatMap((folder) => files.listFiles(folder)),
    ...loaded.filter((path) => findVarsParent(project, path) !== undefined),
  ];
}

function listPlayFiles(project: Project): readonly string[] {
  const scopes = project.plays.flatMap((play) => contentsOf(project, play).scopes);
  return [
    ...new Set([
      ...project.playbooks.map(({ path }) => path),
      ...project.plays.flatMap(({ node, importVars, service }) =>
        service ? [] : [node, ...importVars].map(({ source }) => source.path),
      ),
      ...scopes.flatMap(({ use, taskFiles }) => [...taskFiles, ...(use ? [use.role.path] : [])]),
      ...scopes.flatMap((scope) => (scope.play.service ? listOwnFiles(project, scope) : [])),
      ...listLoadedFiles(project).flatMap(({ how, paths }) => (how === 'lookup' ? [] : paths)),
    ]),
  ];
}
