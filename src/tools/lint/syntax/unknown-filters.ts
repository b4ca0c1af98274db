import type { Foldable } from '../../../base/diagnostics/folding.js';

export function findUnknownFilters(): readonly Foldable[] {
  return [];
}
