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

/** The warnings about groups whose hosts are not known. Any answer about groups or plays is in doubt with one. */
export function listUnknownGroups(diagnostics: readonly Diagnostic[]): readonly Diagnostic[] {
  return diagnostics.filter(({ code }) => code === 'upstream/unknown-group');
}
