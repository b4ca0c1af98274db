/**
 * Finds a typed inventory by its name, which is all that a call by Ansible needs. Returns an absolute
 * path, or the reason why there is none, which `locate.ts` turns into a message. The file may still be
 * unreadable, which the loader reports. Commands use this through `find-environment.ts`.
 */
import { basename, dirname, join, resolve } from 'node:path';
import { readBytes } from '../../base/platform/read-bytes.js';
import { runFolder } from '../../base/source/display-name.js';
import type { System } from '../../base/platform/system.js';
import { inventoryNames } from '../../base/text/inventory-names.js';
import { findConfiguredInventories } from './configured-sources.js';
import type { Environment } from './environment.js';

export interface FindRequest {
  /** FILE or `-i FILE`, if specified. */
  readonly file?: string | undefined;
  /** The path by which the program was started, without resolving symbolic links. */
  readonly scriptPath: string;
  /** True if the command has `--recursive`, which a message can then suggest. */
  readonly canRecurse?: boolean;
  /** True if several `-i` are one environment although the command has `--recursive`. */
  readonly mergesInventories?: true | undefined;
  /** True if the command also reads ordinary inventories. */
  readonly takesOrdinary?: boolean;
  /** True if the command has `--host`. A FILE that does not exist may then be a host name. */
  readonly takesHosts?: boolean;
  /** True if a search has found none. A file with the usual name may then be a playbook. */
  readonly isSearched?: boolean;
  /** The arguments of the command, which a message can suggest with an inventory. */
  readonly commandLine?: string;
  /** Words to suggest if a file does not exist. */
  readonly commandNames?: readonly string[] | undefined;
}

export interface Found {
  readonly path: string;
  /** `found` is for a file with the usual name in one of the default folders. */
  readonly origin: Environment['origin'];
}

/** Why no inventory was found; `namedBy` is the environment variable that named it, if one did. */
export type NotFound =
  | {
      readonly cause: 'missing';
      readonly missingPath: string;
      readonly argument: string;
      readonly namedBy: string | undefined;
    }
  | {
      readonly cause: 'empty-folder';
      readonly folder: string;
      readonly namedBy: string | undefined;
    }
  | { readonly cause: 'ambiguous'; readonly folder: string }
  | { readonly cause: 'several-configured'; readonly paths: readonly string[] }
  | { readonly cause: 'nothing-named'; readonly folders: ReadonlyMap<string, string> };

/** The environment variable that names the inventory. */
export const fileVariable = 'INVENTORY_SCRIPT_FILE';

/**
 * Finds the inventory in the first of these places that has one:
 *
 * 1. FILE on the command line;
 * 2. the environment variable `INVENTORY_SCRIPT_FILE`;
 * 3. a file with the usual name in one of the `defaultFolders`, unless `skips` is true for it;
 * 4. Ansible's `inventory` setting.
 */
export function findInventory(
  system: System,
  request: FindRequest,
  skips?: (path: string) => boolean,
): Found | NotFound {
  if (request.file !== undefined) return findNamed(system, request.file, undefined);
  const fromEnvironment = system.env[fileVariable] ?? '';
  if (fromEnvironment !== '') return findNamed(system, fromEnvironment, fileVariable);
  const folders = defaultFolders(system, request.scriptPath);
  for (const folder of folders.keys()) {
    const located = lookIn(system, folder, 'found', skips);
    if (located !== undefined) return located;
  }
  const [path, ...others] = findConfiguredInventories(system);
  if (path === undefined) return { cause: 'nothing-named', folders };
  return others.length === 0
    ? { path, origin: 'configured' }
    : { cause: 'several-configured', paths: [path, ...others] };
}

/** A file, or a folder with an inventory, specified on the command line or by `namedBy`. */
function findNamed(
  system: System,
  argument: string,
  namedBy: string | undefined,
): Found | NotFound {
  const path = resolve(system.cwd, argument);
  const kind = system.kindOf(path);
  if (kind === 'folder')
    return lookIn(system, path, 'named') ?? { cause: 'empty-folder', folder: path, namedBy };
  if (kind !== undefined) return findThroughLink(system, path) ?? { path, origin: 'named' };
  const read = readBytes(system, path);
  return !read.ok && read.error.failure === 'missing'
    ? { cause: 'missing', missingPath: path, argument, namedBy }
    : { path, origin: 'named' };
}

/** The link of `init --link` stands for the inventory that Ansible gets through it. Undefined for any other file. */
export function findThroughLink(system: System, path: string): Found | NotFound | undefined {
  const isLink =
    basename(path) === 'inventory-script' && system.machine().linkTarget(path) !== undefined;
  if (!isLink || basename(system.realPath(path)) !== 'inventory-script') return undefined;
  const beside = lookIn(system, dirname(path), 'named');
  if (beside !== undefined) return beside;
  const [configured, other] = findConfiguredInventories(system);
  return configured !== undefined && other === undefined
    ? { path: configured, origin: 'named' }
    : { cause: 'empty-folder', folder: dirname(path), namedBy: undefined };
}

/** The folders to search if no inventory is specified, in order, each with a description. */
function defaultFolders(system: System, scriptPath: string): ReadonlyMap<string, string> {
  const folders = new Map<string, string>();
  const add = (folder: string, description: string): void => {
    if (!folders.has(folder)) folders.set(folder, description);
  };
  add(dirname(resolve(system.cwd, scriptPath)), 'next to the script');
  const realFolder = dirname(system.realPath(resolve(system.cwd, scriptPath)));
  if (!realFolder.split(/[/\\]/).includes('node_modules'))
    add(realFolder, 'next to the file that the script links to');
  add(runFolder(system), system.project === undefined ? 'the working directory' : 'the project');
  return folders;
}

/** Looks for a file with one of the two usual names in a folder. Returns undefined if it has neither. */
function lookIn(
  system: System,
  folder: string,
  origin: Found['origin'],
  skips?: (path: string) => boolean,
): Found | NotFound | undefined {
  const [first, second] = inventoryNames
    .map((name) => join(folder, name))
    .filter((path) => fileExists(system, path) && skips?.(path) !== true);
  if (first === undefined) return undefined;
  return second === undefined ? { path: first, origin } : { cause: 'ambiguous', folder };
}

function fileExists(system: System, path: string): boolean {
  const kind = system.kindOf(path);
  return kind === 'file' || kind === 'other';
}
