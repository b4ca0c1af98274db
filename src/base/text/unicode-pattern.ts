/**
 * Regular expressions with large Unicode classes such as `\p{L}`. V8 takes up to a millisecond to
 * parse one, and parses literals at start-up even if they are never used.
 */

/** Creates a regular expression with the `u` flag that is parsed on first use. */
export function unicodePattern(source: string): Pick<RegExp, 'test'> {
  let pattern: RegExp | undefined;
  return { test: (text) => (pattern ??= new RegExp(source, 'u')).test(text) };
}
