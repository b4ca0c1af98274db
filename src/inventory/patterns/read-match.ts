/**
 * Reads the `match` of a tag. Unlike in Ansible, a glob or regular expression is compared only with the names of
 * hosts, a regular expression is one that runs in linear time, and a subscript is an error.
 */
import { fail, ok, type Result } from '../../base/data/result.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Span, Spanned } from '../../base/source/source.js';
import type { TagPattern } from '../model/inventory.js';
import { compilePattern, patternFault } from '../types/pattern/pattern.js';
import { compileGlob, type Matches } from './glob.js';
import { splitPattern } from './split-pattern.js';
import { missingTerm, splitSubscript, type Term } from './terms.js';
import { readWrittenTerms } from './written-terms.js';

/** Returns the terms, or the first mistake: the text after a mistake is often split in the wrong places. */
export function readMatch({ texts }: TagPattern): Result<readonly Term[], Diagnostic> {
  const terms: Term[] = [];
  for (const text of texts) {
    const termsOfText = readWrittenTerms(text);
    const fault = checkText(text, termsOfText);
    if (fault !== undefined) return fail(fault);
    for (const term of termsOfText) {
      const termFault = checkTerm(term, text.value);
      if (termFault !== undefined) return fail(termFault);
      terms.push(term);
    }
  }
  return ok(terms);
}

/** Whether a term is a glob or a regular expression, rather than a name. */
export function isWildcard({ value }: Term): boolean {
  return /^~|[*?[]/.test(value);
}

/** Compiles a wildcard. As in Ansible, a regular expression has to match at the start of a name. */
export function compileWildcard({ value }: Term): Matches {
  if (!value.startsWith('~')) return compileGlob(value);
  const compiled = compilePattern(anchored(value));
  return (name) => compiled.test(name);
}

function anchored(term: string): string {
  return `^(?:${term.slice(1)})`;
}

function checkText(
  { value, span }: Spanned<string>,
  terms: readonly Term[],
): Diagnostic | undefined {
  // The schema has reported an empty string.
  if (terms.length === 0 && value !== '')
    return report(span, 'the pattern names no tag or host', 'write a pattern such as `web:&eu`');
  if (value.lastIndexOf('[') > value.lastIndexOf(']'))
    return report(span, 'the pattern has a `[` that is not closed');
  return undefined;
}

function checkTerm(term: Term, text: string): Diagnostic | undefined {
  const { value, span } = term;
  if (value === '') return report(span, missingTerm.message, missingTerm.help);
  if (value.startsWith('~')) return checkRegex(term, text);
  if (splitSubscript(value).subscript !== undefined)
    return report(
      span,
      `\`${value}\` has a subscript, which \`match\` does not take`,
      'name the hosts below `hosts` of the tag, which also takes ranges',
    );
  if (splitPattern(term).length > 1)
    return report(
      span,
      `\`${value}\` is one term, because the pattern has a comma`,
      'separate all terms with `,`, or all with `:`',
    );
  if (/[&!]/.test(value.replaceAll('[!', '[')))
    return report(
      span,
      `\`${value}\` has a sign in the wrong place`,
      'each term starts with at most one sign, as in `web:&eu:!canary`',
    );
  return undefined;
}

function checkRegex({ value, span }: Term, text: string): Diagnostic | undefined {
  const fault = patternFault(value.slice(1)) ?? patternFault(anchored(value));
  if (fault === undefined) return undefined;
  return report(
    span,
    `cannot use the regular expression \`${value}\`: ${fault.fault}`,
    fault.isRefusal || text.trimEnd().endsWith(value)
      ? 'it has the syntax and the limits of a `pattern` in a type'
      : 'as in Ansible, `,` or `:` ends a term, also inside a regular expression',
  );
}

function report(span: Span, message: string, help?: string): Diagnostic {
  return diagnostic('check/match', span, message, { help });
}
