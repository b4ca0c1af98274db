/**
 * Finds the ends of scalars, keys, tags and anchors by PyYAML's rules. This is the only definition
 * of a key outside the parsers. Every function accepts invalid YAML.
 */
import {
  endOfLine,
  isDocumentMarker,
  isFlowIndicator,
  isLineBreak,
  isSpace,
  skipBlanks,
  startOfNextLine,
} from './characters.js';

const property = /!<[^\s>]{0,1024}>|[!&*][^ \t\r\n,[\]{}]*/y;
const blockHeader = /[|>][0-9+-]*/y;

/** The offset after the quoted scalar at `start`, or -1 if it is not closed before `limit`. */
export function quotedEnd(text: string, start: number, limit = text.length): number {
  const quote = text.charAt(start);
  for (let offset = start + 1; offset < limit; offset++) {
    const character = text.charAt(offset);
    if (character === '\\' && quote === '"') offset++;
    else if (character === quote) {
      if (quote === '"' || text.charAt(offset + 1) !== quote) return offset + 1;
      offset++;
    }
  }
  return -1;
}

/** Returns the end of the plain scalar at `start`, ignoring any continuation lines. */
export function plainEnd(text: string, start: number, inFlow: boolean): number {
  let end = start;
  for (let offset = start; offset < text.length; offset++) {
    const code = text.charCodeAt(offset);
    if (code === 32 || code === 9) continue;
    if (code === 10 || code === 13) break;
    if (code === 58 && isColon(text, offset, inFlow)) break;
    if (code === 35 && isSpace(text, offset - 1)) break;
    if (inFlow && isFlowIndicator(text, offset)) break;
    end = offset + 1;
  }
  return end;
}

/** True for a colon that ends a plain key. */
export function isColon(text: string, offset: number, inFlow: boolean): boolean {
  return (
    text[offset] === ':' &&
    (isSpace(text, offset + 1) || (inFlow && isFlowIndicator(text, offset + 1)))
  );
}

/** The offset after the plain or quoted key of a block map at `start`; -1 if there is no key. */
export function keyEnd(text: string, start: number): number {
  const first = text.charAt(start);
  if ('#[]{},&*!|>%@`'.includes(first)) return -1;
  const end = isQuote(first)
    ? quotedEnd(text, start, endOfLine(text, start))
    : plainEnd(text, start, false);
  return end > start && isColon(text, skipBlanks(text, end), false) ? end : -1;
}

/** The offset after the tag, anchor or alias at `start`. */
export function propertyEnd(text: string, start: number): number {
  property.lastIndex = start;
  return property.test(text) ? property.lastIndex : start;
}

/** Skips any tags and anchors at `start`, and the blanks after them. */
export function skipProperties(text: string, start: number): number {
  let offset = start;
  while (text[offset] === '!' || text[offset] === '&')
    offset = skipBlanks(text, propertyEnd(text, offset));
  return offset;
}

/** The extent of a literal or folded scalar. */
interface BlockScalar {
  /** Such as `|` or `>2-`. */
  readonly header: string;
  /** The column of its text; -1 if it has neither text nor an indentation indicator. */
  readonly column: number;
  /** The end of its last line, which may be blank, without the line break. */
  readonly end: number;
}

/** Scans the block scalar whose header is at `start`, below a key or dash at column `indent`. */
export function scanBlockScalar(text: string, start: number, indent: number): BlockScalar {
  blockHeader.lastIndex = start;
  const header = blockHeader.exec(text)?.[0] ?? '';
  const digit = /[1-9]/.exec(header)?.[0];
  let column = digit === undefined ? -1 : Math.max(indent, 0) + Number(digit);
  let end = endOfLine(text, start);
  while (end < text.length) {
    const lineStart = startOfNextLine(text, end);
    let content = lineStart;
    while (text[content] === ' ') content++;
    if (!isLineBreak(text, content)) {
      const depth = content - lineStart;
      if (depth <= indent || depth < column || isDocumentMarker(text, content)) break;
      if (column < 0) column = depth;
    }
    end = endOfLine(text, content);
  }
  return { header, column, end };
}

/** True for `"` and `'`. */
export function isQuote(character: string | undefined): character is '"' | "'" {
  return character === '"' || character === "'";
}

/** Strips a scalar's quotes, if any. Of the backslash escapes, only JSON's are decoded. */
export function unquoted(rawText: string): string {
  const quote = rawText[0];
  if (!isQuote(quote) || rawText.length < 2 || !rawText.endsWith(quote)) return rawText;
  const content = rawText.slice(1, -1);
  if (quote === "'") return content.replaceAll("''", "'");
  try {
    return content.includes('\\') ? String(JSON.parse(rawText)) : content;
  } catch {
    return content;
  }
}
