/**
 * Returns the inventory found by `find-inventory.ts`, or a diagnostic that explains why there is
 * none.
 */
import { basename, dirname, join, isAbsolute } from 'node:path';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { displayName } from '../../base/source/display-name.js';
import type { System } from '../../base/platform/system.js';
import { inventoryNames } from '../../base/text/inventory-names.js';
import { fileWord, shellWord } from '../../base/text/shell-word.js';
import { nowhere, startOf, type Span } from '../../base/source/source.js';
import { nearest } from '../../base/text/suggest.js';
import { readFetchChain } from '../../tools/discover/fetch-chain.js';
import {
  fileVariable,
  findInventory,
  type FindRequest,
  type NotFound,
} from '../../tools/discover/find-inventory.js';
import { foldersWithInventory } from '../../tools/discover/inventories-below.js';
import { fail, ok, type Result } from '../../base/data/result.js';
import { findMissingSource } from '../../ansible/environments/configured-sources.js';

const [firstName, secondName] = inventoryNames;
const maxShownFolders = 6;

/** Returns the absolute path of the inventory. */
export function locateInventory(system: System, request: FindRequest): Result<string, Diagnostic> {
  const located = findInventory(system, request);
  if ('path' in located) return refuseCycle(system, located.path);
  const error = describe(system, located, request);
  const mayBeHost =
    request.takesHosts === true &&
    error.help === undefined &&
    located.cause === 'missing' &&
    located.namedBy === undefined &&
    !/\/|\.ya?ml$/.test(located.argument);
  return fail(
    mayBeHost
      ? { ...error, help: `for a host, use \`--host ${shellWord(located.argument)}\`` }
      : error,
  );
}

function refuseCycle(system: System, path: string): Result<string, Diagnostic> {
  if (!readFetchChain(system).some((outer) => outer === system.realPath(path))) return ok(path);
  const message = `a host source of \`${displayName(system.cwd, path)}\` leads back to that inventory`;
  return fail(diagnostic('source/fetch-failed', nowhere, message));
}

function describe(
  system: System,
  notFound: NotFound,
  { commandNames = [], canRecurse = false }: FindRequest,
): Diagnostic {
  switch (notFound.cause) {
    case 'missing':
      return missing(system, notFound, commandNames);
    case 'empty-folder':
      return emptyFolder(system, notFound, canRecurse);
    case 'ambiguous':
      return ambiguous(system, notFound.folder);
    case 'several-configured':
      return severalConfigured(system, notFound.paths);
    case 'nothing-named':
      return missingSource(system) ?? nothingNamed(system, notFound.folders, canRecurse);
  }
}

function missing(
  system: System,
  { missingPath, argument, namedBy }: Extract<NotFound, { cause: 'missing' }>,
  commandNames: readonly string[],
): Diagnostic {
  const origin = namedBy === undefined ? '' : ` (from \`${namedBy}\`)`;
  const neighbour = nearest(basename(missingPath), system.listFolder(dirname(missingPath)) ?? []);
  const candidate =
    (namedBy === undefined ? similarCommand(argument, commandNames) : undefined) ??
    (neighbour === undefined ? undefined : `\`${join(dirname(argument), neighbour)}\``);
  return diagnostic('load/not-found', nowhere, `\`${argument}\`${origin} does not exist`, {
    help:
      argument === 'inventory' && namedBy === undefined
        ? `it is read as a path, not as a command: omit it, and start with a command such as \`validate\`${candidate === undefined ? '' : `, or did you mean ${candidate}?`}`
        : candidate && `did you mean ${candidate}?`,
  });
}

/** The command most similar to `word`, if any. */
function similarCommand(word: string, commandNames: readonly string[]): string | undefined {
  const command = nearest(word, commandNames);
  return command === undefined ? undefined : `the command \`${command}\``;
}

function emptyFolder(
  system: System,
  { folder, namedBy }: Extract<NotFound, { cause: 'empty-folder' }>,
  canRecurse: boolean,
): Diagnostic {
  const origin = namedBy === undefined ? '' : ` (from \`${namedBy}\`)`;
  const message = `folder \`${displayName(system.cwd, folder)}\`${origin} does not contain \`${firstName}\` or \`${secondName}\``;
  return diagnostic('load/not-found', nowhere, message, {
    help:
      suggestInventories(system, folder, canRecurse) ??
      `specify a file, or create an inventory with \`inventory-script init ${fileWord(displayName(system.cwd, folder))}\``,
  });
}

function ambiguous(system: System, folder: string): Diagnostic {
  const message = `\`${displayName(system.cwd, folder)}\` contains both \`${firstName}\` and \`${secondName}\``;
  return diagnostic(
    'load/ambiguous-folder',
    startOfFile(system, join(folder, firstName)),
    message,
    {
      related: [{ span: startOfFile(system, join(folder, secondName)), message: 'the other file' }],
      help: 'remove one of them, or specify the file',
    },
  );
}

function severalConfigured(system: System, paths: readonly string[]): Diagnostic {
  const flags = paths.map((path) => `\`-i ${shellWord(displayName(system.cwd, path))}\``);
  return diagnostic(
    'load/not-found',
    nowhere,
    "no inventory given, and Ansible's `inventory` setting lists several",
    { help: `specify one of them: ${flags.join(', ')}` },
  );
}

function missingSource(system: System): Diagnostic | undefined {
  const setting = findMissingSource(system);
  if (setting === undefined) return undefined;
  const [name = '', origin] = [setting.value, setting.origin].map((path) =>
    isAbsolute(path) ? displayName(system.cwd, path) : path,
  );
  const message = `no inventory given, and \`${name}\` (from \`${origin ?? ''}\`) does not exist`;
  return diagnostic('load/not-found', nowhere, message, {
    help: name.includes('#')
      ? 'move the comment to a line of its own: after a value, `#` is part of the value'
      : "correct Ansible's `inventory` setting, or specify an inventory with `-i FILE`",
  });
}

function nothingNamed(
  system: System,
  folders: ReadonlyMap<string, string>,
  canRecurse: boolean,
): Diagnostic {
  const folderList = [...folders]
    .map(([folder, description]) => `\`${folder}\` (${description})`)
    .join(', ');
  const message = `no inventory given, and no \`${firstName}\` or \`${secondName}\` found in ${folderList}`;
  return diagnostic('load/not-found', nowhere, message, {
    help:
      suggestInventories(system, system.cwd, canRecurse) ??
      `specify one with \`-i FILE\` or \`${fileVariable}\`, or create one with \`inventory-script init\``,
  });
}

/** Suggests `-i` flags for the inventories below `folder`; undefined if there are none. */
function suggestInventories(
  system: System,
  folder: string,
  canRecurse: boolean,
): string | undefined {
  const names = foldersWithInventory(system, folder).map((path) => displayName(system.cwd, path));
  if (names.length === 0) return undefined;
  const flags = names.slice(0, maxShownFolders).map((name) => `\`-i ${shellWord(name)}\``);
  const rest = names.length - flags.length;
  return `specify one of these inventories: ${flags.join(', ')}${rest > 0 ? ` and ${String(rest)} more` : ''}${canRecurse ? '; or use `--recursive` for all of them' : ''}`;
}

/** Returns a span at the start of a file, without reading the file. */
function startOfFile(system: System, path: string): Span {
  return startOf({ path, name: displayName(system.cwd, path), text: '' });
}
