/**
 * Ansible's rules for the names in a `group_vars` or `host_vars` folder: which files belong to a
 * group or host, and in which order they are read. Opens no file.
 */
import { extname, join } from 'node:path';
import { byCodePoint } from '../../base/data/order.js';
import type { System } from '../../base/platform/system.js';
import type { VarsKind } from '../resolve/layer.js';
import type { SopsPlugin } from './sops-plugin.js';

export const varsKinds: readonly VarsKind[] = ['group_vars', 'host_vars'];

export interface VarsFolder {
  readonly kind: VarsKind;
  readonly path: string;
  /** Every name in the folder, except hidden ones. */
  readonly entries: readonly string[];
  /** The folders that could not be listed so far: this one, or those that `findFiles` entered. */
  readonly unlisted: readonly string[];
  /** The group or host that an entry is named after. */
  findOwner(entry: string): string;
  /** The first of `owner`, `owner.yml` and so on that exists. Ansible ignores the others. */
  findEntry(owner: string): string | undefined;
  /** The absolute paths of the files of a group or host, lowest precedence first. */
  findFiles(owner: string): readonly string[];
  /** The same for each vars plugin, lowest precedence first. A file that two plugins read counts for the later one. */
  readonly plugins: readonly FindFiles[];
}

type FindFiles = (owner: string) => readonly string[];

/** Opens the folders of both kinds that exist in `parents`, in that order. Without `sops`, only Ansible's own plugin counts. */
export function openVarsFolders(
  system: System,
  parents: readonly string[],
  extensions: readonly string[],
  sops?: SopsPlugin,
): readonly VarsFolder[] {
  // A folder that Ansible reads twice counts where it is read last.
  const byTarget = new Map<string, string>();
  for (const parent of parents) {
    const target = system.realPath(parent);
    const path = byTarget.get(target) ?? parent;
    byTarget.delete(target);
    byTarget.set(target, path);
  }
  return [...byTarget.values()].flatMap((parent) =>
    varsKinds
      .filter((kind) => system.kindOf(join(parent, kind)) === 'folder')
      .map((kind) => openVarsFolder(system, kind, join(parent, kind), { extensions, sops })),
  );
}

function openVarsFolder(
  system: System,
  kind: VarsKind,
  path: string,
  {
    extensions,
    sops,
  }: { readonly extensions: readonly string[]; readonly sops?: SopsPlugin | undefined },
): VarsFolder {
  const unlisted: string[] = [];
  const list = (folder: string): readonly string[] => {
    const names = system.listFolder(folder);
    if (names === undefined && !unlisted.includes(folder)) unlisted.push(folder);
    return (names ?? []).filter((name) => !name.startsWith('.')).sort(byCodePoint);
  };
  const entries = list(path);
  const names = new Set(entries);
  const endings = extensions.map(withDot);
  const sopsEndings = sops?.extensions.map(withDot) ?? [];
  const allEndings = [...sopsEndings, ...endings];
  const findEntry = (owner: string): string | undefined =>
    ['', ...endings]
      .map((end) => owner + end)
      .find((entry) => names.has(entry) && system.kindOf(join(path, entry)) !== undefined);
  const findOwn: FindFiles = (owner) => {
    const entry = findEntry(owner);
    return entry === undefined ? [] : collectFiles(system, join(path, entry), list, extensions);
  };
  const findForSops: FindFiles = (owner) => {
    const first = sopsEndings
      .filter((end) => names.has(owner + end))
      .map((end) => join(path, owner + end))
      .find((file) => system.kindOf(file) === 'file');
    const below = findOwn(owner).filter(
      (file) => file !== first && sopsEndings.some((end) => file.endsWith(end)),
    );
    return first === undefined ? below : [first, ...below];
  };
  const plugins = orderPlugins(findOwn, findForSops, sops);
  return {
    kind,
    path,
    entries,
    unlisted,
    findOwner(entry) {
      const end = allEndings.find((ending) => entry.endsWith(ending) && entry !== ending);
      return end === undefined ? entry : entry.slice(0, -end.length);
    },
    findEntry,
    findFiles: (owner) => plugins.flatMap((findFiles) => findFiles(owner)),
    plugins,
  };
}

function withDot(extension: string): string {
  return extension.includes('.') ? extension : `.${extension}`;
}

function orderPlugins(
  findOwn: FindFiles,
  findForSops: FindFiles,
  sops: SopsPlugin | undefined,
): readonly FindFiles[] {
  if (sops === undefined) return [findOwn];
  if (sops.rank === 'alone') return [findForSops];
  const findEarlier = sops.rank === 'above' ? findOwn : findForSops;
  const findLater = sops.rank === 'above' ? findForSops : findOwn;
  const findRest: FindFiles = (owner) => {
    const later = new Set(findLater(owner));
    return findEarlier(owner).filter((file) => !later.has(file));
  };
  return [findRest, findLater];
}

/** Each folder is entered once, however many links lead to it. */
function collectFiles(
  system: System,
  start: string,
  list: (folder: string) => readonly string[],
  extensions: readonly string[],
): readonly string[] {
  if (system.kindOf(start) !== 'folder') return [start];
  const files: string[] = [];
  const entered = new Set<string>();
  const enter = (folder: string): void => {
    const target = system.realPath(folder);
    if (entered.has(target)) return;
    entered.add(target);
    for (const name of list(folder).filter((entry) => !entry.endsWith('~'))) {
      const path = join(folder, name);
      const [kind, end] = [system.kindOf(path), extname(name)];
      if (kind === 'folder' && end === '') enter(path);
      if (kind === 'file' && (end === '' || extensions.includes(end))) files.push(path);
    }
  };
  enter(start);
  return files;
}
