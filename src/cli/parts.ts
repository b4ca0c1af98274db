/**
 * The parts of the program that `main.ts` loads on demand. In the build, each is a separate file
 * next to the program, loaded with its cached compiled code if there is any. When running from
 * source, each is a normal module.
 */
import { codeFolder, planCache, type CacheFlag } from '../cache/cache.js';
import { loadPart, type LoadedPart } from '../cache/code-cache.js';
import { nodeDisk } from '../cache/disk.js';
import { requireCompiled, saveInstalledCode, type UnsavedCode } from '../cache/installed-code.js';
import { nodeSystem } from '../platform/system.js';

/** Set by `scripts/build/build.mjs`. */
declare const inventoryScriptBuild: string | undefined;

/** True in the standalone binary, which contains its parts as modules. */
declare const inventoryScriptIsSingle: boolean | undefined;

/** `bin/inventory-script` sets `unsavedCode` if it found no usable compiled code for this file. */
declare const module: { readonly unsavedCode?: UnsavedCode };

const loaded: LoadedPart[] = [];
const unsaved: UnsavedCode[] = [];
let maySave = false;

/**
 * Returns the path by which the program was started. The standalone binary's wrapper script passes
 * its own path, so that an inventory next to the wrapper is found.
 */
export function scriptPathOf(
  argv: readonly string[],
  env: Readonly<Record<string, string | undefined>>,
): string {
  if (typeof inventoryScriptBuild === 'string' && inventoryScriptIsSingle === true)
    return env.INVENTORY_SCRIPT_CALLED_AS ?? process.execPath;
  return argv[1] ?? '';
}

/** Loads the code that computes the output for Ansible. */
export async function loadHot(flag: CacheFlag): Promise<typeof import('./ansible/hot.js')> {
  if (typeof inventoryScriptBuild !== 'string' || inventoryScriptIsSingle === true)
    return await import('./ansible/hot.js');
  return load('hot.cjs', flag) as typeof import('./ansible/hot.js');
}

/** Loads the full command line; with `avoid`, its compiled code is not cached. */
export async function loadProgram(flag: CacheFlag): Promise<typeof import('./program.js')> {
  if (typeof inventoryScriptBuild !== 'string' || inventoryScriptIsSingle === true)
    return await import('./program.js');
  return load('program.cjs', flag) as typeof import('./program.js');
}

/** Loads the definitions of all commands as plain data. */
export async function loadUsage(flag: CacheFlag): Promise<typeof import('./usage.js')> {
  if (typeof inventoryScriptBuild !== 'string' || inventoryScriptIsSingle === true)
    return await import('./usage.js');
  return load('usage.cjs', flag) as typeof import('./usage.js');
}

/** Loads completion. */
export async function loadCompletion(): Promise<typeof import('./completion/complete.js')> {
  if (typeof inventoryScriptBuild !== 'string' || inventoryScriptIsSingle === true)
    return await import('./completion/complete.js');
  return load('complete.cjs', undefined) as typeof import('./completion/complete.js');
}

/** Caches the compiled code of the loaded parts, after all work is done. */
export function saveCompiledCode(): void {
  for (const part of loaded) part.saveCode();
  if (!maySave) return;
  if (module.unsavedCode !== undefined) unsaved.push(module.unsavedCode);
  saveInstalledCode(nodeSystem, nodeDisk, __dirname, unsaved);
}

function load(name: string, flag: CacheFlag): unknown {
  const plan = planCache(nodeSystem, flag);
  maySave = plan !== undefined;
  const requirePart = requireCompiled(nodeSystem, require, __dirname, unsaved);
  const source = { path: `${__dirname}/${name}`, require, requirePart };
  const part = loadPart(nodeSystem, nodeDisk, source, codeFolder(nodeDisk, plan));
  loaded.push(part);
  return part.exports;
}
