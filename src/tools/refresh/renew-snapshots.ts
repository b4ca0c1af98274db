/**
 * Fetches the live sources whose snapshots are too old for Ansible. Runs that start together take
 * turns under one lock, and share the snapshots or the failure of the run that they waited for.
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
import { fileLock, lockFileTime } from '../../inventory/state/file-lock.js';
import { releaseLock, takeLock } from '../../inventory/state/lock.js';
import { refreshSources } from './refresh.js';

export interface Renewal {
  readonly inventory: string;
  /** An existing private folder. */
  readonly liveFolder: string;
  /** The sources to fetch, as they were when the run started. */
  readonly stale: readonly LoadedSource[];
  readonly startedAt: number;
  /** True if the user asked for new data, as with `--flush-cache`. */
  readonly isForced: boolean;
}

/** The time for resolving and writing, in addition to the timeout of the fetch. */
const spareMilliseconds = 120_000;

/** Without errors, every stale source has a new snapshot afterwards. */
export async function renewSnapshots(
  system: System,
  renewal: Renewal,
): Promise<readonly Diagnostic[]> {
  const path = join(renewal.liveFolder, 'fetch.lock');
  const lease =
    maxOf(renewal.stale.map(({ hostSource }) => hostSource.timeoutMilliseconds)) +
    spareMilliseconds;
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
    return [
      diagnostic('source/fetch-failed', nowhere, `cannot fetch the live sources: ${reason}`, {
        help: code === 'state/locked' ? help : undefined,
      }),
    ];
  }
  try {
    return await fetchUnlessShared(system, renewal);
  } finally {
    await releaseLock(system, lock.value);
  }
}

async function fetchUnlessShared(system: System, renewal: Renewal): Promise<readonly Diagnostic[]> {
  const { inventory, liveFolder, stale, startedAt } = renewal;
  const wanted = stale.filter((source) => !isRenewed(system, renewal, source));
  const [first] = wanted;
  if (first === undefined) return [];
  const failurePath = join(liveFolder, 'fetch.failure');
  const shared = readFailure(system, failurePath, startedAt);
  if (shared !== undefined) {
    const message = `the fetch that this run waited for has failed: ${shared}`;
    return [diagnostic('source/fetch-failed', first.hostSource, message)];
  }
  const { diagnostics } = await refreshSources(system, inventory, {
    names: wanted.map(({ hostSource }) => hostSource.name),
    isDryRun: false,
    acceptsLoss: false,
    skipsDiff: true,
    liveFolder,
  });
  system.machine().remove(failurePath);
  if (hasErrors(diagnostics)) {
    const cause = diagnostics.find(({ severity }) => severity === 'error')?.message ?? '';
    system.createFile(failurePath, `${system.now()} ${cause}`, 0o600);
  }
  return diagnostics;
}

/**
 * Whether another run has fetched a source since this one started. A run that must see the present,
 * such as a play that has just created a host, cannot use a fetch that began before it.
 */
function isRenewed(
  system: System,
  { inventory, liveFolder, startedAt, isForced }: Renewal,
  { hostSource, time }: LoadedSource,
): boolean {
  const opened = openSnapshot({ system, inventory, liveFolder }, hostSource);
  const snapshot = opened.ok ? opened.value : undefined;
  if (snapshot === undefined || snapshot.time === time) return false;
  const needsPresent = isForced || hostSource.maxAgeMilliseconds === 0;
  return (
    findChange(system, hostSource, snapshot) === undefined &&
    (!needsPresent || Date.parse(snapshot.time) > startedAt)
  );
}

/** The cause of a fetch that failed after `startedAt`. */
function readFailure(system: System, path: string, startedAt: number): string | undefined {
  const [, time, cause] = /^(\d+) (.*)$/s.exec(readSource(system, path).value?.text ?? '') ?? [];
  return Number(time) > startedAt && Number(time) <= system.now() ? cause : undefined;
}
