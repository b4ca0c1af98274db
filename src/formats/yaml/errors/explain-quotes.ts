/**
 * Explains parse errors in quoted strings: unclosed quotes, bad indentation, invalid escapes and
 * trailing text.
 */
import { withoutComment } from './explain-values.js';
import { quoteAround } from '../read/flow-layout.js';
import { endOfLine, isDocumentMarker } from '../../../base/yaml-tokens/characters.js';
import { readLine } from '../../../base/yaml-tokens/lines.js';
import { quotedEnd } from '../../../base/yaml-tokens/scalars.js';
import type { Explanation, ErrorContext } from './error-context.js';

/** Explains a quoted string that is never closed, or whose next line is not indented. */
export function explainQuote(context: ErrorContext): Explanation | undefined {
  const { text, refusal, layout, lineStart, lineEnd, contentStart } = context;
  if (!/deficient indentation|quoted scalar|escape/.test(refusal.reason)) return undefined;
  const start = quoteAround(text, refusal.offset);
  if (start < 0) return undefined;
  if (refusal.reason.includes('escape') && layout.openQuote !== start) return undefined;
  const end = endOfLine(text, start);
  if (quotedEnd(text, start) < 0) {
    return { start, end, message: 'this quote is never closed', help: 'close it' };
  }
  const { key, dashes, isBlank } = readLine(text, lineStart);
  if (key !== undefined || dashes.length > 0 || isBlank || isDocumentMarker(text, lineStart)) {
    return {
      start,
      end,
      message: 'this quote is not closed before the next entry',
      help: 'close it, or indent the lines that continue it',
    };
  }
  return {
    start: contentStart,
    end: Math.max(lineEnd, contentStart + 1),
    message: 'a quoted value continues at the indentation of its key',
    help: 'indent the lines that continue it',
  };
}

/** Explains an invalid escape in double quotes. */
export function explainEscape({ text, refusal }: ErrorContext): Explanation | undefined {
  if (
    refusal.reason !== 'unknown escape sequence' &&
    refusal.reason !== 'expected hexadecimal character'
  )
    return undefined;
  const start = text.lastIndexOf('\\', refusal.offset);
  const end = refusal.offset + (refusal.reason.startsWith('unknown') ? 1 : 0);
  const escape = text.slice(start, end);
  const message =
    refusal.reason === 'unknown escape sequence'
      ? `unknown escape \`${escape}\` in double quotes`
      : `\`${escape}\` has too few hexadecimal digits`;
  return { start, end, message, help: 'use single quotes, or write `\\\\` for a backslash' };
}

/** Text after a closing quote, as in `"{{ x }}"/y` or `'it's'`. */
export function explainTextAfterQuote({
  text,
  refusal,
  lineStart,
  lineEnd,
}: ErrorContext): Explanation | undefined {
  const before = text.slice(lineStart, refusal.offset).trimEnd();
  const quote = before.slice(-1);
  if ((quote !== '"' && quote !== "'") || quoteAround(text, lineStart + before.length - 1) < 0)
    return undefined;
  const rest = withoutComment(text.slice(refusal.offset, lineEnd));
  if (rest === '' || rest.startsWith(':')) return undefined;
  return {
    start: refusal.offset,
    end: refusal.offset + rest.length,
    message: 'unexpected text after the closing quote',
    help:
      quote === "'"
        ? "put the whole value inside the quotes, and write `''` for a literal quote"
        : 'put the whole value inside the quotes',
  };
}
