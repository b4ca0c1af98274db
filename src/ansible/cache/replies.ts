/**
 * Keeps Ansible's replies about ordinary inventories, in a folder of their own inside the cache. An entry is named by three
 * digests: of its sources, of the Git attributes of its files, and of its key and this program. It starts with a digest
 * of its key and its text, which shows any damage.
 * Loads late: only a command that would start Ansible needs it.
 */
import { join } from 'node:path';
import type { ReplyScope, ReplyStore } from '../ordinary/reply-store.js';
import { listAttributeFiles } from '../../base/git/attribute-files.js';
import type { System } from '../../base/platform/system.js';
import { build } from './build.js';
import { cacheFolder, ensureOwnFolder, planCache } from './cache.js';
import { isUsableFolder, nodeDisk, type Disk, type FileInFolder } from './disk.js';
import { mayStoreUnasked } from './may-store-unasked.js';
import { clearFolder, entriesIn, entryFile, isTooOld, maxReplyBytes, tidyFolder } from './tidy.js';

export function replyFolder(cache: string): string {
  return join(cache, 'replies');
}

/** The replies in the folder `ansible` were stored without `mayStoreUnasked`, and may have the plain text of encrypted files. */
export function removeUncheckedReplies(system: System, disk: Disk): readonly FileInFolder[] {
  const cache = cacheFolder(system);
  return cache !== undefined && isUsableFolder(disk, join(cache, 'ansible'))
    ? clearFolder(disk, join(cache, 'ansible'))
    : [];
}

/** Undefined if the cache is off. Removes the replies about the same sources that were stored under other attributes. */
export function openReplies(
  system: System,
  scope: ReplyScope,
  disk: Disk = nodeDisk,
): ReplyStore | undefined {
  removeUncheckedReplies(system, disk);
  const cache = planCache(system, undefined)?.folder;
  if (cache === undefined) return undefined;
  const folder = replyFolder(cache);
  const digest = (text: string): string => system.machine().sha256(text);
  const prefixOf = (parts: readonly string[]): string =>
    `${digest(JSON.stringify(parts)).slice(0, 16)}-`;
  const ofSources = prefixOf(scope.sources);
  const current = ofSources + prefixOf(readFilterAttributes(system, scope.files));
  for (const { name, path } of listReplies(disk, cache))
    if (name.startsWith(ofSources) && !name.startsWith(current)) disk.remove(path);
  const locate = (key: string): string =>
    join(folder, entryFile(current + digest(`${build}\n${key}`)));
  return {
    system,
    read(key) {
      const entry = isUsable(disk, cache) ? readFresh(system, disk, locate(key)) : undefined;
      const text = entry?.slice(entry.indexOf('\n') + 1) ?? '';
      return entry?.startsWith(`${digest(key + text)}\n`) === true ? text : undefined;
    },
    accepts: (provenance) => mayStoreUnasked(system, provenance),
    write(key, text) {
      const bytes = Buffer.from(`${digest(key + text)}\n${text}`);
      if (bytes.length > maxReplyBytes / 4 || !prepare(system, disk, cache)) return;
      disk.write(locate(key), [bytes]);
      tidyFolder(disk, folder, system.now(), maxReplyBytes);
    },
  };
}

/** The path and text of each `.gitattributes` that may give one of the files a filter. */
function readFilterAttributes(system: System, files: readonly string[]): readonly string[] {
  return listAttributeFiles(system, files).flatMap((path) => {
    const read = system.kindOf(path) === 'file' ? system.readFile(path) : undefined;
    const text = read && 'bytes' in read ? Buffer.from(read.bytes).toString() : '';
    return text.includes('filter') ? [path, text] : [];
  });
}

/** The oldest first. */
export function listReplies(disk: Disk, cache: string): readonly FileInFolder[] {
  return isUsable(disk, cache) ? entriesIn(disk, replyFolder(cache)) : [];
}

function isUsable(disk: Disk, cache: string): boolean {
  return isUsableFolder(disk, cache) && isUsableFolder(disk, replyFolder(cache));
}

function prepare(system: System, disk: Disk, cache: string): boolean {
  return [cache, replyFolder(cache)].every((folder) => ensureOwnFolder(system, disk, folder));
}

function readFresh(system: System, disk: Disk, path: string): string | undefined {
  const file = disk.read(path);
  return file === undefined || isTooOld(file.modifiedAt, system.now())
    ? undefined
    : file.bytes.toString();
}
