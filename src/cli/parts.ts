/**
 * The parts of the program that `main.ts` loads on demand. In the build, each is a separate file
 * next to the program (`scripts/build/parts.mjs`). When running from source, each is a normal module.
 */
import { codeFolder, planCache, type CacheFlag } from '../ansible/cache/cache.js';
import { nodeDisk } from '../ansible/cache/disk.js';
import { nodeSystem } from '../base/platform/system.js';

/** Identifies the build. `scripts/build/parts.mjs` sets it, so it does not exist in a run from source. */
declare const inventoryScriptBuild: string | undefined;

/** The part of `node:module` that caches compiled code. Node.js 20 lacks it. */
interface CompileCache {
  readonly enableCompileCache?: (folder: string) => unknown;
}

/** Loads the code that computes the output for Ansible. */
export async function loadHot(flag: CacheFlag): Promise<typeof import('./ansible/hot.js')> {
  if (typeof inventoryScriptBuild !== 'string') return await import('./ansible/hot.js');
  return load('hot.cjs', flag) as typeof import('./ansible/hot.js');
}

/** Loads the full command line; with `avoid`, its compiled code is not cached. */
export async function loadProgram(flag: CacheFlag): Promise<typeof import('./program.js')> {
  if (typeof inventoryScriptBuild !== 'string') return await import('./program.js');
  return load('program.cjs', flag) as typeof import('./program.js');
}

/** Loads the definitions of all commands as plain data. */
export async function loadUsage(flag: CacheFlag): Promise<typeof import('./usage.js')> {
  if (typeof inventoryScriptBuild !== 'string') return await import('./usage.js');
  return load('usage.cjs', flag) as typeof import('./usage.js');
}

/** Loads completion. */
export async function loadCompletion(): Promise<typeof import('./completion/complete.js')> {
  if (typeof inventoryScriptBuild !== 'string') return await import('./completion/complete.js');
  return load('complete.cjs', undefined) as typeof import('./completion/complete.js');
}

/** Loads a file of the build, with Node's cache of compiled code if the run may use the cache. */
function load(name: string, flag: CacheFlag): unknown {
  const { enableCompileCache } = process.getBuiltinModule('node:module') as CompileCache;
  if (enableCompileCache !== undefined) {
    const folder = codeFolder(nodeDisk, planCache(nodeSystem, flag));
    if (folder !== undefined) enableCompileCache(folder);
  }
  return module.require(`${__dirname}/${name}`);
}
