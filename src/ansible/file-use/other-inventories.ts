/**
 * Finds the other inventories of a project that read the same `group_vars` or `host_vars`. They are the
 * sources of its environments, and whatever else has the form of an inventory: a file must not be
 * called unused because the search for environments has passed over a test or a sample.
 */
import { basename, dirname, join } from 'node:path';
import { pushAll } from '../../base/data/arrays.js';
import { memo, once } from '../../base/data/memo.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import { isWithin } from '../../base/source/relative-path.js';
import type { Source } from '../../base/source/source.js';
import { listSourceFiles } from '../environments/source-folders.js';
import { findEnvironments } from '../environments/find-environments.js';
import { findKind, isNeverInventory } from '../files/file-kind.js';
import { listProjectFiles } from '../playbooks/all-files.js';
import type { Project } from '../playbooks/model.js';
import { findSourceFolders } from '../vars-files/play-settings.js';
import { readSourceNames, type SourceNames } from './source-names.js';
import { classifyPath, liesIn } from '../files/path-kind.js';

export interface OtherInventory extends SourceNames {
  readonly source: Source;
  /** The folders whose variables it gets: those above it, and those of the sources that it is merged with. */
  readonly folders: readonly string[];
}

export interface Sharing {
  readonly others: readonly OtherInventory[];
  /** The inventory that seems to be the source of an import. It is not among `others`. */
  readonly replaced?: OtherInventory | undefined;
}

/**
 * Returns a function that lists the inventories that read a variables folder, except `sources`. Every
 * inventory reads the folders beside a playbook.
 */
export function findOtherInventories(
  project: Project,
  sources: readonly string[],
  importedHosts: readonly string[],
): (folder: string) => Sharing {
  const { system } = project.files;
  const own = sources.map((source) => system.realPath(source));
  const listAll = once(() => listInventories(project, own));
  const playFolders = once(() => [...new Set(project.plays.map(({ folder }) => folder.path))]);
  const sharing = new Map<string, Sharing>();
  return (folder) =>
    memo(sharing, system.realPath(folder), (target) => {
      const hasFolder = (parent: string): boolean =>
        system.realPath(join(parent, basename(folder))) === target;
      const others = playFolders().some(hasFolder)
        ? listAll()
        : listAll().filter(({ folders }) => folders.some(hasFolder));
      const [replaced, ...rivals] = others.filter((other) => mayBeSourceOf(other, importedHosts));
      return rivals.length > 0
        ? { others }
        : { others: others.filter((other) => other !== replaced), replaced };
    });
}

function listInventories(project: Project, own: readonly string[]): readonly OtherInventory[] {
  const { root, files } = project;
  const paths = listProjectFiles(project);
  const isOther = (path: string): boolean => !own.some((ours) => isWithin(ours, path));
  const lookalikes = paths.filter(lookalikeTester(project, own)).filter(isOther);
  const configs = paths.filter((path) => basename(path) === 'ansible.cfg');
  const merged = new Map<string, string[]>();
  for (const { sources } of findEnvironments(files.all, root, [...configs, ...lookalikes])) {
    const folders = findSourceFolders(files.system, sources);
    for (const path of listSourceFiles(files.system, sources))
      if (isOther(files.system.realPath(path)))
        pushAll(
          memo(merged, path, () => []),
          folders,
        );
  }
  return [...new Set([...lookalikes, ...merged.keys()])].flatMap((path) => {
    const source = files.readIf(path, () => true);
    if (source === undefined || findKind(source) === 'other') return [];
    const folders = [...pathAndParents(dirname(path)), ...(merged.get(path) ?? [])];
    return { source, folders, ...readSourceNames(files.all, source) };
  });
}

function lookalikeTester(
  { root, files }: Project,
  own: readonly string[],
): (path: string) => boolean {
  const besideOwn = new Set(own.map((path) => dirname(path)));
  return (path) => {
    const { isInRoles, isInCollections } = classifyPath({ root, files }, path);
    const isContent = liesIn(
      { root, files },
      path,
      'templates',
      'files',
      'group_vars',
      'host_vars',
    );
    const isForeign = (isContent || isInRoles || isInCollections) && !besideOwn.has(dirname(path));
    const source = isForeign || isNeverInventory(path) ? undefined : files.readIf(path, () => true);
    const kind = source === undefined || isPasswordFile(source) ? 'other' : findKind(source);
    return kind === 'encrypted'
      ? isNamedLikeInventory(path, besideOwn)
      : kind !== 'other' && kind !== 'playbook';
  };
}

/** A password is one word, and so has the form of an inventory with one host. */
function isPasswordFile({ path, text }: Source): boolean {
  return (
    /(?:^|[._-]|vault)(?:pass(?:word|wd)?|pw|key)(?:$|[._-])/i.test(basename(path)) &&
    /^\S+\s*$/.test(text)
  );
}

/** Nothing else shows whether an encrypted file is an inventory. Passwords and keys have no extension either. */
function isNamedLikeInventory(path: string, inventoryFolders: ReadonlySet<string>): boolean {
  const [folder, name] = [dirname(path), basename(path)];
  const isAmongInventories =
    inventoryFolders.has(folder) || /^(?:inventor|environments$)/.test(basename(folder));
  return /hosts|inventory|\.ini$/.test(name) || (isAmongInventories && !name.includes('.'));
}

function mayBeSourceOf(other: OtherInventory, hosts: readonly string[]): boolean {
  return (
    hosts.length > 0 &&
    findKind(other.source) !== 'typed' &&
    hosts.every((host) => other.mentions('host_vars', host))
  );
}
