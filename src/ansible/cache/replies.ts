/**
 * Keeps Ansible's replies about ordinary inventories, in a folder of their own inside the cache. An entry is named by a
 * digest of its key and of this program, and starts with a digest of that name and its text, which shows any damage.
 * Loads late: only a command that would start Ansible needs it.
 */
import { join } from 'node:path';
import type { ReplyStore } from '../ordinary/reply-store.js';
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
export function removeUncheckedReplies(system: System, disk: Disk): void {
  const cache = cacheFolder(system);
  if (cache !== undefined && isUsableFolder(disk, join(cache, 'ansible')))
    clearFolder(disk, join(cache, 'ansible'));
}

/** Undefined if the cache is off. */
export function openReplies(system: System, disk: Disk = nodeDisk): ReplyStore | undefined {
  removeUncheckedReplies(system, disk);
  const cache = planCache(system, undefined)?.folder;
  if (cache === undefined) return undefined;
  const folder = replyFolder(cache);
  const digest = (text: string): string => system.machine().sha256(text);
  const locate = (key: string): string => join(folder, entryFile(digest(`${build}\n${key}`)));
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
