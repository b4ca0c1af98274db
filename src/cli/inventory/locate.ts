/**
 * Returns the typed inventory of a command, or a diagnostic that explains why there is none.
 */
import { basename, dirname, join, isAbsolute, resolve } from 'node:path';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { displayName } from '../../base/source/display-name.js';
import type { System } from '../../base/platform/system.js';
import { inventoryNames } from '../../base/text/inventory-names.js';
import { fileWord, shellWord } from '../../base/text/shell-word.js';
import { nowhere, startOf, type Span } from '../../base/source/source.js';
import { nearest } from '../../base/text/suggest.js';
import { readFetchChain } from '../../ansible/environments/fetch-chain.js';
import {
  fileVariable,
  findInventory,
  type FindRequest,
  type Found,
  type NotFound,
} from '../../ansible/environments/find-inventory.js';
import {
  adviseOnStoppedSearch,
  describeOrdinarySetting,
  suggestEnvironments,
} from '../../ansible/environments/suggest-environments.js';
import {
  findTypedInventory,
  listNamed,
  notifyOfOtherInventory,
} from '../../ansible/environments/find-environment.js';
import type { Environment } from '../../ansible/environments/environment.js';
import { findFormat } from '../../ansible/environments/source-format.js';
import { fail, ok, type Result } from '../../base/data/result.js';
import { findMissingSource } from '../../ansible/environments/configured-sources.js';
import { commandFor } from '../../base/text/own-command.js';
import { findProject } from '../../ansible/environments/find-project.js';
import { relativePath } from '../../base/source/relative-path.js';
import { findProjectPart } from '../../ansible/environments/project-parts.js';
import { notifyOfLeftOutSources } from './left-out-sources.js';

const [firstName, secondName] = inventoryNames;

interface LocateRequest extends FindRequest {
  /** What `detectOrdinary` has found. */
  readonly environment?: Environment | undefined;
}

/**
 * Returns the absolute path of the inventory for `--list` and `--host`. A file that is only found by its usual
 * name may have to yield to Ansible's `inventory` setting, which `findTypedInventory` decides. A file beside
 * the link that Ansible calls never yields, whatever it holds.
 */
export function locateForAnsible(system: System, request: FindRequest): Result<string, Diagnostic> {
  const byName = findInventory(system, request);
  const scriptFolder = dirname(resolve(system.cwd, request.scriptPath));
  const isCertain =
    'path' in byName && (byName.origin !== 'found' || dirname(byName.path) === scriptFolder);
  return toResult(system, isCertain ? byName : findTypedInventory(system, request), request);
}

/** Returns the absolute path of the inventory, and says so if Ansible would use another, or more sources. */
export function locateInventory(
  system: System,
  request: LocateRequest,
): Result<string, Diagnostic> {
  const located = findOnce(system, request);
  if ('path' in located && located.origin === 'found') notifyOfOtherInventory(system, located.path);
  if (request.takesOrdinary === true) noteLeftOutSources(system, request);
  return toResult(system, located, request);
}

/** Says so if a named folder stands for a typed inventory, and has other sources too. */
export function noteLeftOutSources(system: System, request: FindRequest): void {
  const [named] = listNamed(system, request.file === undefined ? [] : [request.file]);
  if (named === undefined || system.kindOf(resolve(system.cwd, named)) !== 'folder') return;
  const located = findInventory(system, request);
  if ('path' in located && findFormat(system, [located.path]) !== 'ordinary')
    notifyOfLeftOutSources(system, located.path, request);
}

/** Finds the inventory, unless the request already has it in its `environment`. */
function findOnce(system: System, request: LocateRequest): Found | NotFound {
  const { file, environment } = request;
  if (file !== undefined) return findInventory(system, request);
  const path = environment?.typed[0];
  return environment === undefined || path === undefined
    ? findTypedInventory(system, request)
    : { path, origin: environment.origin };
}

function toResult(
  system: System,
  located: Found | NotFound,
  request: FindRequest,
): Result<string, Diagnostic> {
  return 'path' in located
    ? refuseCycle(system, located.path)
    : fail(explainNotFound(system, located, request));
}

/** Returns the path, unless this process was started to fetch a host source of that same inventory. */
function refuseCycle(system: System, path: string): Result<string, Diagnostic> {
  if (!readFetchChain(system).some((outer) => outer === system.realPath(path))) return ok(path);
  const message = `a host source of \`${displayName(system, path)}\` leads back to that inventory`;
  return fail(diagnostic('source/fetch-failed', nowhere, message));
}

/** Words why there is no inventory. For a missing FILE without a similar name, it suggests other inventories or `--host`. */
export function explainNotFound(
  system: System,
  located: NotFound,
  request: FindRequest,
): Diagnostic {
  const error = describe(system, located, request);
  if (error.help !== undefined || located.cause !== 'missing' || located.namedBy !== undefined)
    return error;
  const { scriptPath, takesOrdinary = false, takesHosts = false, commandLine = '' } = request;
  const mayBeHost = takesHosts && !/\/|\.(?:ya?ml|ini)$/.test(located.argument);
  const hasInventoryFlag = /(?:^| )(?:-i|--inventory)/.test(commandLine);
  const help = hasInventoryFlag
    ? suggestEnvironments(system, system.cwd, { scriptPath, takesOrdinary })
    : mayBeHost && suggestHost(system, located.argument, request);
  return help ? { ...error, help } : error;
}

/** Suggests the same command with `--host`. If it cannot read the inventory, it suggests `explain`, which reads any. */
function suggestHost(system: System, host: string, request: FindRequest): string {
  const { scriptPath, takesOrdinary, commandLine = '' } = request;
  const word = shellWord(host);
  const canReadInventory =
    takesOrdinary === true || 'path' in findTypedInventory(system, { scriptPath });
  const words = canReadInventory
    ? commandLine.replace(` ${word}`, ` --host ${word}`)
    : `explain ${word}`;
  return `for a host, run \`${commandFor(undefined)(words)}\``;
}

