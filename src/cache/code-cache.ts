/**
 * Loads a part of the program together with the code that V8 compiled in an earlier run, and saves
 * that code in the user's cache folder for the next run. Node 22.12 and later have their own compile
 * cache. On older versions, each part has one cache file, named after the path and stamp of its
 * source. The file is read only if it is complete and belongs to the user, and is replaced if V8
 * rejects it. Without a cache folder, the code in the installation is used (`installed-code.ts`).
 */
import { join } from 'node:path';
import type { System } from '../platform/system.js';
import { crc32, shortDigest } from './checksum.js';
import type { Disk } from './disk.js';
import { append, commitDraft, startDraft } from './draft.js';
import { evaluatePart, type ProgramPart } from './evaluate-part.js';
import { isSealed } from './seal.js';
import { codeFile, tidyCode } from './tidy.js';

export interface LoadedPart {
  readonly exports: unknown;
  /** Saves the code that has been compiled so far. Call it when the work is done. */
  readonly saveCode: () => void;
}

/** The size of the header before the code: the write time (a double) and the code's CRC-32. */
const headBytes = 12;

/**
 * Loads the CommonJS module at `path`; `require` must belong to a module in the same folder.
 * `folder` contains the compiled code; if it is undefined, `requirePart` loads the module.
 */
export function loadPart(
  system: System,
  disk: Disk,
  { path, require, requirePart }: ProgramPart & { readonly require: NodeJS.Require },
  folder: string | undefined,
): LoadedPart {
  if (folder === undefined) return { exports: requirePart(path), saveCode: () => undefined };
  const { enableCompileCache } = process.getBuiltinModule('node:module') as NodeModule;
  if (enableCompileCache === undefined)
    return loadWithCode(system, disk, { path, requirePart }, folder);
  enableCompileCache(folder);
  return { exports: require(path), saveCode: () => undefined };
}

/** Adds `enableCompileCache`, which the types of the oldest supported Node version lack. */
type NodeModule = typeof import('node:module') & {
  readonly enableCompileCache?: (folder: string) => unknown;
};

function loadWithCode(
  system: System,
  disk: Disk,
  { path, requirePart }: ProgramPart,
  folder: string,
): LoadedPart {
  const read = system.readFile(path);
  if ('failure' in read) return { exports: requirePart(path), saveCode: () => undefined };
  const file = join(
    folder,
    codeFile(shortDigest([path, read.stamp.id, process.version, process.arch].join('\n'))),
  );
  const cachedData = readCode(disk, file, system.now());
  const { exports, script } = evaluatePart({ path, requirePart }, read.bytes, cachedData);
  return {
    exports,
    saveCode() {
      if (cachedData !== undefined && script.cachedDataRejected !== true) return;
      disk.makeFolder(folder);
      writeCode(disk, file, script.createCachedData(), system.now());
      tidyCode(disk, folder, system.now());
    },
  };
}

function readCode(disk: Disk, path: string, currentTime: number): Buffer | undefined {
  const file = disk.open(path);
  if (file === undefined) return undefined;
  const bytes = Buffer.alloc(file.size);
  const isRead = file.size > headBytes && disk.readAt(file.descriptor, bytes, 0);
  disk.close(file.descriptor);
  if (!isRead) return undefined;
  const code = bytes.subarray(headBytes);
  return isSealed(disk, file, bytes.readDoubleLE(0), currentTime) ||
    crc32(code) === bytes.readUInt32LE(8)
    ? code
    : undefined;
}

function writeCode(disk: Disk, path: string, code: Buffer, currentTime: number): void {
  const draft = startDraft(disk, path);
  if (draft === undefined) return;
  const head = Buffer.alloc(headBytes);
  head.writeDoubleLE(currentTime, 0);
  head.writeUInt32LE(crc32(code), 8);
  append(draft, head);
  append(draft, code);
  commitDraft(draft, path);
}
