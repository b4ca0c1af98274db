/**
 * The code that V8 compiled for this installation, in `dist/compiled/`. The build writes it for the
 * Node.js that runs the build. Like Python with `__pycache__`, the program adds what is missing when
 * the owner of the installation runs it.
 */
import { basename, join } from 'node:path';
import type { System } from '../platform/system.js';
import { build } from './build.js';
import type { Disk } from './disk.js';
import { evaluatePart, type ProgramPart, type Script } from './evaluate-part.js';
import { partPath } from './tidy.js';

/** A script whose file in `dist/compiled/` is missing, or was rejected by V8. */
export interface UnsavedCode {
  /** The path of that file. */
  readonly path: string;
  readonly script: Script;
  /** Bytes that precede the code. `bin/inventory-script` identifies its file by the source. */
  readonly prefix?: Uint8Array;
}

/**
 * Returns a `require` for the parts in `folder` that uses their compiled code. Parts without usable
 * code are added to `unsaved`.
 */
export function requireCompiled(
  system: System,
  require: NodeJS.Require,
  folder: string,
  unsaved: UnsavedCode[],
): ProgramPart['requirePart'] {
  const digest = build.slice(build.indexOf(' ') + 1);
  const compiled = join(folder, 'compiled', `${digest}-${process.version}-${process.arch}`);
  const requirePart = (id: string): unknown => {
    const path = join(folder, basename(id));
    if (!id.endsWith('.cjs') || path in require.cache) return require(id);
    const source = system.readFile(path);
    if ('failure' in source) return require(id);
    const codePath = join(compiled, `${basename(id)}.bin`);
    const code = system.readFile(codePath);
    const cachedData = 'failure' in code ? undefined : code.bytes;
    const { exports, script } = evaluatePart({ path, requirePart }, source.bytes, cachedData);
    if (script.cachedDataRejected !== false) unsaved.push({ path: codePath, script });
    require.cache[path] = { exports, loaded: true } as NodeJS.Module;
    return exports;
  };
  return requirePart;
}

/** Saves the code if this user owns `folder`, the installation's `dist/`. Failures are silent. */
export function saveInstalledCode(
  { env }: System,
  disk: Disk,
  folder: string,
  unsaved: readonly UnsavedCode[],
): void {
  // V8 rejects code that was compiled with other options.
  const hasOptions = process.execArgv.length > 0 || (env.NODE_OPTIONS ?? '') !== '';
  if (unsaved.length === 0 || hasOptions || !disk.ownsWritableFolder(folder)) return;
  for (const { path, script, prefix } of unsaved) {
    const draft = partPath(path);
    const bytes = Buffer.concat([prefix ?? Buffer.alloc(0), script.createCachedData()]);
    if (!disk.createPublic(draft, bytes) || !disk.rename(draft, path)) disk.remove(draft);
  }
}
