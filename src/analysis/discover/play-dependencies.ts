/**
 * Lists the files and folders through which the playbooks of a project can change what its hosts get, such as the
 * `group_vars` beside a playbook, or the roles that it uses. `affected-environments.ts` compares them with a change, to
 * tell that an edit of `playbooks/group_vars/web.yml` affects staging. An *environment*, such as staging, is a list of
 * inventory sources that Ansible merges.
 */
import { dirname } from 'node:path';
import { isPlaybook, mayBeReached } from '../file-users/may-be-reached.js';
import { findRoot } from '../playbooks/find-playbooks.js';
import { isSkippedFolder, walkOutsideRoles } from '../playbooks/project-walk.js';
import { listLoadedFiles } from '../playbooks/loaded-files.js';
import { type Project, listPlaybookFiles } from '../playbooks/model.js';
import { openProject } from '../playbooks/project.js';
import { describeServices } from '../playbooks/service-plays.js';
import { memo, oncePerKey } from '../../base/data/memo.js';
import type { System } from '../../base/platform/system.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import { isWithin } from '../../base/source/relative-path.js';
import { readAnsibleConfig, type AnsibleConfig } from '../../formats/ansible-config/read-config.js';
import type { Service } from '../../inventory/model/inventory.js';
import { openProjectFiles } from '../playbooks/project-files.js';
import { listOwnFiles } from '../playbooks/service-code.js';
import type { Files } from '../../ansible/files/files.js';
import type { Environment } from '../../ansible/environments/environment.js';
import { findSourceFolders } from '../../ansible/vars-files/play-settings.js';
import { findVarsParent } from '../../ansible/files/path-kind.js';
import { varsFoldersIn, withRealFolder } from '../vars-use/vars-paths.js';
import { listScopes } from '../playbooks/scope-files.js';

interface PlayDependencies {
  /** The variables folders beside the playbooks, and the files of such folders that plays load by name. */
  readonly variables: readonly string[];
  /** The playbooks that `--playbook` names, with their roles and other files. Empty without that flag. */
  readonly others: readonly string[];
}

export interface PlayDependencyLister {
  /** What the playbooks of an environment's project bring. */
  ofPlaybooks(environment: Environment): PlayDependencies;
  /** Returns a function that lists those of the paths that any play or role of an environment's project may use. */
  among(paths: readonly string[]): (environment: Environment) => readonly string[];
  /** The roles and other files of the services that an inventory in this tool's own format declares. */
  ofServices(inventory: string, services: readonly Service[]): readonly string[];
}

/**
 * Playbooks are searched only if a variables folder has changed, and once for all environments that see the same ones.
 * Which hosts a play applies to is not checked. `machine` is the real file system, on which the root of a project is
 * looked for, while `allFiles` may show a Git revision. `playbooks` are the values of `--playbook`.
 */
export function playDependencyLister(
  allFiles: Files,
  machine: System,
  playbooks: readonly string[],
  isChanged: (path: string) => boolean,
): PlayDependencyLister {
  const { system } = allFiles;
  const machineConfig = readAnsibleConfig(machine);
  const cache = new Map<string, PlayDependencies>();
  // Whether any `group_vars` or `host_vars` of the project has changed, outside its roles.
  const hasChangedVars = (root: string): boolean => {
    const files = openProjectFiles(allFiles, [root]);
    return walkOutsideRoles(allFiles, root)
      .varsParents.flatMap(varsFoldersIn)
      .some((folder) => isChanged(folder) || files.listFiles(folder).some(isChanged));
  };
  const locate = (environment: Environment): ProjectLocation =>
    locateProject(allFiles, environment, machine, machineConfig);
  return {
    among(paths) {
      const listUsedInRoot = oncePerKey((root) =>
        paths.filter((path) => {
          const file = withRealFolder(system, path);
          return isWithin(root, file) && mayBeReached(allFiles, root, [], file);
        }),
      );
      return (environment) => (paths.length === 0 ? [] : listUsedInRoot(locate(environment).root));
    },
    ofPlaybooks(environment) {
      const { sources, config } = environment;
      const { folder, root } = locate(environment);
      // An inventory in a folder that the search for playbooks skips may see other playbooks than the rest.
      const skippedFolder = pathAndParents(folder).find((parent) =>
        isSkippedFolder(system, parent),
      );
      return memo(cache, [root, skippedFolder, config].join('\n'), () => {
        if (playbooks.length === 0 && !hasChangedVars(root)) return { variables: [], others: [] };
        const configured = allFiles.withConfig(config);
        const project = openProject(configured, { inventories: sources, root, playbooks });
        return {
          variables: listVariables(project),
          // `isNamed` is true if the user has named the playbooks.
          others: project.isNamed ? listPlayFiles(project) : [],
        };
      });
    },
    ofServices(inventory, services) {
      // Each service becomes a play. Its hosts do not matter here, so it gets none.
      const plays = describeServices(inventory, services, () => []);
      if (plays.length === 0) return [];
      const root = findRoot(machine, machine.realPath(dirname(inventory)), machineConfig);
      const request = { inventories: [inventory], root, services: plays, isSearched: false };
      return listPlayFiles(openProject(allFiles, request));
    },
  };
}

