/**
 * Finds the other inventories of a project that read the same `group_vars` or `host_vars`. `group_vars/db.yml` is not
 * unused just because `staging.ini` lacks the group `db`, if `production.ini` beside it has that group.
 *
 * Any file that has the form of an inventory counts, even a test or a sample that belongs to no environment. A *typed*
 * inventory is one in this tool's own format, which the command `import` makes from an *ordinary* one in Ansible's.
 */
import { basename, dirname, join } from 'node:path';
import { pushAll } from '../../base/data/arrays.js';
import { memo, once } from '../../base/data/memo.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import { isWithin } from '../../base/source/relative-path.js';
import type { Source } from '../../base/source/source.js';
import { listSourceFiles } from '../../ansible/environments/source-folders.js';
import { findEnvironments } from '../../ansible/environments/find-environments.js';
import { findKind, isNeverInventory } from '../../ansible/files/file-kind.js';
import { listProjectFiles } from '../playbooks/all-files.js';
import type { Project } from '../playbooks/model.js';
import { findSourceFolders } from '../../ansible/vars-files/play-settings.js';
import { readSourceNames, type SourceNames } from './source-names.js';
import { classifyPath, liesIn } from '../../ansible/files/path-kind.js';

export interface OtherInventory extends SourceNames {
  readonly source: Source;
  /** The folders whose variables it gets: those above it, and those of the sources that it is merged with. */
  readonly folders: readonly string[];
}

/** The other inventories that read one variables folder. */
interface Sharing {
  readonly others: readonly OtherInventory[];
  /** The file or folder from which `import` seems to have made the typed inventory in use. It is not among `others`. */
  readonly replaced?: string | undefined;
}

/**
 * Returns a function that lists the inventories that read a variables folder, except `sources`, the inventory in use.
 * If that is typed, `includedFiles` are the files that it includes, and `importedHosts` are its hosts in case it is the
 * result of `import`.
 */
export function findOtherInventories(
  project: Project,
  sources: readonly string[],
  importedHosts: readonly string[],
  includedFiles: readonly string[] = [],
): (folder: string) => Sharing {
  const { system } = project.files;
  const ownPaths = sources.map((source) => system.realPath(source));
  const listAll = once(() => listInventories(project, ownPaths));
  const playFolders = once(() => [...new Set(project.plays.map(({ folder }) => folder.path))]);
  const cache = new Map<string, Sharing>();
  return (folder) =>
    memo(cache, system.realPath(folder), (realFolder) => {
      const holdsThisFolder = (parent: string): boolean =>
        system.realPath(join(parent, basename(folder))) === realFolder;
      // Every inventory reads the folders beside a playbook.
      const readers = playFolders().some(holdsThisFolder)
        ? listAll()
        : listAll().filter(({ folders }) => folders.some(holdsThisFolder));
      const others = withoutIncluded(system, readers, ownPaths[0] ?? '', includedFiles);
      const replaced = findImportSource(project.root, others, importedHosts);
      if (replaced === undefined) return { others };
      return {
        others: others.filter(
          (other) => !isOrdinary(other) || !isWithin(replaced, other.source.path),
        ),
        replaced: displayName(system, replaced),
      };
    });
}

/**
 * Omits the files that the typed inventory at the real path `entry` includes, because they only look like inventories.
 * A file stays if another typed inventory may include it too, since it then has groups of that one.
 */
export function withoutIncluded(
  system: System,
  inventories: readonly OtherInventory[],
  entry: string,
  includedFiles: readonly string[],
): readonly OtherInventory[] {
  if (includedFiles.length === 0) return inventories;
  const included = new Set(includedFiles.map((path) => system.realPath(path)));
  const isIncluded = ({ source }: OtherInventory): boolean =>
    included.has(system.realPath(source.path));
  const isInEntryFolder = ({ source }: OtherInventory): boolean =>
    isWithin(dirname(entry), source.path);
  const otherTyped = inventories.filter((other) => !isIncluded(other) && !isOrdinary(other));
  // The includes of the other typed inventories are not read. If `entry` lies in `prod/`, one in `test/` may well
  // include `common/web.yml` too, but only another one in `prod/` is taken to include `prod/web.yml`.
  const mayBeShared = (file: OtherInventory): boolean =>
    otherTyped.some((other) => isInEntryFolder(other) || !isInEntryFolder(file));
  return inventories.filter((other) => !isIncluded(other) || mayBeShared(other));
}

