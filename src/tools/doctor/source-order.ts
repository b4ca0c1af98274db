/**
 * The sources that Ansible should read once an imported inventory replaces the old ones. The last source wins, and
 * `constructed` sees only those before it, so the inventory must take the place of the sources that it came from.
 */
import { readSourceNames } from '../../analysis/vars-use/source-names.js';
import { listSourceFiles } from '../../ansible/environments/source-folders.js';
import { findKindOfSource } from '../../ansible/files/file-kind.js';
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import { controllerNames } from '../../base/text/ansible-names.js';

/** All paths are absolute. */
interface SourceOrder {
  /** The sources to name, in the order in which Ansible must read them. */
  readonly sources: readonly string[];
  /** The other sources that the inventory would change sides with, if it were read where it is today. */
  readonly overtaken: readonly string[];
  /** The other sources that stand between two old ones, so that no list keeps the order. */
  readonly enclosed: readonly string[];
}

/** `configured` are today's sources, which need not include `path`, the file of the inventory. */
export function orderSources(
  inventory: OpenInventory,
  path: string,
  configured: readonly string[],
): SourceOrder {
  const { system } = inventory.files;
  const files = listSourceFiles(system, configured);
  const roles = new Map(files.map((file) => [file, findRole(inventory, file)]));
  const others = files.filter((file) => roles.get(file) === 'other');
  const old = files.flatMap((file, index) => (roles.get(file) === 'old' ? index : []));
  const own = files.findIndex((file) => system.realPath(file) === system.realPath(path));
  const [first = own] = old;
  const listBetween = (from: number, to: number): readonly string[] =>
    files
      .slice(Math.min(from, to), Math.max(from, to))
      .filter((file) => roles.get(file) === 'other');
  return {
    sources: others.toSpliced(listBetween(0, Math.max(first, 0)).length, 0, path),
    overtaken: own < 0 ? [] : listBetween(first, own),
    enclosed: listBetween(first, old.at(-1) ?? first),
  };
}

/**
 * - `old`: a static source that names a host or a tag of the inventory.
 * - `other`: a source that Ansible must go on reading.
 * - `none`: a file of the inventory itself, or one that is no source.
 */
function findRole(inventory: OpenInventory, path: string): 'old' | 'other' | 'none' {
  const { files, sourceFiles, loaded } = inventory;
  const { system } = files;
  const read = files.read(path);
  const isOwn = sourceFiles.some((own) => system.realPath(own.path) === system.realPath(path));
  if (!read.ok || isOwn) return 'none';
  const kind = findKindOfSource(read.value);
  if (kind !== 'static') return ['dynamic', 'typed', 'encrypted'].includes(kind) ? 'other' : 'none';
  const names = readSourceNames(files, read.value);
  const hosts = loaded?.inventory.allHosts?.map(({ name }) => name) ?? inventory.listHosts();
  const isOld =
    hosts.some((host) => !controllerNames.has(host) && names.mentions('host_vars', host)) ||
    [...(loaded?.inventory.tags.keys() ?? [])].some((tag) => names.mentions('group_vars', tag));
  return isOld ? 'old' : 'other';
}
