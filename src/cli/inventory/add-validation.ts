/** Adds what only `validate` says about a typed inventory that is one of several sources. */
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import type { Selection } from '../../inventory/resolve/select.js';
import { validateApplied } from '../../inventory/pipeline.js';
import type { OpenResolution } from './with-inventory.js';

export async function addValidation(
  system: System,
  resolution: OpenResolution,
  selection: Selection,
): Promise<OpenResolution> {
  const { inventory, diagnostics: own } = resolution;
  if (inventory.format !== 'typed') return resolution;
  const { diagnostics, silencing } = await validateApplied(system, inventory.path, selection);
  // The other sources may have the hosts that the typed inventory lacks.
  const isSelection = ({ code }: Diagnostic): boolean => code === 'resolve/unknown-selection';
  return {
    ...resolution,
    ...(silencing && { silencing }),
    diagnostics: [...own.filter(isSelection), ...diagnostics.filter((each) => !isSelection(each))],
  };
}
