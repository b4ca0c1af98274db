/** Lets a costly rule skip the places whose findings the caller would drop. */
import { isWithin } from '../base/source/relative-path.js';
import type { Span } from '../base/source/source.js';
import type { LintedFiles } from './inputs.js';

export function isShown({ shownFolder }: LintedFiles, { source }: Span): boolean {
  return shownFolder === undefined || isWithin(shownFolder, source.path);
}
