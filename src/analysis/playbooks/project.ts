/**
 * Opens a project: finds its playbooks, and reads their plays and imports. Roles and other files are
 * read only when a question needs them. Nothing of the project runs.
 */
import { dirname, resolve } from 'node:path';
import { memo, oncePerKey } from '../../base/data/memo.js';
import { workTreeOf } from '../../base/git/work-tree.js';
import { runFolder } from '../../base/source/display-name.js';
import { isWithin } from '../../base/source/relative-path.js';
import { listExtraVars } from '../../ansible/vars-files/extra-vars.js';
import { findSourceFolders } from '../../ansible/vars-files/play-settings.js';
import { findPlaybookFiles, findRoot } from './find-playbooks.js';
import { installedContentTest } from './installed-content.js';
import { openPlaybookFolder } from './locations.js';
import type { PlaybookFolder, Project, RunCollections, ServicePlay } from './model.js';
import { playReader } from './read-playbooks.js';
import { openProjectFiles } from './project-files.js';
import type { Files } from '../../ansible/files/files.js';

export interface ProjectRequest {
  /** The sources of the inventory, as after `-i`. */
  readonly inventories: readonly string[];
  /** The values of `--playbook`. Without any, the project is searched. */
  readonly playbooks?: readonly string[] | undefined;
  /** False to skip the search for playbooks, so that only the plays of services remain. */
  readonly isSearched?: boolean;
  /** The files of the inventory itself, which the search does not take for playbooks. */
  readonly inventoryFiles?: readonly string[];
  /** The plays that stand for the services of a typed inventory. */
  readonly services?: readonly ServicePlay[];
  /** The folder of the project, if it is not to be found by the usual rules. */
  readonly root?: string | undefined;
  /** If set, only the playbooks that the search finds in this folder count. */
  readonly within?: string | undefined;
  /** The real paths of more folders that may be read. */
  readonly otherRoots?: readonly string[];
}

/** Equal requests give the same project, until a file changes. */
export function openProject(
  allFiles: Files,
  { services = [], ...request }: ProjectRequest,
): Project {
  const { inventories, playbooks = [], isSearched, inventoryFiles, root, otherRoots } = request;
  const key = [
    findSourceFolders(allFiles.system, inventories),
    playbooks,
    isSearched,
    // `inventoryFiles` matters only to the search, which does not take place if playbooks are named.
    playbooks.length > 0 || inventoryFiles,
    root,
    otherRoots,
    request.within,
  ];
  return withServices(
    allFiles.keep(openProject, JSON.stringify(key), () => readProject(allFiles, request)),
    services,
  );
}

/** The roles and task files of services count like plays. */
export function withServices(project: Project, services: readonly ServicePlay[]): Project {
  const plays = services.map((play) => ({ ...play, folder: project.openFolder(play.folder) }));
  return plays.length === 0 ? project : { ...project, plays: [...project.plays, ...plays] };
}

/** Decides which folders may be read, finds the playbooks unless the request names them, and reads their plays. */
function readProject(allFiles: Files, request: ProjectRequest): Project {
  const { system } = allFiles;
  const config = allFiles.config();
  const inventoryFolders = findSourceFolders(system, request.inventories);
  const root = request.root ?? findRoot(system, inventoryFolders[0] ?? runFolder(system), config);
  const namedPlaybooks = (request.playbooks ?? []).map((path) => resolve(system.cwd, path));
  // 1. The folders that may be read. A named playbook outside the project adds its work tree, or else its folder.
  const rootsOfOutsidePlaybooks = namedPlaybooks
    .map((path) => dirname(system.realPath(path)))
    .filter((folder) => !isWithin(root, folder))
    .map((folder) => workTreeOf(system, folder) ?? folder);
  const roots = [root, ...rootsOfOutsidePlaybooks, ...(request.otherRoots ?? [])];
  const openRealFolder = oncePerKey((path) =>
    openPlaybookFolder(allFiles, path, { root, inventoryFolders }),
  );
  const openFolder = (path: string): PlaybookFolder => openRealFolder(system.realPath(path));
  // The folders whose settings, such as `roles_path`, say where installed roles and collections lie. Step 3 adds the
  // folder of each playbook, so that `files` then admits what is installed for it.
  const playbookFolders = new Set(inventoryFolders.map(openFolder));
  const isInstalledContent = installedContentTest(system, roots);
  const extraVarsFiles = listExtraVars(allFiles).flatMap((vars) =>
    typeof vars === 'string' ? system.realPath(vars) : [],
  );
  // Outside `roots`, only the files of `-e` and the installed roles and collections may be read.
  const files = openProjectFiles(
    allFiles,
    roots,
    (path) =>
      extraVarsFiles.includes(path) ||
      [...playbookFolders].some((folder) => isInstalledContent(folder, path)),
  );
  // 2. The playbooks: the named ones, or else those that a search finds.
  const ownFolders = [...inventoryFolders, ...(config.file ? [dirname(config.file.path)] : [])];
  const playbookPaths =
    namedPlaybooks.length > 0 || request.isSearched === false
      ? namedPlaybooks
      : findPlaybookFiles(files, {
          root,
          ownFolders: ownFolders.map((folder) => system.realPath(folder)),
          otherFiles: new Set(request.inventoryFiles),
          openFolder,
        }).filter((path) => isWithin(system.realPath(request.within ?? '/'), path));
  // 3. Their plays. The reader asks for the folder of each playbook that it meets, also of an imported one.
  const withRun = runFolderOpener();
  const readPlays = playReader(files, (path, run) => {
    const folder = withRun(openFolder(dirname(path)), run);
    playbookFolders.add(folder);
    return folder;
  });
  const playbooks = playbookPaths
    .map((path) => ({ path, ...readPlays(path) }))
    .filter(({ plays }) => plays.length > 0);
  const plays = [...new Set(playbooks.flatMap((playbook) => playbook.plays))];
  return {
    root,
    files,
    inventoryFolders,
    playbooks,
    plays,
    openFolder,
    gaps: files.gaps(),
    isNamed: namedPlaybooks.length > 0,
  };
}

/**
 * Returns a function that attaches `run` to the folder of a playbook. `run` says how the other playbooks of the same
 * command change the search for roles:
 * - `atLoad` and `atEnd` are the collection in which short names are looked up first, when the play is loaded and when
 *   all plays are;
 * - `start` is the folder whose `collections/` counts.
 *
 * Equal arguments give the same object, and a run that changes nothing gives the folder itself.
 */
function runFolderOpener(): (folder: PlaybookFolder, run?: RunCollections) => PlaybookFolder {
  const folders = new Map<string, PlaybookFolder>();
  return (folder, run) => {
    if (run === undefined) return folder;
    const { atLoad, atEnd, start = folder.path } = run;
    if ((atLoad ?? atEnd) === undefined && start === folder.path) return folder;
    return memo(folders, [folder.path, atLoad, atEnd, start].join('\n'), () => ({
      ...folder,
      run,
    }));
  };
}
