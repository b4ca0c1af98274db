/**
 * Caches a result that depends on a host and on a step (a task, or another place in the run of a play), such as the
 * files that the `src` of a task may name. Hosts that are alike share one result:
 *
 *     sharedAt(step, 'sources', (anyHost) => locateAll(step, anyHost))(host)
 *
 * `compute` may learn about its host only through `sharing.ask` or other shared results, as `by-host.ts` explains.
 */
import type { ByHost } from './by-host.js';
import type { Step } from './trace.js';

/** Calls with the same step and key get the same function, so `compute` must be the same for them too. */
export function sharedAt<T>(step: Step, key: unknown, compute: ByHost<T>): ByHost<T> {
  const { keep, sharing } = step.run.interpreter;
  return keep(step, key, () => sharing.share(compute));
}
