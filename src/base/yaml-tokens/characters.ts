/** Blanks, line breaks and indicators of YAML. All positions are UTF-16 offsets. */

const lineRest = /[^\r\n]*/y;

/** Whether `offset` is at a blank or line break, or outside the text. */
export function isSpace(text: string, offset: number): boolean {
  if (offset < 0 || offset >= text.length) return true;
  const code = text.charCodeAt(offset);
  return code === 32 || code === 10 || code === 9 || code === 13;
}

/** Whether `offset` is at a line break or outside the text. */
export function isLineBreak(text: string, offset: number): boolean {
  if (offset < 0 || offset >= text.length) return true;
  const code = text.charCodeAt(offset);
  return code === 10 || code === 13;
}

/** True for a comma or bracket, which ends a plain scalar in a flow collection. */
export function isFlowIndicator(text: string, offset: number): boolean {
  const code = text.charCodeAt(offset);
  return code === 44 || code === 91 || code === 93 || code === 123 || code === 125;
}

/** True for the dash of a list item. */
export function isDash(text: string, offset: number): boolean {
  return text[offset] === '-' && isSpace(text, offset + 1);
}

/** True for `---` or `...` at the start of a line. */
export function isDocumentMarker(text: string, offset: number): boolean {
  return (
    isLineBreak(text, offset - 1) &&
    (text.startsWith('---', offset) || text.startsWith('...', offset)) &&
    isSpace(text, offset + 3)
  );
}

/** The first offset from `start` on that is not a space or tab. */
export function skipBlanks(text: string, start: number): number {
  let offset = start;
  for (; offset < text.length; offset++) {
    const code = text.charCodeAt(offset);
    if (code !== 32 && code !== 9) break;
  }
  return offset;
}

/** The first offset from `start` on that is not a space, tab or line break. */
export function skipWhitespace(text: string, start: number): number {
  let offset = start;
  while (offset < text.length && isSpace(text, offset)) offset++;
  return offset;
}

/** The end of the range from `start` to `end` without its trailing whitespace. */
export function trimmedEnd(text: string, start: number, end: number): number {
  let offset = end;
  while (offset > start && isSpace(text, offset - 1)) offset--;
  return offset;
}

/** The start of the line that contains `offset`. */
export function startOfLine(text: string, offset: number): number {
  let start = offset;
  while (!isLineBreak(text, start - 1)) start--;
  return start;
}

/** The end of the line that contains `offset`, before its LF, CRLF or CR. */
export function endOfLine(text: string, offset: number): number {
  lineRest.lastIndex = offset;
  return lineRest.test(text) ? lineRest.lastIndex : text.length;
}

/** The start of the line after the one that contains `offset`, or the end of the text. */
export function startOfNextLine(text: string, offset: number): number {
  const end = endOfLine(text, offset);
  return Math.min(text.length, end + (text.startsWith('\r\n', end) ? 2 : 1));
}

/** Returns the start of the previous line. `start` must begin a line other than the first. */
export function startOfPreviousLine(text: string, start: number): number {
  return startOfLine(text, start - (text[start - 2] === '\r' && text[start - 1] === '\n' ? 2 : 1));
}

/** Returns the first line's line ending, or LF if it has none. */
export function lineBreakOf(text: string): string {
  return text.slice(endOfLine(text, 0), startOfNextLine(text, 0)) || '\n';
}
