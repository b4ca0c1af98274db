/**
 * Escapes and measures text for a terminal. Control characters, characters that reorder or hide
 * text, and lone surrogates are escaped, so that input cannot control the terminal or mislead the
 * reader. All user input passes through here before it is displayed.
 */
import { measureGrapheme } from './grapheme-width.js';

/**
 * Control characters, line separators, bidirectional and invisible formatting characters, Unicode
 * tag characters, lone surrogates, and the noncharacters that YAML forbids.
 */
const unsafe =
  /[\p{Cc}\p{Cs}\u2028\u2029\u061c\u200b\u200e\u200f\u202a-\u202e\u2060-\u2069\ufeff\ufff9-\ufffb\ufffe\uffff\u{e0000}-\u{e0fff}]/gu;

const shortEscapes: Readonly<Record<string, string>> = { '\n': '\\n', '\r': '\\r', '\t': '\\t' };

/** Escapes every unsafe character (`\x1b`, `\u202e`), including line breaks and tabs. */
export function escapeControls(text: string): string {
  return text.replace(unsafe, escapeOf);
}

/** Prints each text as one line, with its unsafe characters escaped. */
export function joinEscaped(lines: readonly string[]): string {
  return lines.map((line) => `${escapeControls(line)}\n`).join('');
}

/** Like `escapeControls`, but keeps line breaks and, optionally, colour codes. */
export function escapeLines(text: string, keepsColours = false): string {
  if (/^[\n\x20-\x7e]*$/.test(text)) return text;
  return text
    .split(keepsColours ? colourOrBreak : /(\n)/)
    .map((part, index) => (index % 2 === 1 ? part : escapeControls(part)))
    .join('');
}

/** An ANSI colour code, as written by Node's `styleText` and by this program. */
const colour = '\u001b\\[\\d+(?:;\\d+)*m';
const colourOrBreak = new RegExp(`(\\n|${colour})`);
const colourOrLayout = new RegExp(`([\\t\\n]|${colour})`);

/** Escapes unsafe characters in JSON without changing its value. Keeps line breaks. */
export function escapeJson(json: string): string {
  if (/^[\n\x20-\x7e]*$/.test(json)) return json;
  return json.replace(unsafe, (characters) =>
    characters === '\n' ? characters : unitsOf(characters),
  );
}

/** Escapes each UTF-16 code unit as `\uXXXX`. */
function unitsOf(text: string): string {
  return Array.from({ length: text.length }, (_, index) => text.charCodeAt(index).toString(16))
    .map((digits) => `\\u${digits.padStart(4, '0')}`)
    .join('');
}

/** Escapes raw output for a terminal. Keeps line breaks, tabs and, optionally, colour codes. */
export function escapeForTerminal(text: string, keepsColours = false): string {
  if (/^[\t\n\x20-\x7e]*$/.test(text)) return text;
  return text
    .split(keepsColours ? colourOrLayout : /([\t\n])/)
    .map((part, index) => (index % 2 === 1 ? part : part.replace(unsafe, unitsOf)))
    .join('');
}

/** Whether a string contains an unsafe character. */
export function isUnsafe(text: string): boolean {
  return text.search(unsafe) >= 0;
}

function escapeOf(character: string): string {
  const short = shortEscapes[character];
  if (short !== undefined) return short;
  const code = character.codePointAt(0) ?? 0;
  const digits = code.toString(16);
  if (code < 0x100) return `\\x${digits.padStart(2, '0')}`;
  return code < 0x10000 ? `\\u${digits.padStart(4, '0')}` : `\\u{${digits}}`;
}

/** One grapheme: its range in the input, its printable form and its display width. */
export interface Cell {
  readonly start: number;
  readonly end: number;
  readonly printable: string;
  readonly width: number;
}

const tabStop = 4;
let graphemes: Intl.Segmenter | undefined;

/** Splits part of a line into cells, starting at `column`. Expands tabs to four-column stops. */
export function cellsOf(line: string, column = 0): Cell[] {
  const cells: Cell[] = [];
  for (const { segment, index } of segmentsOf(line)) {
    const printable =
      segment === '\t' ? ' '.repeat(tabStop - (column % tabStop)) : escapeControls(segment);
    const width = printable === segment ? widthOf(segment) : printable.length;
    cells.push({ start: index, end: index + segment.length, printable, width });
    column += width;
  }
  return cells;
}

function segmentsOf(line: string): Iterable<{ readonly segment: string; readonly index: number }> {
  if (/^[\t\x20-\x7e]*$/.test(line))
    return Array.from(line, (segment, index) => ({ segment, index }));
  graphemes ??= new Intl.Segmenter('en', { granularity: 'grapheme' });
  return graphemes.segment(line);
}

/** ASCII and our own signs, which nearly all output has, need no library. */
function widthOf(grapheme: string): number {
  return /^[\x20-\x7e→…⟦⟧]$/.test(grapheme) ? 1 : measureGrapheme(grapheme);
}
