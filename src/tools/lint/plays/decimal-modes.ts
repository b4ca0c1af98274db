import type { Foldable } from '../../../base/diagnostics/folding.js';

export function findDecimalModes(): readonly Foldable[] {
  return [];
}
