/**
 * `lint` judges an inventory as if no host were disabled. Such a host will come back, so nothing
 * that it needs is unused, and `--fix` must keep its values.
 */
import { oncePerObject } from '../base/data/memo.js';
import { withDisabled } from '../inventory/model/disabled-hosts.js';
import type { Resolution } from '../inventory/pipeline.js';

/** The same inventory with its disabled hosts put back. */
export const withDisabledHosts = oncePerObject((resolution: Resolution): Resolution => {
  const { loaded, resolved } = resolution;
  if (resolved.withDisabled === undefined) return resolution;
  return {
    ...resolution,
    loaded: { ...loaded, inventory: withDisabled(loaded.inventory) },
    resolved: resolved.withDisabled,
  };
});
