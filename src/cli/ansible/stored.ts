/**
 * Answers `--list` and `--host` from the cache. If there is a cached output, only this code runs,
 * so it does not load anything that is needed only to compute the output.
 */
import { planCache, storedHost, storedList } from '../../ansible/cache/cache.js';
import { nodeDisk, type Disk } from '../../ansible/cache/disk.js';
import type { Delivery } from '../../ansible/cache/record-entry.js';
import { includesDisabled } from '../../base/platform/include-disabled.js';
import type { System } from '../../base/platform/system.js';
import { hasVarsFolder } from '../../inventory/vars-files/when-needed.js';
import type { HotRequest } from './hot-arguments.js';
import { findInventory } from '../../ansible/environments/find-inventory.js';
import type { CommandResult } from '../terminal/output.js';

/**
 * The cached output for Ansible; undefined if it must be computed, or if there are errors to
 * report.
 */
export function answerFromCache(
  system: System,
  request: HotRequest,
  scriptPath: string,
  disk: Disk = nodeDisk,
): CommandResult | undefined {
  const plan = planCache(system, request.cache);
  if (plan?.reads !== true) return undefined;
  const located = findInventory(system, { file: request.file, scriptPath });
  if (!('path' in located)) return undefined;

  const cache = { disk, plan };
  const { compact } = request;
  const { path } = located;
  const includeDisabled = request.includeDisabled ?? includesDisabled(system);
  // No entry has the note about the values in variables files.
  if (request.kind === 'host')
    return hasVarsFolder(system, path)
      ? undefined
      : success(storedHost(system, cache, { path, compact, includeDisabled }, request.host));
  const { tags, services, plugin } = request;
  const options = { path, compact, tags, services, includeDisabled, plugin };
  return success(storedList(system, cache, options));
}

function success(stored: Delivery | undefined): CommandResult | undefined {
  return stored && { exitCode: 0, stdout: stored.output, stderr: '', onDelivered: stored.finish };
}
