/**
 * Finds the other inventories of a project that read the same `group_vars` or `host_vars`, and the
 * names that they may have. It only looks at their words, so that nothing has to run.
 */
import { basename, dirname, join } from 'node:path';
import { memo, once } from '../../base/data/memo.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import { isWithin, relativePath } from '../../base/source/relative-path.js';
import type { Source } from '../../base/source/source.js';
import { expandRange } from '../../inventory/model/host-range.js';
import type { Project } from '../playbooks/model.js';
import { listProjectFiles } from '../playbooks/all-files.js';
import { findKind, isNeverInventory } from '../files/file-kind.js';

export interface OtherInventory {
  readonly source: Source;
  /** True for a script, the configuration of a plugin, and an encrypted file. They can have any name. */
  readonly isDynamic: boolean;
  /** Whether the file contains the name outside comments. */
  mentions(name: string): boolean;
}

export interface Sharing {
  readonly others: readonly OtherInventory[];
  /** The inventory that seems to be the source of an import. It is not among `others`. */
  readonly replaced?: OtherInventory | undefined;
}

const foreignFolder =
  /(?:^|\/)(?:roles|templates|files|ansible_collections|group_vars|host_vars)\//;

/**
 * Returns a function that lists the inventories that read a variables folder, except `sources`. Every
 * inventory reads the folders beside a playbook.
 */
export function findOtherInventories(
  project: Project,
  sources: readonly string[],
  importedHosts: readonly string[],
): (folder: string) => Sharing {
  const { root, files, plays } = project;
  const { system } = files;
  const own = sources.map((source) => system.realPath(source));
  const besideOwn = new Set(own.map((path) => dirname(path)));
  const listAll = once(() =>
    listProjectFiles(project).flatMap((path): readonly OtherInventory[] => {
      const isForeign =
        foreignFolder.test(relativePath(root, path)) && !besideOwn.has(dirname(path));
      if (isForeign || isNeverInventory(path)) return [];
      const source = files.readIf(path, () => true);
      if (source === undefined || own.some((ours) => isWithin(ours, path))) return [];
      const kind = findKind(source);
      if (kind === 'other' || kind === 'playbook') return [];
      if (kind === 'encrypted' && !isNamedLikeInventory(path, besideOwn)) return [];
      const words = once(() => listWords(source));
      const isDynamic = kind === 'dynamic' || kind === 'encrypted';
      return [{ source, isDynamic, mentions: (name) => words().has(name) }];
    }),
  );
  const sharing = new Map<string, Sharing>();
  return (folder) =>
    memo(sharing, system.realPath(folder), (target) => {
      const hasFolder = (parent: string): boolean =>
        system.realPath(join(parent, basename(folder))) === target;
      const others = plays.some((play) => hasFolder(play.folder.path))
        ? listAll()
        : listAll().filter(({ source }) => pathAndParents(dirname(source.path)).some(hasFolder));
      const [replaced, ...rivals] = others.filter((other) => mayBeSourceOf(other, importedHosts));
      return rivals.length > 0
        ? { others }
        : { others: others.filter((other) => other !== replaced), replaced };
    });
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
    hosts.every((host) => other.mentions(host))
  );
}

function listWords({ path, text }: Source): ReadonlySet<string> {
  const code = text.replace(/^[ \t]*;.*|(?<=^|\s)#.*/gm, '');
  const words = new Set(code.match(/[\p{L}\w.-]+/gu));
  // Ansible may replace the characters that a group's name must not have.
  for (const word of [...words]) words.add(word.replace(/\W/g, '_'));
  if (path.endsWith('.toml')) for (const word of code.split(/[^\w-]+/)) words.add(word);
  let expanded = 0;
  for (const token of new Set(code.match(/[\w.[\]:-]+/g))) {
    if (!/\[\w{1,8}:\w{1,8}[:\]]/.test(token) || expanded > maxWords) continue;
    const hosts = expandRange(token.replace(/:\d*$/, ''));
    for (const host of hosts.ok ? hosts.value : []) words.add(host);
    expanded += hosts.ok ? hosts.value.length : 0;
  }
  return words;
}

/** No more ranges are expanded after this many names, counted with their repeats. */
const maxWords = 1_000_000;