function describe(system: System, notFound: NotFound, request: FindRequest): Diagnostic {
  switch (notFound.cause) {
    case 'missing':
      return missing(system, notFound, request.commandNames ?? []);
    case 'empty-folder':
      return emptyFolder(system, notFound, request);
    case 'ambiguous':
      return ambiguous(system, notFound.folder);
    case 'several-configured':
      return severalConfigured(system, notFound.paths, request);
    case 'nothing-named':
      return (
        missingSource(system, request) ??
        ordinarySetting(system) ??
        nothingNamed(system, notFound.folders, request)
      );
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
  request: FindRequest,
): Diagnostic {
  const origin = namedBy === undefined ? '' : ` (from \`${namedBy}\`)`;
  const message = `folder \`${displayName(system, folder)}\`${origin} does not contain \`${firstName}\` or \`${secondName}\``;
  return diagnostic('load/not-found', nowhere, message, {
    help:
      suggestEnvironments(system, folder, request) ??
      adviseOnStoppedSearch(system, folder) ??
      `specify a file, or create an inventory with \`inventory-script init ${fileWord(displayName(system, folder))}\``,
  });
}

function ambiguous(system: System, folder: string): Diagnostic {
  const message = `\`${displayName(system, folder)}\` contains both \`${firstName}\` and \`${secondName}\``;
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

function severalConfigured(
  system: System,
  paths: readonly string[],
  { canRecurse }: FindRequest,
): Diagnostic {
  const orAll = canRecurse === true ? '; or use `--recursive` for all of them' : '';
  const flags = paths.map((path) => `\`-i ${shellWord(displayName(system, path))}\``);
  return diagnostic(
    'load/not-found',
    nowhere,
    "no inventory given, and Ansible's `inventory` setting lists several",
    { help: `specify one of them: ${flags.join(', ')}${orAll}` },
  );
}

function missingSource(system: System, request: FindRequest): Diagnostic | undefined {
  const setting = findMissingSource(system);
  if (setting === undefined) return undefined;
  const [name = '', origin] = [setting.value, setting.origin].map((path) =>
    isAbsolute(path) ? displayName(system, path) : path,
  );
  const message = `no inventory given, and \`${name}\` (from \`${origin ?? ''}\`) does not exist`;
  const other = request.takesOrdinary
    ? suggestEnvironments(system, system.cwd, { ...request, canRecurse: false })
    : undefined;
  return diagnostic('load/not-found', nowhere, message, {
    help: name.includes('#')
      ? 'move the comment to a line of its own: after a value, `#` is part of the value'
      : `correct Ansible's \`inventory\` setting, or ${other ?? 'specify an inventory with `-i FILE`'}`,
  });
}

function ordinarySetting(system: System): Diagnostic | undefined {
  const sources = describeOrdinarySetting(system);
  if (sources === undefined) return undefined;
  const message = `no inventory given, and this command cannot read an ordinary inventory, as in ${sources}`;
  const command = commandFor(undefined);
  return diagnostic('load/not-found', nowhere, message, {
    help: `check the inventory as it is with \`${command('lint')}\`, or convert it with \`${command('import')}\``,
  });
}

function nothingNamed(
  system: System,
  folders: ReadonlyMap<string, string>,
  request: FindRequest,
): Diagnostic {
  const help =
    suggestEnvironments(system, system.cwd, request) ??
    suggestAbove(system, request) ??
    suggestLint(system) ??
    adviseOnStoppedSearch(system, system.cwd);
  // The names of our own format mean nothing to someone who has other inventories.
  if (help !== undefined && request.takesOrdinary === true)
    return diagnostic('load/not-found', nowhere, 'no inventory given', { help });
  const folderList = [...folders]
    .map(([folder, description]) => `\`${folder}\` (${description})`)
    .join(', ');
  const message = `no inventory given, and no \`${firstName}\` or \`${secondName}\` found in ${folderList}`;
  return diagnostic('load/not-found', nowhere, message, {
    help:
      help ??
      `specify one with \`-i FILE\` or \`${fileVariable}\`, or create one with \`inventory-script init\``,
  });
}

/**
 * Suggests an inventory of the project above the working directory. The suggested command is to be run in the
 * folder of that project, so the paths among its arguments are rewritten to start there.
 */
function suggestAbove(system: System, request: FindRequest): string | undefined {
  const { system: above, meant } = findProject(system);
  const { project } = above;
  if (project === undefined) return undefined;
  const commandLine = request.commandLine?.replace(/(?<= @?)[\w./][\w./-]*(?= |$)/g, (word) => {
    const path = resolve(system.cwd, word);
    const isPath = /[./]/.test(word) && !isAbsolute(word) && system.kindOf(path) !== undefined;
    return isPath ? relativePath(project, path) || '.' : word;
  });
  return (
    suggestEnvironments(above, project, { ...request, commandLine: commandLine ?? '' }, meant) ??
    adviseOnStoppedSearch(above, project)
  );
}

/** Suggests `lint` in the repository of a role or a collection, where `init` would be bad advice. */
function suggestLint(system: System): string | undefined {
  if (findProjectPart(system, '.') === undefined) return undefined;
  const command = commandFor(undefined)('lint');
  return `a role or collection has none of its own: run \`${command}\`, or specify one with \`-i FILE\``;
}

/** Returns a span at the start of a file, without reading the file. */
function startOfFile(system: System, path: string): Span {
  return startOf({ path, name: displayName(system, path), text: '' });
}
