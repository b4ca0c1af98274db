/**
 * Loads a part of the program together with the code that V8 compiled in an earlier run, and saves
 * that code for the next run. Node 22.12 and later have their own compile cache. On older versions,
 * each part has one cache file, named after the path and stamp of its source. The file is read only
 * if it is complete and belongs to the user, and is replaced if V8 rejects it. If the cache is off,
 * the code precompiled by the build is used, provided that the Node version matches.
 */
import { basename, dirname, join } from 'node:path';
import type { System } from '../system.js';
import { build } from './build.js';
import { crc32, shortDigest } from './checksum.js';
import type { Disk } from './disk.js';
import { append, commitDraft, startDraft } from './draft.js';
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
 * `folder` contains the compiled code; if it is undefined, the code precompiled by the build is
 * used.
 */
export function loadPart(
  system: System,
  disk: Disk,
  { path, require }: { readonly path: string; readonly require: NodeJS.Require },
  folder: string | undefined,
): LoadedPart {
  const requirePart = requireCompiled(system, require, dirname(path));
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

/** A CommonJS module with its `require`. */
interface ProgramPart {
  readonly path: string;
  readonly requirePart: (id: string) => unknown;
}

/** A `require` for the parts in `folder` that uses what `scripts/precompile.mjs` has compiled. */
function requireCompiled(
  system: System,
  require: NodeJS.Require,
  folder: string,
): ProgramPart['requirePart'] {
  const digest = build.slice(build.indexOf(' ') + 1);
  const compiled = join(folder, 'compiled', `${digest}-${process.version}-${process.arch}`);
  const requirePart = (id: string): unknown => {
    const path = join(folder, basename(id));
    if (!id.endsWith('.cjs') || path in require.cache) return require(id);
    const code = system.readFile(join(compiled, `${basename(id)}.bin`));
    const source = 'failure' in code ? code : system.readFile(path);
    if ('failure' in code || 'failure' in source) return require(id);
    const { exports } = evaluate({ path, requirePart }, source.bytes, code.bytes);
    require.cache[path] = { exports, loaded: true } as NodeJS.Module;
    return exports;
  };
  return requirePart;
}

/** Runs a module. V8 compiles the source itself if it rejects `cachedData`. */
function evaluate(
  { path, requirePart }: ProgramPart,
  source: Uint8Array,
  cachedData: Uint8Array | undefined,
): { readonly exports: unknown; readonly script: import('node:vm').Script } {
  const { Script } = process.getBuiltinModule('node:vm');
  const { isAscii } = process.getBuiltinModule('node:buffer');
  const text = Buffer.from(source.buffer, source.byteOffset, source.length).toString(
    isAscii(source) ? 'latin1' : 'utf8',
  );
  // Equivalent to `Module.wrap`, but avoids loading `node:module`, which takes a millisecond.
  const wrapped = `(function (exports, require, module, __filename, __dirname) { ${text}\n});`;
  const script = new Script(wrapped, { filename: path, ...(cachedData && { cachedData }) });
  const module: { exports: unknown } = { exports: {} };
  const run = script.runInThisContext() as (...scope: unknown[]) => void;
  run.call(module.exports, module.exports, requirePart, module, path, dirname(path));
  return { exports: module.exports, script };
}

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
  const { exports, script } = evaluate({ path, requirePart }, read.bytes, cachedData);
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
