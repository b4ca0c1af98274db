/**
 * Opens a project: finds its playbooks, and reads their plays and imports. Roles and other files are
 * read only when a question needs them. Nothing of the project runs.
 */
import { dirname, join, resolve } from 'node:path';
import { memo } from '../../base/data/memo.js';
import { workTreeOf } from '../../base/git/work-tree.js';
import { displayName } from '../../base/source/display-name.js';
import { isWithin } from '../../base/source/relative-path.js';
import type { MapNode, Node } from '../../formats/yaml/node.js';
import { findSourceFolders } from '../vars-files/play-settings.js';
import { mapsOf, textOf } from './fields.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import { findPlaybookFiles, findRoot } from './find-playbooks.js';
import { installedContentTest } from './installed-content.js';
import { findCollectionAround, findCollectionPlaybook } from './collections.js';
import { openPlaybookFolder } from './locations.js';
import type { Play, PlaybookFolder, Project, RunCollections, ServicePlay } from './model.js';
import { isTemplated, replaceTemplates } from './name-pattern.js';
import { shortPluginName } from '../../base/text/ansible-names.js';
import { noteWrongKind, openProjectFiles, type ProjectFiles } from './project-files.js';
import type { Files } from '../files/files.js';

export interface ProjectRequest {
  /** The sources of the inventory, as after `-i`. */
  readonly inventories: readonly string[];
  /** The values of `--playbook`. Without any, the project is searched. */
  readonly playbooks?: readonly string[] | undefined;
  /** False to skip the search, so that only the services remain. */
  readonly isSearched?: boolean;
  /** The files of the inventory itself. */
  readonly inventoryFiles?: readonly string[];
  readonly services?: readonly ServicePlay[];
  /** The folder of the project, if it is not to be found by the usual rules. */
  readonly root?: string | undefined;
  /** The real paths of more folders that may be read. */
  readonly otherRoots?: readonly string[];
}

/** Equal requests give the same project, until a file changes. */
export function openProject(all: Files, { services = [], ...request }: ProjectRequest): Project {
  const { inventories, playbooks = [], isSearched, inventoryFiles, root, otherRoots } = request;
  const key = [
    findSourceFolders(all.system, inventories),
    playbooks,
    isSearched,
    playbooks.length > 0 || inventoryFiles,
    root,
    otherRoots,
  ];
  return withServices(
    all.keep(openProject, JSON.stringify(key), () => readProject(all, request)),
    services,
  );
}

/** The roles and task files of services count like plays. */
export function withServices(project: Project, services: readonly ServicePlay[]): Project {
  const plays = services.map((play) => ({ ...play, folder: project.openFolder(play.folder) }));
  return plays.length === 0 ? project : { ...project, plays: [...project.plays, ...plays] };
}

function readProject(all: Files, request: ProjectRequest): Project {
  const { system } = all;
  const config = all.config();
  const inventoryFolders = findSourceFolders(system, request.inventories);
  const root = request.root ?? findRoot(system, inventoryFolders[0] ?? system.cwd, config);
  const named = (request.playbooks ?? []).map((path) => resolve(system.cwd, path));
  const otherRoots = named
    .map((path) => dirname(system.realPath(path)))
    .filter((folder) => !isWithin(root, folder))
    .map((folder) => workTreeOf(system, folder) ?? folder);
  const roots = [root, ...otherRoots, ...(request.otherRoots ?? [])];
  const folders = new Map<string, PlaybookFolder>();
  const openFolder = (path: string): PlaybookFolder =>
    memo(folders, system.realPath(path), (folder) =>
      openPlaybookFolder(system, folder, root, config),
    );
  /** The folders whose settings say what is installed. They are all known once the plays are read. */
  const users = new Set(inventoryFolders.map(openFolder));
  const isUsable = installedContentTest(system, roots);
  const files = openProjectFiles(all, roots, (path) =>
    [...users].some((folder) => isUsable(folder, path)),
  );
  const ownFolders = [...inventoryFolders, ...(config.file ? [dirname(config.file.path)] : [])];
  const paths =
    named.length > 0 || request.isSearched === false
      ? named
      : findPlaybookFiles(files, {
          root,
          ownFolders: ownFolders.map((folder) => system.realPath(folder)),
          otherFiles: new Set(request.inventoryFiles),
        });
  const inRun = runFolderOpener();
  const readPlays = playReader(files, (path, run) => {
    const folder = inRun(openFolder(dirname(path)), run);
    users.add(folder);
    return folder;
  });
  const playbooks = paths
    .map((path) => ({ path, plays: readPlays(path) }))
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
    isNamed: named.length > 0,
  };
}

/** Returns a function that gives the same object for equal runs, and the plain folder where the run changes nothing. */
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

/** How deeply playbooks, task files and roles may include each other. */
export const maxDepth = 64;
const maxImports = 2000;

