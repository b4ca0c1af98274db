/** Which terms of a host pattern, such as `web:&eu:!old[0]`, name a group. */
import type { Span, Spanned } from '../../base/source/source.js';
import { wordSpan } from '../../base/source/word-span.js';
import { regexMatcher } from '../../formats/jinja/expressions.js';
import { compileGlob } from '../../inventory/patterns/glob.js';
import { splitPattern } from '../../inventory/patterns/split-pattern.js';
import { readTerm, splitSubscript } from '../../inventory/patterns/terms.js';
import { nowhere } from '../../base/source/source.js';

/** The terms without their signs and subscripts. */
export function splitTerms(value: string): readonly string[] {
  return splitPattern({ value, span: nowhere }).map(
    (part) => splitSubscript(readTerm(part).value).expression,
  );
}

/** `names` are the names of one group. A lone `*` names no group in particular. */
export function matchTerms(
  text: Spanned<string>,
  names: readonly string[],
): readonly { readonly span: Span; readonly isWildcard: boolean }[] {
  return splitTerms(text.value)
    .filter((term) => term !== '*' && names.some((name) => fits(term, name)))
    .map((term) => {
      const start = text.value.indexOf(term);
      const span = wordSpan(text, { start, end: start + term.length });
      return { span, isWildcard: !names.includes(term) };
    });
}

function fits(term: string, name: string): boolean {
  if (!term.startsWith('~')) return compileGlob(term)(name);
  const matcher = regexMatcher(term.slice(1), 'match');
  return typeof matcher === 'function' && matcher(name) === true;
}
