import type { Foldable } from '../../../base/diagnostics/folding.js';

export function findListsAsText(): readonly Foldable[] {
  return [];
}
