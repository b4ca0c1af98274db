import type { Foldable } from '../../../base/diagnostics/folding.js';

export function findUnknownWords(): readonly Foldable[] {
  return [];
}
