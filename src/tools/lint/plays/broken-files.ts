import type { Foldable } from '../../../base/diagnostics/folding.js';

export function findBrokenFiles(): readonly Foldable[] {
  return [];
}
