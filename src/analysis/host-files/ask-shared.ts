/**
 * Caches a result for a task (`step`) on a host, and shares it among the hosts that are alike. If the computation reads
 * only the variable `port`, it runs once for each value of `port`, and not once for each host.
 */
import type { Viewpoint } from '../plays/trace.js';
import { sharedAt } from '../plays/shared-at.js';

/**
 * Returns the result of `compute` for a host. Only the first `compute` for each step and `key` is kept, and is later
 * called with other hosts. So it must use the viewpoint that it is given, and read that host's variables through the
 * interpreter of plays, which records the reads to tell which hosts are alike.
 */
export function askShared<T>(
  { step, host }: Viewpoint,
  key: unknown,
  compute: (viewpoint: Viewpoint) => T,
): T {
  return sharedAt(step, key, (anyHost) => compute({ step, host: anyHost }))(host);
}
