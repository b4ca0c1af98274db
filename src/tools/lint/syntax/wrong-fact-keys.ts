import type { Foldable } from '../../../base/diagnostics/folding.js';

export function findWrongFactKeys(): readonly Foldable[] {
  return [];
}
