/**
 * Fetches the live sources whose snapshots are too old for Ansible. Runs that start together take
 * turns under one lock. Those with the same environment share the snapshots or the failure of the
 * run that they waited for.
 * Loads late: most runs find their snapshots young enough.
 */
import { join } from 'node:path';
import { maxOf } from '../../base/data/arrays.js';
import { diagnostic, hasErrors, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { findChange, openSnapshot } from '../../inventory/host-sources/load-records.js';
import { readSource } from '../../inventory/load/read-source.js';
import type { LoadedSource } from '../../inventory/model/host-source.js';
import type { System } from '../../base/platform/system.js';
import { nowhere } from '../../base/source/source.js';
import { fileLock, lockFileTime, tidyLock } from '../../inventory/state/file-lock.js';
import { releaseLock, takeLock } from '../../inventory/state/lock.js';
import { updateSnapshots } from './update-snapshots.js';
import {
  digestEnvironment,
  isFromOtherEnvironment,
} from '../../inventory/host-sources/fetch-environment.js';

export interface Renewal {
  readonly inventory: string;
  /** An existing private folder. */
  readonly liveFolder: string;
  /** All live sources as they were when the run started, and those of them to fetch. */
  readonly live: readonly LoadedSource[];
  readonly stale: readonly LoadedSource[];
  readonly startedAt: number;
  /** True if the user asked for new data, as with `--flush-cache`. */
  readonly isForced: boolean;
}

/** The time for resolving and writing, in addition to the timeout of the fetch. */
const spareMilliseconds = 120_000;

/**
 * Calls `use` with the diagnostics of the fetch. Without errors, every live source then has a
 * snapshot for this run. The lock keeps runs in other environments from replacing it meanwhile.
 */
export async function renewSnapshots<T>(
  system: System,
  renewal: Renewal,
  use: (diagnostics: readonly Diagnostic[]) => Promise<T>,
): Promise<T> {
  const path = join(renewal.liveFolder, 'fetch.lock');
  const lease =
    maxOf(renewal.live.map(({ hostSource }) => hostSource.timeoutMilliseconds)) + spareMilliseconds;
  const lock = await takeLock(system, fileLock(system, path), {
    operation: 'fetch',
    location: path,
    lease,
    patience: 2 * lease,
    unlock: 'inventory-script cache clear',
    changedAt: () => lockFileTime(system, path),
  });
  if (!lock.ok) {
    const { code, message, help } = lock.error;
    const reason = code === 'state/locked' ? 'another run is still fetching them' : message;
    return await use([
      diagnostic('source/fetch-failed', nowhere, `cannot fetch the live sources: ${reason}`, {
        help: code === 'state/locked' ? help : undefined,
      }),
    ]);
  }
  try {
    tidyLock(system, path);
    return await use(await fetchUnlessShared(system, renewal));
  } finally {
    await releaseLock(system, lock.value);
  }
}

async function fetchUnlessShared(system: System, renewal: Renewal): Promise<readonly Diagnostic[]> {
  const { inventory, liveFolder, live, startedAt } = renewal;
  const wanted = live.filter((source) => !isUsable(system, renewal, source));
  const [first] = wanted;
  if (first === undefined) return [];
  const failurePath = join(liveFolder, 'fetch.failure');
  const attempt = system
    .machine()
    .sha256(wanted.map(({ hostSource }) => digestEnvironment(system, hostSource)).join());
  const shared = readFailure(system, failurePath, { attempt, startedAt });
  if (shared !== undefined) {
    const message = `the fetch that this run waited for has failed: ${shared}`;
    return [diagnostic('source/fetch-failed', first.hostSource, message)];
  }
  const { diagnostics } = await updateSnapshots(system, inventory, {
    names: wanted.map(({ hostSource }) => hostSource.name),
    isDryRun: false,
    acceptsLoss: false,
    liveFolder,
  });
  system.machine().remove(failurePath);
  if (hasErrors(diagnostics)) {
    const cause = diagnostics.find(({ severity }) => severity === 'error')?.message ?? '';
    system.createFile(failurePath, `${system.now()} ${attempt} ${cause}`, 0o600);
  }
  return diagnostics;
}

/**
 * Whether the snapshot serves this run, after what other runs have fetched since it started. A run
 * that must see the present, such as a play that has just created a host, cannot use a fetch that
 * began before it.
 */
function isUsable(
  system: System,
  { inventory, liveFolder, stale, startedAt, isForced }: Renewal,
  source: LoadedSource,
): boolean {
  const { hostSource, time } = source;
  const opened = openSnapshot({ system, inventory, liveFolder }, hostSource);
  const snapshot = opened.ok ? opened.value : undefined;
  if (snapshot === undefined || isFromOtherEnvironment(system, hostSource, snapshot)) return false;
  if (snapshot.time === time) return !stale.includes(source);
  const needsPresent = isForced || hostSource.maxAgeMilliseconds === 0;
  return (
    findChange(system, hostSource, snapshot) === undefined &&
    (!needsPresent || Date.parse(snapshot.time) > startedAt)
  );
}

/** The cause of a fetch that failed after `startedAt`, with the same digest of its environments. */
function readFailure(
  system: System,
  path: string,
  { attempt, startedAt }: { readonly attempt: string; readonly startedAt: number },
): string | undefined {
  const text = readSource(system, path).value?.text ?? '';
  const [, time, failed, cause] = /^(\d+) (\w+) (.*)$/s.exec(text) ?? [];
  return failed === attempt && Number(time) > startedAt && Number(time) <= system.now()
    ? cause
    : undefined;
}
