/**
 * Where the snapshots of live sources, those with `max_age`, are kept: in the user's cache, with
 * one folder for each inventory. A cache that other users can access is never read or written.
 * Loads late: only live sources need it.
 */
import { join } from 'node:path';
import { fail, ok, type Result } from '../../base/data/result.js';
import { cacheFolder, isPrivate } from '../../base/platform/cache-folder.js';
import type { System } from '../../base/platform/system.js';
import { counted } from '../../base/text/counted.js';

/** The folder for one inventory, or for all of them. It may not exist yet. */
export function findLiveFolder(system: System, inventory?: string): Result<string> {
  const cache = cacheFolder(system);
  if (cache === undefined) return fail('there is no cache folder, because HOME is not set');
  const machine = system.machine();
  const metadata = machine.metadataOf(cache);
  if (metadata !== undefined && !isPrivate(metadata.owner, metadata.mode))
    return fail(`the cache folder \`${cache}\` is not private to you`);
  const own = inventory && machine.sha256(system.realPath(inventory)).slice(0, 32);
  return ok(join(cache, 'hosts', own ?? ''));
}

const units = [
  ['day', 86_400],
  ['hour', 3600],
  ['minute', 60],
] as const;

/** "3 minutes", for a time in ISO 8601. */
export function describeAge(system: System, time: string): string {
  const seconds = Math.max(0, (system.now() - Date.parse(time)) / 1000);
  const [unit, length] = units.find(([, each]) => seconds >= 2 * each) ?? ['second', 1];
  return counted(Math.floor(seconds / length), unit);
}
