/** Whether the findings at a place will be shown. If only those in one folder are, a costly rule can skip the rest. */
import { isWithin } from '../base/source/relative-path.js';
import type { Span } from '../base/source/source.js';
import type { LintedFiles } from './inputs.js';

export function isShown(
  { shownFolder }: Pick<LintedFiles, 'shownFolder'>,
  { source }: Span,
): boolean {
  return shownFolder === undefined || isWithin(shownFolder, source.path);
}
