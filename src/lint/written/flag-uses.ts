/**
 * Finds out how a project uses a variable that looks like a boolean but is a string, such as `debug=false` in an INI
 * inventory. `when: debug` is then true, while `when: debug | bool` works as meant.
 */
import { findReads } from '../../analysis/names/reads.js';
import { findUses } from '../../analysis/search/uses.js';
import type { Span } from '../../base/source/source.js';
import type { LintedFiles } from '../inputs.js';

export interface FlagUse {
  /**
   * - `tested`: a condition takes it as it is, at `span`.
   * - `converted`: every use has `| bool`, or compares it with a string.
   * - `text`: it is only used in other ways.
   * - `unknown`: no use was found.
   */
  readonly kind: 'tested' | 'converted' | 'text' | 'unknown';
  readonly span?: Span;
}

export function judgeFlagUses({ project, sources }: LintedFiles, name: string): FlagUse {
  const reads = findReads(project, name, sources);
  const test = reads.find(({ purpose, keys }) => purpose === 'truth' && keys.length === 0);
  if (test !== undefined) return { kind: 'tested', span: test.span };
  if (reads.length > 0)
    return { kind: reads.every(({ purpose }) => purpose === 'decoded') ? 'converted' : 'text' };
  // A plugin may read it, or a task may have its name in a string.
  const isNamed = findUses(project, name, sources).uses.some(({ how }) => how !== 'computed');
  return { kind: isNamed ? 'text' : 'unknown' };
}
