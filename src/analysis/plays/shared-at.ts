/** A cache for what a host has at a step, which hosts that are alike share. `by-host.ts` has the rules for `compute`. */
import type { ByHost } from './by-host.js';
import type { Step } from './trace.js';

/** Calls with the same step and key get the same function, so `compute` must be the same for them too. */
export function sharedAt<T>(step: Step, key: unknown, compute: ByHost<T>): ByHost<T> {
  const { keep, sharing } = step.run.interpreter;
  return keep(step, key, () => sharing.share(compute));
}
