/**
 * `cache show` and `cache clear`: list or remove the cached output of `--list`, for one inventory
 * or for all. Ansible's replies are known only by a digest, so they are always taken together.
 */
import { join } from 'node:path';
import { cacheFolder, codeFolderName, entryStatus } from '../../ansible/cache/cache.js';
import {
  isUsableFolder,
  nodeDisk,
  type Disk,
  type FileInFolder,
  type FolderStatus,
} from '../../ansible/cache/disk.js';
import { readEntry, type Header } from '../../ansible/cache/entry.js';
import { clearFolder, entriesIn, maxFolderBytes, maxReplyBytes } from '../../ansible/cache/tidy.js';
import { findLiveFolder } from '../../inventory/host-sources/live-snapshots.js';
import type { System } from '../../base/platform/system.js';
import type { CommandRequest } from '../arguments/context.js';
import { locateInventory } from '../inventory/locate.js';
import type { CommandResult } from '../terminal/output.js';
import { failure } from '../terminal/report-failure.js';
import { defineCommand } from '../arguments/define-command.js';
import { formatFlag, printsByFormat } from '../flags.js';
import { escapeControls, escapeJson } from '../../base/text/terminal.js';
import { counted } from '../../base/text/counted.js';
import { listReplies, removeUncheckedReplies, replyFolder } from '../../ansible/cache/replies.js';

export const cacheCommand = defineCommand({
  name: 'cache',
  summary: "show or clear the cached output of --list, and Ansible's cached replies",
  operands: {
    ACTION: {
      description: 'the action',
      values: {
        show: 'print the cache folder and the source of each cached output',
        clear: 'remove all cached output and replies, and the snapshots of live sources',
      },
    },
  },
  flags: { format: formatFlag('text', 'json') },
  examples: ['inventory-script cache show --format json'],
  prints: printsByFormat({ json: 'json' }),
  isQuick: true,
  run: (context, options) =>
    runCache(context.system, { ...context, format: options.format }, options.ACTION),
});

/** The request of `cache`. */
interface CacheRequest extends CommandRequest {
  readonly format: 'text' | 'json';
}

/** A file in the cache; `header` is undefined if it is damaged. */
interface CacheFile {
  readonly file: FileInFolder;
  readonly header: Header | undefined;
}

function runCache(
  system: System,
  request: CacheRequest,
  action: 'show' | 'clear',
  disk: Disk = nodeDisk,
): CommandResult {
  const located = request.file === undefined ? undefined : locateInventory(system, request);
  if (located?.ok === false) return failure(system, [located.error], request.colour);
  const folder = cacheFolder(system);
  if (folder === undefined)
    return {
      exitCode: 1,
      stdout: '',
      stderr: 'inventory-script: cannot locate the cache folder: HOME is not set\n',
    };
  const unchecked = removeUncheckedReplies(system, disk);
  const files = listCacheFiles(disk, folder, located?.value);
  if (action === 'clear') {
    const snapshots = findLiveFolder(system, located?.value);
    if (snapshots.ok) disk.removeTree(snapshots.value);
    const removed =
      located === undefined
        ? clearAll(disk, folder)
        : files.map(({ file }) => file).filter(({ path }) => disk.remove(path));
    return reportRemoved([...unchecked, ...removed], folder);
  }
  const replies = located === undefined ? listReplies(disk, folder) : [];
  const contents: Contents = { folder, state: disk.folderStatus(folder), files, replies };
  return success(request.format === 'json' ? asJson(system, contents) : asText(system, contents));
}

/** The cache folder, whether it can be used, and its entries. */
interface Contents {
  readonly folder: string;
  readonly state: FolderStatus;
  readonly files: readonly CacheFile[];
  readonly replies: readonly FileInFolder[];
}

function listCacheFiles(
  disk: Disk,
  folder: string,
  inventory: string | undefined,
): readonly CacheFile[] {
  if (!isUsableFolder(disk, folder)) return [];
  const entries = entriesIn(disk, folder).map((file): CacheFile => ({
    file,
    header: readEntry(disk, file.path)?.header,
  }));
  return inventory === undefined
    ? entries
    : entries.filter(({ header }) => header?.options.path === inventory);
}

function asJson(system: System, { folder, state, files, replies }: Contents): string {
  const document = {
    folder,
    state: stateText(state),
    entries: files.map((entry) => entryJson(system, entry)),
    total: totalSize(files),
    limit: maxFolderBytes,
    replies: { count: replies.length, total: sumSizes(replies), limit: maxReplyBytes },
  };
  return `${escapeJson(JSON.stringify(document, undefined, 2))}\n`;
}

