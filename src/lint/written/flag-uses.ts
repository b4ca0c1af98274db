/** How a project uses a variable that looks like a boolean but is a string. */
import { lineAround } from '../../analysis/questions/uses.js';
import { textAt, type Span } from '../../base/source/source.js';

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

const withDefault = /^\s*\|\s*(?:default|d)\([^()]*\)/;
const conversion = /^[\s)]*(?:\|\s*(?:\w+\s*\|\s*)?bool\b|[=!]=\s*["']|is (?:not )?(?:un)?defined)/;
const conditionStart = /(?:when:|\b(?:if|elif|not|and|or)|^\s*-)[\s("'[]*$/;
const conditionEnd = /^[\s)"'\]]*(?:$|#|-?%\}|(?:and|or|else)\b)/;

export function judgeFlagUses(uses: readonly Span[]): FlagUse {
  if (uses.length === 0) return { kind: 'unknown' };
  const bareUses = uses.filter((use) => !conversion.test(textAfter(use)));
  const test = bareUses.find(
    (use) =>
      conditionStart.test(textAt({ ...lineAround(use), end: use.start }).slice(-80)) &&
      conditionEnd.test(textAfter(use)),
  );
  if (test !== undefined) return { kind: 'tested', span: test };
  return { kind: bareUses.length === 0 ? 'converted' : 'text' };
}

function textAfter(use: Span): string {
  return textAt({ ...lineAround(use), start: use.end }).replace(withDefault, '');
}
