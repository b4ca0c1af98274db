/**
 * Finds the expressions, statements and comments of a template by the rules of Jinja2's lexer: a delimiter inside a
 * string or brackets does not close them.
 */

interface TextRange {
  readonly start: number;
  readonly end: number;
}

/**
 * An expression, statement or comment, including its delimiters. `end` is infinite if it is
 * unclosed.
 */
export interface OpenTemplate extends TextRange {
  /** The parts that are text, not code: string literals with their quotes, and whole comments. */
  readonly texts: readonly TextRange[];
}

const opening = /\{[{%#]/g;
const raw = /\{%[-+]?\s*raw\s*-?%\}/y;
const endraw = /\{%[-+]?\s*endraw\s*[-+]?%\}/g;
const quoted = /'[^'\\]*(?:\\[^][^'\\]*)*'|"[^"\\]*(?:\\[^][^"\\]*)*"/y;
const special = /['"()[\]{}%]/g;
const closingBrackets: Readonly<Record<string, string>> = { '(': ')', '[': ']', '{': '}' };

/**
 * Returns the expressions, statements and comments in source order, skipping closed `raw` blocks.
 * An unclosed `raw` block, or a tag with a token that Jinja rejects, extends to the end of the
 * input.
 */
export function openTemplates(text: string): readonly OpenTemplate[] {
  const templates: OpenTemplate[] = [];
  let position = 0;
  while (position < text.length) {
    opening.lastIndex = position;
    const start = opening.exec(text)?.index;
    if (start === undefined) break;
    raw.lastIndex = start;
    const rawStart = raw.exec(text)?.[0];
    const texts: TextRange[] = [];
    if (rawStart === undefined) {
      position = endOf(text, start, texts);
    } else {
      endraw.lastIndex = start + rawStart.length;
      position = endraw.exec(text) === null ? Infinity : endraw.lastIndex;
      if (position !== Infinity) continue;
    }
    templates.push({ start, end: position, texts });
  }
  return templates;
}

/**
 * Returns the offset just past the tag that opens at `start`. Adds its string literals, or the
 * whole tag if it is a comment, to `texts`.
 */
function endOf(text: string, start: number, texts: TextRange[]): number {
  if (text[start + 1] === '#') {
    const closed = text.indexOf('#}', start + 2);
    const end = closed === -1 ? Infinity : closed + 2;
    texts.push({ start, end });
    return end;
  }
  const closing = text[start + 1] === '{' ? '}}' : '%}';
  const brackets: string[] = [];
  special.lastIndex = start + 2;
  for (let match = special.exec(text); match !== null; match = special.exec(text)) {
    const { 0: character, index } = match;
    if (brackets.length === 0 && text.startsWith(closing, index)) return index + 2;
    const bracket = closingBrackets[character];
    if (bracket !== undefined) brackets.push(bracket);
    else if (character === "'" || character === '"') {
      quoted.lastIndex = index;
      if (!quoted.test(text)) return Infinity;
      texts.push({ start: index, end: quoted.lastIndex });
      special.lastIndex = quoted.lastIndex;
    } else if (character !== '%' && brackets.pop() !== character) return Infinity;
  }
  return Infinity;
}
