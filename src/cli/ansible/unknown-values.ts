/**
 * Turns unknown values into errors, for `--list` and `--host`. A value is unknown if another inventory
 * should supply it, and the state of that inventory does not have it yet.
 */
import { findUnknown } from '../../ansible/output/unknown.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolve.js';

/** One error for each unknown value, if the inventory says `ansible: {unknown: error}`. */
export function refuseUnknownValues(resolved: ResolvedInventory): readonly Diagnostic[] {
  const { upstreams, ansible } = resolved.inventory;
  return upstreams.length > 0 && ansible.unknown === 'error' ? findUnknown(resolved) : [];
}