/** All inventories except those at `ownPaths`: the files that look like one, and the sources of all environments. */
function listInventories(project: Project, ownPaths: readonly string[]): readonly OtherInventory[] {
  const { root, files } = project;
  const paths = listProjectFiles(project);
  const isOther = (path: string): boolean => !ownPaths.some((ownPath) => isWithin(ownPath, path));
  const lookalikes = paths.filter(lookalikeTester(project, ownPaths)).filter(isOther);
  const configs = paths.filter((path) => basename(path) === 'ansible.cfg');
  // Maps each source of an environment to the folders of all sources that it is merged with.
  const mergedFolders = new Map<string, string[]>();
  for (const { sources } of findEnvironments(files.all, root, [...configs, ...lookalikes])) {
    const folders = findSourceFolders(files.system, sources);
    for (const path of listSourceFiles(files.system, sources))
      if (isOther(files.realPath(path)))
        pushAll(
          memo(mergedFolders, path, () => []),
          folders,
        );
  }
  return [...new Set([...lookalikes, ...mergedFolders.keys()])].flatMap((path) => {
    const source = files.readIf(path);
    if (source === undefined || findKind(source) === 'other') return [];
    const folders = [...pathAndParents(dirname(path)), ...(mergedFolders.get(path) ?? [])];
    return { source, folders, ...readSourceNames(files.all, source) };
  });
}

/** Returns a test for whether a file has the form of an inventory, and lies where one could be. */
function lookalikeTester(project: Project, ownPaths: readonly string[]): (path: string) => boolean {
  const { files } = project;
  const besideOwn = new Set(ownPaths.map((path) => dirname(path)));
  return (path) => {
    const { isInRoles, isInCollections } = classifyPath(project, path);
    const isContent = liesIn(project, path, 'templates', 'files', 'group_vars', 'host_vars');
    const isInUnlikelyPlace =
      (isContent || isInRoles || isInCollections) && !besideOwn.has(dirname(path));
    const source = isInUnlikelyPlace || isNeverInventory(path) ? undefined : files.readIf(path);
    const kind = source === undefined || isPasswordFile(source) ? 'other' : findKind(source);
    return kind === 'encrypted'
      ? isNamedLikeInventory(path, besideOwn)
      : kind !== 'other' && kind !== 'playbook';
  };
}

/** A file such as `.vault_pass` holds one word, and so has the form of an inventory with one host. */
function isPasswordFile({ path, text }: Source): boolean {
  return (
    /(?:^|[._-]|vault)(?:pass(?:word|wd)?|pw|key)(?:$|[._-])/i.test(basename(path)) &&
    /^\S+\s*$/.test(text)
  );
}

/**
 * Only its name shows whether an encrypted file is an inventory. A name without an extension counts only among
 * inventories, since passwords and keys have none either.
 */
function isNamedLikeInventory(path: string, inventoryFolders: ReadonlySet<string>): boolean {
  const folder = dirname(path);
  const name = basename(path);
  const isAmongInventories =
    inventoryFolders.has(folder) || /^(?:inventor|environments$)/.test(basename(folder));
  return /hosts|inventory|\.ini$/.test(name) || (isAmongInventories && !name.includes('.'));
}

/** Whether the inventory has one of Ansible's formats. */
function isOrdinary({ source }: OtherInventory): boolean {
  return findKind(source) !== 'typed';
}

/**
 * Guesses what a typed inventory with these hosts was imported from: the file, or else the innermost folder below `root`,
 * that has all of them in Ansible's formats. Undefined if there is none, or several.
 */
function findImportSource(
  root: string,
  inventories: readonly OtherInventory[],
  hosts: readonly string[],
): string | undefined {
  if (hosts.length === 0) return undefined;
  // Maps each file, and each folder above it, to the inventories that it holds.
  const byPath = new Map<string, OtherInventory[]>();
  for (const inventory of inventories.filter(isOrdinary)) {
    const { path } = inventory.source;
    const folders = pathAndParents(dirname(path)).filter(
      (folder) => folder !== root && isWithin(root, folder),
    );
    for (const holder of [path, ...folders]) memo(byPath, holder, () => []).push(inventory);
  }
  const withAllHosts = [...byPath]
    .filter(([, held]) =>
      hosts.every((host) => held.some((inventory) => inventory.mentions('host_vars', host))),
    )
    .map(([path]) => path);
  // If `envs/prod/hosts` has all hosts, so do `envs/prod` and `envs`. Each of these is the parent of another match.
  const parents = new Set(withAllHosts.map((path) => dirname(path)));
  const innermost = withAllHosts.filter((path) => !parents.has(path));
  return innermost.length === 1 ? innermost[0] : undefined;
}
