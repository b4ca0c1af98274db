import type { Foldable } from '../../../base/diagnostics/folding.js';

export function findDottedNames(): readonly Foldable[] {
  return [];
}
