/** Splits a string of a YAML file into terms, and finds each of them in the file. */
import { textAt, type Spanned } from '../../base/source/source.js';
import { splitPattern } from './split-pattern.js';
import { readTerm, type Term } from './terms.js';

/**
 * Returns the terms of a string, each with its span. A term that is written with an escape gets the span of the whole
 * string, and so do those after it.
 */
export function readWrittenTerms({ value, span }: Spanned<string>): readonly Term[] {
  const written = textAt(span);
  let searched = 0;
  return splitPattern({ value, span }).map((part) => {
    const index = written.indexOf(part.value, searched);
    searched = index < 0 ? written.length : index + part.value.length;
    const start = span.start + index;
    const term = readTerm({
      ...part,
      span: { ...part.span, start, end: start + part.value.length },
    });
    return index < 0 ? { ...term, span } : term;
  });
}