/** The folder of an environment's first source, and the root of the project around it. */
interface ProjectLocation {
  readonly folder: string;
  readonly root: string;
}

/** `defaultConfig` applies if the environment has no `ansible.cfg` of its own. */
function locateProject(
  allFiles: Files,
  { sources, config }: Environment,
  machine: System,
  defaultConfig: AnsibleConfig,
): ProjectLocation {
  const folder = machine.realPath(
    findSourceFolders(allFiles.system, sources)[0] ?? allFiles.system.cwd,
  );
  const settings = config === undefined ? defaultConfig : allFiles.withConfig(config).config();
  return { folder, root: findRoot(machine, folder, settings) };
}

/** Whether the project of any of the environments has a playbook. */
export function hasPlaybooks(allFiles: Files, environments: readonly Environment[]): boolean {
  const roots = environments.map(
    (environment) => locateProject(allFiles, environment, allFiles.system, allFiles.config()).root,
  );
  return [...new Set(roots)].some((root) =>
    walkOutsideRoles(allFiles, root).files.some((path) => isPlaybook(allFiles, path)),
  );
}

/** Lists the variables folders and also their files, because a link among these can lead out of the folder. */
function listVariables(project: Project): readonly string[] {
  const { files, plays, gaps } = project;
  // The `gaps` are the playbooks that could not be read. A playbook with errors has no plays, but the variables folders
  // beside it count too.
  const foldersOfBrokenPlaybooks = gaps
    .filter(({ kind }) => kind === 'invalid')
    .map(({ span }) => dirname(span.source.path));
  const folders = [
    ...new Set([...plays.map(({ folder }) => folder.path), ...foldersOfBrokenPlaybooks]),
  ].flatMap(varsFoldersIn);
  const loaded = listLoadedFiles(project).flatMap(({ paths }) => paths);
  return [
    ...folders,
    ...folders.flatMap((folder) => files.listFiles(folder)),
    // The files in any `group_vars` or `host_vars` that a play loads by name.
    ...loaded.filter((path) => findVarsParent(project, path) !== undefined),
  ];
}

/** The playbooks of a project, their roles and files of tasks, and the files that they load other than by a lookup. */
function listPlayFiles(project: Project): readonly string[] {
  // A scope is the play's own tasks, or one `use` of a role in a play.
  const scopes = listScopes(project);
  return [
    ...new Set([
      ...project.playbooks.map(({ path }) => path),
      ...project.plays.flatMap(listPlaybookFiles),
      ...scopes.flatMap(({ use, taskFiles }) => [...taskFiles, ...(use ? [use.role.path] : [])]),
      ...scopes.flatMap((scope) => (scope.play.service ? listOwnFiles(project, scope) : [])),
      ...listLoadedFiles(project).flatMap(({ how, paths }) => (how === 'lookup' ? [] : paths)),
    ]),
  ];
}
