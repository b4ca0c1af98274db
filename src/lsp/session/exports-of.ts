/** Looks up another inventory's exports in its latest analysis. */
import type { OwnExport } from '../../inventory/upstream/own-exports.js';
import type { Analysis } from './analysis.js';

/** The exports of the inventory at `path`. */
export function exportsOf(
  analyses: readonly Analysis[],
  path: string | undefined,
): readonly OwnExport[] {
  return analyses.find((analysis) => analysis.path === path)?.exports ?? [];
}
