import type { Foldable } from '../../../base/diagnostics/folding.js';

export function findRetiredWords(): readonly Foldable[] {
  return [];
}