function asText(system: System, { folder, state, files, replies }: Contents): string {
  const lines = files.map((entry) => `  ${escapeControls(entryText(system, entry))}\n`).join('');
  const note = state.ok && state.value === 'usable' ? '' : ` (${stateText(state)})`;
  const count = counted(files.length, 'entry', 'entries');
  const ofAnsible =
    replies.length === 0
      ? ''
      : `${counted(replies.length, 'reply', 'replies')} of Ansible, ${sizeText(sumSizes(replies))} of at most ${sizeText(maxReplyBytes)}\n`;
  return `${escapeControls(`${folder}${note}`)}\n${lines}${count}, ${sizeText(totalSize(files))} of at most ${sizeText(maxFolderBytes)}\n${ofAnsible}`;
}

function stateText(state: FolderStatus): string {
  return state.ok ? state.value : `not used: ${state.error}`;
}

function totalSize(files: readonly CacheFile[]): number {
  return sumSizes(files.map(({ file }) => file));
}

function sumSizes(files: readonly FileInFolder[]): number {
  return files.reduce((sum, { size }) => sum + size, 0);
}

function reportRemoved(removed: readonly FileInFolder[], folder: string): CommandResult {
  const total = sumSizes(removed);
  return success(
    `removed ${counted(removed.length, 'entry', 'entries')}, ${sizeText(total)}, from ${escapeControls(folder)}\n`,
  );
}

/** Removes every entry, and compiled code; returns the entries. */
function clearAll(disk: Disk, folder: string): readonly FileInFolder[] {
  if (!isUsableFolder(disk, folder)) return [];
  disk.removeTree(join(folder, codeFolderName));
  const replies = isUsableFolder(disk, replyFolder(folder))
    ? clearFolder(disk, replyFolder(folder))
    : [];
  return [...clearFolder(disk, folder), ...replies];
}

function entryJson(system: System, { file, header }: CacheFile): object {
  if (header === undefined) return { file: file.path, size: file.size, state: 'damaged' };
  const { options, createdAt, timeout, enabledBy, hosts } = header;
  const { path: inventory, compact, tags, services, plugin } = options;
  const state = entryStatus(system, header);
  return {
    inventory,
    compact,
    tags,
    services,
    ...(options.includeDisabled === true && { include_disabled: true }),
    ...(plugin && { plugin: true }),
    file: file.path,
    size: file.size,
    hosts,
    created: new Date(createdAt).toISOString(),
    age: ageOf(system, header),
    timeout,
    enabled_by: enabledBy,
    state,
  };
}

function entryText(system: System, { file, header }: CacheFile): string {
  if (header === undefined) return `${file.name}: ${sizeText(file.size)}, damaged`;
  const { path, compact, tags, services, plugin } = header.options;
  const options = [
    ...tags.map((tag) => ` --tag ${tag}`),
    ...services.map((service) => ` --service ${service}`),
    compact ? ' --compact' : '',
    header.options.includeDisabled === true ? ' --include-disabled' : '',
  ].join('');
  const until = header.timeout === null ? '' : `, for ${header.timeout} s`;
  const enabler = header.enabledBy === 'default' ? 'default' : `the ${header.enabledBy}`;
  const age = durationText(ageOf(system, header));
  return `${path}${options}: ${plugin ? 'for the plugin' : counted(header.hosts, 'host')}, ${sizeText(file.size)}, ${age} old, enabled by ${enabler}${until}, ${entryStatus(system, header)}`;
}

/** In whole seconds. */
function ageOf(system: System, { createdAt }: Header): number {
  return Math.max(0, Math.round((system.now() - createdAt) / 1000));
}

function sizeText(bytes: number): string {
  const units = ['B', 'KiB', 'MiB', 'GiB'];
  const step = Math.min(units.length - 1, bytes < 1 ? 0 : Math.floor(Math.log2(bytes) / 10));
  const value = bytes / 1024 ** step;
  return `${Number.isInteger(value) ? value : value.toFixed(1)} ${units[step] ?? ''}`;
}

/** Formats a duration in the largest unit that gives a number of at least 2, or in seconds. */
function durationText(seconds: number): string {
  const [unit, length] = durationUnits.find(([, unitSeconds]) => seconds >= 2 * unitSeconds) ?? [
    's',
    1,
  ];
  return `${Math.floor(seconds / length)} ${unit}`;
}

const durationUnits = [
  ['d', 86_400],
  ['h', 3600],
  ['min', 60],
] as const;

function success(stdout: string): CommandResult {
  return { exitCode: 0, stdout, stderr: '' };
}
