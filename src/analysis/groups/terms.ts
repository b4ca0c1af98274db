/**
 * Finds the terms of a host pattern that name a group. The pattern `web*:&eu:!old[0]` has the terms `web*`, `eu` and
 * `old`, and the first of them names the group `webservers`.
 */
import type { Span, Spanned } from '../../base/source/source.js';
import { wordSpan } from '../../base/source/word-span.js';
import { regexMatcher } from '../../formats/jinja/expressions.js';
import { compileGlob } from '../../inventory/patterns/glob.js';
import { splitPattern } from '../../inventory/patterns/split-pattern.js';
import { readTerm, splitSubscript } from '../../inventory/patterns/terms.js';
import { nowhere } from '../../base/source/source.js';

/** The terms of a pattern, without the signs `&` and `!`, and without subscripts such as `[0]`. */
export function splitTerms(value: string): readonly string[] {
  return locateTerms(value).map(({ term }) => term);
}

/** Each term, with the offset at which it starts in the pattern. */
function locateTerms(value: string): readonly { readonly term: string; readonly start: number }[] {
  const whole = { ...nowhere, start: 0, end: value.length };
  return splitPattern({ value, span: whole })
    .map(readTerm)
    .map((part) => ({ term: splitSubscript(part.value).expression, start: part.span.start }));
}

/**
 * The places of the terms in `text` that fit one of `names`, which are the names of one group. A lone `*` does not
 * count, since it names no group in particular.
 */
export function matchTerms(
  text: Spanned<string>,
  names: readonly string[],
): readonly { readonly span: Span; readonly isWildcard: boolean }[] {
  return locateTerms(text.value)
    .filter(({ term }) => term !== '*' && names.some((name) => fits(term, name)))
    .map(({ term, start }) => {
      const span = wordSpan(text, { start, end: start + term.length });
      return { span, isWildcard: !names.includes(term) };
    });
}

/** A term is a glob, or a regular expression if it starts with `~`. One that cannot be compiled fits nothing. */
function fits(term: string, name: string): boolean {
  if (!term.startsWith('~')) return compileGlob(term)(name);
  const matcher = regexMatcher(term.slice(1), 'match');
  return typeof matcher === 'function' && matcher(name) === true;
}
