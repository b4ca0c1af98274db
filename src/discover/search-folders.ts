/**
 * Finds the inventories below folders, for `--recursive`. Files are recognized by their lines, not
 * by their syntax tree, so that an inventory with a syntax error is still found and reported.
 */
import { basename, dirname, join } from 'node:path';
import { readDeclarations } from '../load/read-declarations.js';
import type { FileStore } from '../load/file-store.js';
import { decodeLeniently } from '../source/decode.js';
import { sections } from '../schema/sections.js';
import { parseDocument } from '../syntax/read/parse.js';
import type { System } from '../platform/system.js';
import { inventoryNames } from '../text/inventory-names.js';
import { byCodePoint } from '../collections/order.js';
import { isWithin } from '../source/relative-path.js';
import { nearest } from '../text/suggest.js';

/** Returns the paths to skip below a searched folder, or below a repository inside it. */
export type IgnoredBelow = (folder: string) => Promise<readonly string[]>;

const skippedFolders: ReadonlySet<string> = new Set(['node_modules', 'group_vars', 'host_vars']);

/** True for YAML files, and for files without an extension, which may have a shebang. */
export function mayBeInventory(path: string): boolean {
  return /^[^.]+$|\.ya?ml$/.test(basename(path));
}

/**
 * Returns the absolute paths of the inventories below `folders`, sorted by code point. Hidden files
 * and folders are skipped, and links to folders are not followed.
 */
export async function searchFolders(
  store: FileStore,
  folders: readonly string[],
  ignoredBelow?: IgnoredBelow,
): Promise<readonly string[]> {
  const certain = new Set<string>();
  const possible = new Set<string>();
  for (const folder of folders) {
    for (const path of await filesBelow(store.system, folder, ignoredBelow)) {
      const likelihood = recognize(path, textOf(store.system, path));
      if (likelihood !== undefined) ({ certain, possible })[likelihood].add(path);
    }
  }
  return [...certain, ...withoutIncluded(store, [...possible], [...certain])].sort(byCodePoint);
}

async function filesBelow(
  system: System,
  root: string,
  ignoredBelow: IgnoredBelow | undefined,
): Promise<readonly string[]> {
  const paths: string[] = [];
  const ignored = new Set<string>();
  const folders = [root];
  for (const folder of folders) {
    const names = system.listFolder(folder) ?? [];
    if (folder === root || names.includes('.git'))
      for (const path of (await ignoredBelow?.(folder)) ?? []) ignored.add(path);
    for (const name of names) {
      const path = join(folder, name);
      if (name.startsWith('.') || skippedFolders.has(name) || ignored.has(path)) continue;
      if (system.kindOf(path) !== 'folder') paths.push(path);
      else if (system.realPath(path) === join(system.realPath(folder), name)) folders.push(path);
    }
  }
  return paths.filter(mayBeInventory);
}

/**
 * Decides whether a file is an inventory. `possible` means that it has inventory sections, but may
 * be included by another file.
 */
function recognize(path: string, text: string | undefined): 'certain' | 'possible' | undefined {
  const name = basename(path);
  const hasUsualName = inventoryNames.some((usualName) => usualName === name);
  if (text === undefined || text.trim() === '') return hasUsualName ? 'certain' : undefined;
  if (/^#!.*\binventory-script\b/.test(text)) return 'certain';
  if (!name.includes('.')) return undefined;
  const firstWords = topLevelKeys(path, text);
  // Tolerate a misspelt plugin name: a typo must fail the check, not hide the inventory from it.
  if (firstWords.has('plugin'))
    return isOwnPlugin(firstWords.get('plugin')) ? 'certain' : undefined;
  const keys = [...firstWords.keys()].filter((key) => !key.startsWith('x-'));
  const ownKeys = keys.filter((key) => sections.has(key));
  // Ansible's own YAML inventories have groups at the top, and playbooks a list.
  if (keys.includes('all')) return undefined;
  if (hasUsualName) return ownKeys.length > 0 || hasMisspeltHosts(text) ? 'certain' : undefined;
  if (/\/(?:defaults|vars)\/main\.ya?ml$/.test(path)) return undefined;
  const mayHaveHosts = keys.includes('hosts') || keys.includes('include');
  return mayHaveHosts && ownKeys.length * 2 >= keys.length ? 'possible' : undefined;
}

function isOwnPlugin(name = ''): boolean {
  return name === 'inventory-script' || nearest(name, ['inventory-script']) !== undefined;
}

/**
 * Whether a top-level key resembles `hosts` and has a list as its value. Groups in Ansible's own
 * format are never lists.
 */
function hasMisspeltHosts(text: string): boolean {
  return [...text.matchAll(/^(\w+):\s*[-[]/gm)].some(
    ([, key = '']) => nearest(key, ['hosts']) !== undefined,
  );
}

/** Each top-level key with the first word of its value. */
function topLevelKeys(path: string, text: string): ReadonlyMap<string, string | undefined> {
  const root = /^\{/m.test(text) ? parseDocument({ path, name: path, text }).value.root : undefined;
  if (root?.kind === 'map')
    return new Map(
      root.entries.map(({ key, value }) => [
        key,
        value.kind === 'string' ? value.value : undefined,
      ]),
    );
  const lines = text.matchAll(/^["']?([\w-]+)["']?[ \t]*:[ \t]*["']?([\w.-]*)/gm);
  return new Map([...lines].map(([, key = '', word]) => [key, word]));
}

/** The `possible` inventories that have hosts and are not included by another inventory. */
function withoutIncluded(
  store: FileStore,
  possible: readonly string[],
  certain: readonly string[],
): readonly string[] {
  if (possible.length === 0) return [];
  const { system } = store;
  const partsByPath = new Map(
    [...certain, ...possible].map((path) => [
      path,
      readDeclarations(store, path).value.map((file) => system.realPath(file.path)),
    ]),
  );
  // Files that include each other are kept, so that the cycle is reported.
  const included = new Set(
    [...partsByPath.values()].flatMap(([entry = '', ...parts]) =>
      parts.filter((part) => partsByPath.get(part)?.includes(entry) !== true),
    ),
  );
  // An inventory that cannot be parsed probably includes the files in its subfolders.
  const unparsed = certain.filter((path) => partsByPath.get(path)?.length === 0).map(dirname);
  return possible.filter(
    (path) =>
      !included.has(system.realPath(path)) &&
      !unparsed.some((folder) => isWithin(folder, path)) &&
      [path, ...(partsByPath.get(path) ?? [])].some((part) =>
        listsHosts(textOf(system, part) ?? ''),
      ),
  );
}

/** True if `hosts` is an empty list, or if its first item starts with a host field. */
function listsHosts(text: string): boolean {
  const withoutComments = text.replace(/#.*/g, '');
  return /^hosts:\s*(?:\[\]|[-[][\s{]*(?:name|tags|vars|transport|<<):)/m.test(withoutComments);
}

/**
 * Reads a file, or returns undefined if it is unreadable. For a file without an extension, returns
 * only the start, which is enough to check the shebang.
 */
function textOf(system: System, path: string): string | undefined {
  const read = system.readFile(path);
  if ('failure' in read) return undefined;
  return decodeLeniently(basename(path).includes('.') ? read.bytes : read.bytes.subarray(0, 256));
}
