/**
 * Decides when a live source must be fetched. A live source is a host source with `max_age`, and `--list`
 * fetches it again once its snapshot is older than that.
 */
import { minOf } from '../../base/data/arrays.js';
import type { System } from '../../base/platform/system.js';
import { isFromOtherEnvironment } from '../../inventory/host-sources/fetch-environment.js';
import type { LoadedSource } from '../../inventory/model/host-source.js';
import type { LoadedInventory } from '../../inventory/pipeline.js';

/** The milliseconds by which a snapshot's date may lie after the start of this run, since another run may have fetched it meanwhile. */
const clockTolerance = 60_000;

export function listLive({ hostSources }: LoadedInventory): readonly LoadedSource[] {
  return (hostSources?.sources ?? []).filter(
    ({ hostSource }) => hostSource.maxAgeMilliseconds !== undefined,
  );
}

/** Whether the snapshot of a source can be used without a fetch. One that is dated in the future cannot, because its age is not known. */
export function isFresh(system: System, source: LoadedSource, now: number): boolean {
  // Without a snapshot, the age is NaN, which fails both comparisons.
  const age = now - Date.parse(source.time ?? '');
  const { maxAgeMilliseconds = 0 } = source.hostSource;
  const isYoung = age > -clockTolerance && Math.max(age, 0) < maxAgeMilliseconds;
  return isYoung && source.isBehind !== true && !isForeign(system, source);
}

/** Whether the snapshot was fetched in another environment, such as another `AWS_PROFILE` or workspace. */
export function isForeign(system: System, source: LoadedSource): boolean {
  return source.time !== undefined && isFromOtherEnvironment(system, source.hostSource, source);
}

/** The time at which the first of the snapshots becomes too old. */
export function findExpiry(live: readonly LoadedSource[]): number {
  return minOf(
    live.map(
      ({ hostSource: { maxAgeMilliseconds = 0 }, time = '' }) =>
        Date.parse(time) + maxAgeMilliseconds,
    ),
  );
}
