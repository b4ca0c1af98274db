/** Caches what is computed for a step, and shares it among the hosts that are alike. */
import type { Viewpoint } from '../plays/trace.js';
import { sharedAt } from '../plays/shared-at.js';

/**
 * The result of `compute` for a host. Only the first `compute` for each step and `key` is kept, and it may be called
 * with other hosts later. It must learn about its host only by asking the interpreter of plays.
 */
export function askShared<T>(
  { step, host }: Viewpoint,
  key: unknown,
  compute: (viewpoint: Viewpoint) => T,
): T {
  return sharedAt(step, key, (anyHost) => compute({ step, host: anyHost }))(host);
}
