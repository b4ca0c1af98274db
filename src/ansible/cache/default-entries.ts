/** The outputs of `--list` that are cached although nobody has asked for it: which are written, and when they are removed. */
import type { System } from '../../base/platform/system.js';
import type { CacheAccess } from './cache.js';
import { isUsableFolder } from './disk.js';
import { readEntry } from './entry.js';
import { mayStoreUnasked, type Provenance } from './may-store-unasked.js';
import { listReadFiles, type Observation } from './observe.js';
import { outputsOf } from './tidy.js';

/** With fewer hosts, the cache saves little of the time until a play starts. */
const minHosts = 5000;

/** What an output was computed from. */
interface OutputOrigin extends Omit<Provenance, 'files'> {
  /** The number of hosts in the inventory. A selection of a few still has to read them all. */
  readonly hosts: number;
  readonly observations: readonly Observation[];
}

/** Every file of the observations counts, also a state, a snapshot or a variables file, and also if none of its values is printed. */
export function mayCacheByDefault(
  system: System,
  { hosts, observations, ...provenance }: OutputOrigin,
): boolean {
  if (hosts < minHosts) return false;
  return mayStoreUnasked(system, { ...provenance, files: listReadFiles(observations) });
}

/**
 * Removes what was stored by default for the inventory at `path`, with any options. Call this when a run has computed
 * an output and does not store it: the reason may be a file that has become private, whose values those entries have.
 */
export function removeDefaultEntries({ disk, plan }: CacheAccess, path: string): void {
  if (!isUsableFolder(disk, plan.folder)) return;
  for (const file of outputsOf(disk, plan.folder, path))
    if (readEntry(disk, file.path)?.header.enabledBy === 'default') disk.remove(file.path);
}
