/** Hands a computed output of `--list` to the cache, with all that tells a later run whether it is still valid. */
import type { LoadedInventory } from '../../inventory/pipeline.js';
import { hasDefaults } from '../../inventory/model/has-defaults.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolve.js';
import { planCache, recordList, type CacheSetting } from '../../ansible/cache/cache.js';
import { mayCacheByDefault } from '../../ansible/cache/default-entries.js';
import type { Delivery } from '../../ansible/cache/record-entry.js';
import type { ListRequest } from './hot-arguments.js';
import { findExpiry, listLive } from './live-sources.js';
import type { AnsibleCall, ObservedInventory } from './load-for-ansible.js';

/** Returns the same output, which is stored while it is printed. Undefined if it is not to be cached. */
export function cacheList(
  { system, request, path, disk, includeDisabled }: AnsibleCall<ListRequest>,
  { loaded, observer }: ObservedInventory,
  resolved: ResolvedInventory,
  chunks: Parameters<typeof recordList>[3]['chunks'],
): Delivery | undefined {
  const { tags, services, plugin, compact } = request;
  const plan = planCache(system, request.cache);
  if (plan === undefined) return undefined;
  // Printing may resolve the other hosts too, and the observations must have the variables files that this reads.
  resolved.resolveAll?.();
  const live = listLive(loaded.value);
  const { upstreams } = loaded.value.workspace;
  const options = { path, compact, tags, services, includeDisabled, plugin };
  return recordList(system, { disk, plan }, options, {
    setting: chooseCacheSetting(resolved, loaded.value),
    isCachedByDefault: (observations) =>
      resolved.inventory.ansible.cache !== false &&
      mayCacheByDefault(system, {
        hosts: loaded.value.inventory.hosts.length,
        observations: observations.filter(
          ({ path }) => !loaded.value.openBeside()?.isOnlySearched(path),
        ),
        hasSecrets: upstreams?.holdsSecrets() === true,
        isVolatile: live.length > 0 || upstreams?.isRemote === true,
      }),
    observations: observer?.observations(),
    chunks,
    hasDefaults: hasDefaults(resolved.inventory),
    expiresAt: findExpiry(live),
    socketFolders: resolved.inventory.socketFolders,
    environments: live.map(({ hostSource: { type, source, words }, environment }) => ({
      type,
      source: { path: source.path },
      words,
      digest: environment,
    })),
  });
}

/** The inventory's setting `ansible.cache`, or `never`, which no flag and no variable of the environment overrides. */
function chooseCacheSetting(
  resolved: ResolvedInventory,
  { workspace: { upstreams } }: LoadedInventory,
): CacheSetting {
  const { cache } = resolved.inventory.ansible;
  const setting = typeof cache === 'object' ? cache : 'none';
  if (upstreams === undefined) return setting;
  if (upstreams.holdsSecrets()) return 'never';
  // Nothing tells the cache when a remote state changes, so only a timeout can end such an output.
  const hasTimeout = setting !== 'none' && setting.timeout !== undefined;
  return upstreams.isRemote && !hasTimeout ? 'never' : setting;
}