/** The plays of a playbook, and Ansible's default collection after it has read them. */
interface ReadPlays {
  readonly plays: readonly Play[];
  readonly last: string | undefined;
}

type FolderOpener = (path: string, run?: RunCollections) => PlaybookFolder;

/** Returns a function that lists the plays of a playbook. */
function playReader(
  files: ProjectFiles,
  folderOf: FolderOpener,
): (path: string) => readonly Play[] {
  const { system } = files;
  const read = importReader(files, folderOf);
  return (path) => {
    const folder = folderOf(path);
    const hasCollections =
      system.kindOf(join(folder.path, 'collections', 'ansible_collections')) === 'folder';
    const own = findCollectionAround(system, folder, path);
    const run = { atLoad: own, atEnd: own, start: hasCollections ? folder.path : undefined };
    const { plays, last } = read(path, [], run);
    return last === own ? plays : read(path, [], { ...run, atEnd: last }).plays;
  };
}

function importReader(
  files: ProjectFiles,
  folderOf: FolderOpener,
): (path: string, importVars: readonly MapNode[], run: RunCollections) => ReadPlays {
  const { system } = files;
  const results = new Map<PlaybookFolder, Map<string, ReadPlays>>();
  const open = new Set<string>();
  let importsWithVars = 0;
  const read = (path: string, importVars: readonly MapNode[], run: RunCollections): ReadPlays => {
    const varsKey = importVars.map(({ source, start }) => `${source.path}:${start}`);
    const ofFolder = memo(results, folderOf(path, run), () => new Map<string, ReadPlays>());
    return memo(ofFolder, [system.realPath(path), ...varsKey].join('\n'), () => {
      open.add(system.realPath(path));
      const { root } = files.parseIf(path);
      if (root !== undefined && root.kind !== 'list' && root.kind !== 'null')
        noteWrongKind(files, root, 'a list of plays');
      let last = run.atLoad;
      const plays = (root?.kind === 'list' ? mapsOf(root) : []).flatMap((node): readonly Play[] => {
        const folder = folderOf(path, { ...run, atLoad: last });
        const target = node.entries.find(
          (entry) => shortPluginName(entry.key) === 'import_playbook',
        );
        const name = textOf(nodeAt(node, 'name'));
        if (target === undefined)
          return nodeAt(node, 'hosts') === undefined ? [] : [{ name, node, folder, importVars }];
        const vars = [...mapsOf(nodeAt(node, 'vars')), ...importVars];
        const next = follow(target.value, folder, vars);
        if (next === undefined) return [];
        const atLoad = findCollectionAround(system, folder, next) ?? last;
        const imported = read(next, vars, { ...run, atLoad });
        last = imported.last;
        return imported.plays;
      });
      open.delete(system.realPath(path));
      return { plays: keepFirstAndLast(plays), last };
    });
  };
  const follow = (
    target: Node,
    folder: PlaybookFolder,
    vars: readonly MapNode[],
  ): string | undefined => {
    const path = locatePlaybook(files, target, folder);
    if (path === undefined) return undefined;
    const name = displayName(system.cwd, path);
    if (open.has(system.realPath(path)))
      files.note('cycle', name, target, `the playbook \`${name}\` imports itself`);
    else if (open.size >= maxDepth || (vars.length > 0 && ++importsWithVars > maxImports))
      files.note('limit', 'imports', target, `there are too many imports to follow \`${name}\``);
    else return path;
    return undefined;
  };
  return read;
}

/** A play that runs several times keeps its first and its last position. */
function keepFirstAndLast(plays: readonly Play[]): readonly Play[] {
  const first = new Map<Play, number>();
  const last = new Map(plays.map((play, index) => [play, index]));
  return plays.filter(
    (play, index) => memo(first, play, () => index) === index || last.get(play) === index,
  );
}

function locatePlaybook(
  files: ProjectFiles,
  target: Node,
  folder: PlaybookFolder,
): string | undefined {
  // Older versions accept parameters after the name.
  const written =
    textOf(target)
      ?.trim()
      .replace(/(\.ya?ml) .*$/s, '$1') ?? '';
  const name = replaceTemplates(written, (code) => (code === 'playbook_dir' ? folder.path : '{{'));
  const plain = resolve(folder.path, name);
  const path =
    findCollectionPlaybook(files.system, folder, name) ??
    (files.system.kindOf(plain) === 'file' ? plain : undefined);
  const note = (kind: 'templated' | 'missing-playbook' | 'outside', reason: string): void => {
    files.note(kind, written, target, `the playbook \`${written}\` ${reason}`);
  };
  if (isTemplated(name)) note('templated', 'has a name that only a run decides');
  else if (path === undefined)
    note('missing-playbook', /\.ya?ml$/.test(name) ? 'does not exist' : 'is not installed');
  else if (!files.admits(path)) note('outside', 'is outside the project');
  else return path;
  return undefined;
}
