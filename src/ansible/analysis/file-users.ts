/**
 * Who reaches a file: the plays that run, render or load it, and the variables that name it. It may
 * find too many, but never too few.
 */
import { memo, once } from '../../base/data/memo.js';
import { isWithin } from '../../base/source/relative-path.js';
import type { Play, Project } from '../playbooks/model.js';
import {
  indexNamers,
  listReaders,
  mayNameFiles,
  type Namer,
  type NamerSearch,
  type Origins,
} from './file-namers.js';
import { findDirectUse, type FileUse, type FileUser } from './loaded-places.js';

export type { FileUse, FileUser };

export function isPlay(user: FileUser): user is Play {
  return typeof user === 'object' && 'node' in user;
}

/** `sources` are the files of the inventory. The function takes the real path of a file or folder. */
export function openFileUses(
  project: Project,
  sources: readonly string[],
): (path: string) => FileUse | undefined {
  const { files, root, inventoryFolders } = project;
  const ownFiles = new Set(sources.map((path) => files.system.realPath(path)));
  const uses = new Map<string, FileUse | undefined>();
  const findDirect = (path: string): FileUse | undefined =>
    memo(uses, path, () =>
      ownFiles.has(path)
        ? { users: ['all'], kind: 'variables', role: undefined }
        : findDirectUse(project, path),
    );
  const searches = once(() => [
    searchProject(project),
    indexNamers(
      files.all,
      root,
      [...ownFiles].filter((path) => !mayNameFiles(path) || !isWithin(root, path)),
    ),
  ]);
  const everywhere = once(() => [
    ...new Set([root, ...inventoryFolders, ...project.plays.map(({ folder }) => folder.path)]),
  ]);
  const origins = new Map<string, Origins>();
  const findOrigins = (file: string): Origins => {
    const { users = [], role } = findDirect(file) ?? {};
    const folders = users.flatMap((user) => (isPlay(user) ? user.folder.path : []));
    const isOfPlays = folders.length > 0 && folders.length === users.length;
    return {
      role,
      folders: isOfPlays ? [...new Set([...folders, ...inventoryFolders])] : everywhere(),
    };
  };
  const originsOf = (file: string): Origins => memo(origins, file, findOrigins);
  const listNamers = (path: string): readonly Namer[] =>
    searches().flatMap((search) => search(path, originsOf));
  const find = (path: string): FileUse | undefined => {
    const direct = findDirect(path);
    // `{{ name }}.yml` fits the playbooks beside it, but does not mean them.
    if (direct?.kind === 'playbook' || direct?.kind === 'settings') return direct;
    const users = new Set(direct?.users);
    const chain = new Set([path]);
    // A vague word mostly names the role that has the file.
    const counts = ({ isVague }: Namer): boolean => !isVague || direct === undefined;
    let readsText = false;
    for (const named of chain)
      for (const namer of listNamers(named).filter(counts)) {
        const use = findDirect(namer.file);
        if (use === undefined) chain.add(namer.file);
        for (const user of narrowToPlay(use?.users ?? [], namer)) users.add(user);
        readsText ||= use !== undefined && namer.readsText;
      }
    if (users.size === 0) return undefined;
    const kind = readsText ? 'content' : (direct?.kind ?? 'content');
    return { users: [...users], kind, role: direct?.role };
  };
  const answers = new Map<string, FileUse | undefined>();
  return (path) => memo(answers, path, find);
}

/** A name in a play is not one of the other plays of its playbook. */
function narrowToPlay(users: readonly FileUser[], { file, range }: Namer): readonly FileUser[] {
  const isAround = ({ node: { source, start } }: Play): boolean =>
    range !== undefined && source.path === file && range.start <= start && start < range.end;
  const own = users.filter((user) => isPlay(user) && isAround(user));
  return own.length === 0 ? users : own;
}

/** All environments of a project share the search. */
function searchProject({ files: { all }, root }: Project): NamerSearch {
  return all.keep(searchProject, root, () => indexNamers(all, root, listReaders(all, root)));
}
