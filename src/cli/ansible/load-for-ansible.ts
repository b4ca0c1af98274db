/**
 * Loads the inventory for `--list` and `--host`. If a live source, which is a host source with `max_age`,
 * has no snapshot that is young enough, the source is fetched and the inventory is loaded again.
 */
import { fail, ok, type Result } from '../../base/data/result.js';
import type { Outcome } from '../../base/diagnostics/diagnostic.js';
import { createGitCryptTest } from '../../base/git/unlocked-files.js';
import type { System } from '../../base/platform/system.js';
import { createFileStore } from '../../inventory/load/file-store.js';
import { loadApplied, type LoadedInventory } from '../../inventory/pipeline.js';
import { planCache } from '../../ansible/cache/cache.js';
import type { Disk } from '../../ansible/cache/disk.js';
import { observe, type Observer } from '../../ansible/cache/observe.js';
import type { CommandResult } from '../terminal/output.js';
import { diagnosticsText } from '../terminal/report-failure.js';
import { fetchLiveSources } from './fetch-live-sources.js';
import type { HotRequest } from './hot-arguments.js';
import { isForeign, isFresh, listLive } from './live-sources.js';

/** One call by Ansible, once its inventory is found. */
export interface AnsibleCall<Request extends HotRequest = HotRequest> {
  readonly system: System;
  readonly request: Request;
  /** The path of the inventory. */
  readonly path: string;
  /** Holds the cache. */
  readonly disk: Disk;
  readonly includeDisabled: boolean;
}

/** A loaded inventory, with the record of what was read for it. */
export interface ObservedInventory {
  readonly loaded: Outcome<LoadedInventory>;
  /** The record of each file that was read, so that the cache can tell when one changes. Undefined if nothing will be cached. */
  readonly observer: Observer | undefined;
}

/** An inventory whose live sources are up to date. */
interface CurrentInventory {
  readonly inventory: ObservedInventory;
  /** The warnings of a fetch, as text. This run must print them, because no later run knows them. */
  readonly fetchWarnings: string;
}

/**
 * Loads and checks the inventory, and fetches its stale live sources. It fails only if a live source cannot
 * be fetched. The errors of the inventory itself are among its diagnostics.
 */
export async function loadWithLiveSources(
  call: AnsibleCall,
): Promise<Result<CurrentInventory, CommandResult>> {
  const { system, request, path } = call;
  const startedAt = system.now();
  const inventory = await load(call, undefined);

  // Each of the flags `--no-cache`, `--refresh-cache` and `--renew` asks for a fetch.
  const isForced = request.cache !== undefined;
  const live = listLive(inventory.loaded.value);
  const stale = live.filter((source) => isForced || !isFresh(system, source, startedAt));
  if (stale.length === 0) return ok({ inventory, fetchWarnings: '' });

  const renewal = { inventory: path, live, stale, startedAt, isForced };
  const fetched = await fetchLiveSources(system, renewal, (liveFolder) => load(call, liveFolder));
  if (!fetched.ok) return fetched;
  const { value: renewed, diagnostics } = fetched.value;
  // The loaded inventory has the likely mistakes too.
  const fetchWarnings = diagnosticsText(
    system,
    diagnostics.filter(({ mistake }) => mistake === undefined),
  );
  if (listLive(renewed.loaded.value).some((source) => isForeign(system, source)))
    return fail({ exitCode: 1, stdout: '', stderr: fetchWarnings + snapshotWasReplaced });
  return ok({ inventory: renewed, fetchWarnings });
}

const snapshotWasReplaced =
  'inventory-script: a `refresh` in another environment has just replaced the snapshot of a live source; try again\n';

/**
 * Loads and checks the inventory once, without fetching a live source. Their snapshots are read from
 * `liveFolder`, or else from their usual place.
 */
async function load(
  { system, request, path, includeDisabled }: AnsibleCall,
  liveFolder: string | undefined,
): Promise<ObservedInventory> {
  const mayCache = request.kind === 'list' && planCache(system, request.cache) !== undefined;
  const observer = mayCache ? observe(system) : undefined;
  // What is read through `system` itself, such as a remote state, is not recorded for the cache.
  const snapshots = { liveFolder, outside: system };
  const files = observer?.system ?? system;
  const store = { ...createFileStore(files), isProtected: createGitCryptTest(system) };
  const loaded = await loadApplied(files, path, system, { store, snapshots, includeDisabled });
  return { loaded, observer };
}
