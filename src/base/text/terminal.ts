/**
 * Escapes and measures text for a terminal. Control characters, characters that reorder or hide
 * text, and lone surrogates are escaped, so that input cannot control the terminal or mislead the
 * reader. All user input passes through here before it is displayed. Widths follow Unicode's East
 * Asian Width, as terminals apply it.
 */
import { unicodePattern } from './unicode-pattern.js';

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

const emoji = unicodePattern(String.raw`[\p{Emoji_Presentation}\ufe0f]`);
const zeroWidth = unicodePattern(String.raw`[\p{Mn}\p{Me}\p{Cf}]`);

/** A grapheme is as wide as its widest character, since the others combine with it. */
function widthOf(grapheme: string): number {
  if (emoji.test(grapheme)) return 2;
  let width = 0;
  for (const character of grapheme) width = Math.max(width, characterWidth(character));
  return width;
}

function characterWidth(character: string): number {
  if (zeroWidth.test(character)) return 0;
  const code = character.codePointAt(0) ?? 0;
  return wideRanges.some(([first, last]) => code >= first && code <= last) ? 2 : 1;
}

/**
 * Ranges with East Asian Width W or F. Ranges separated only by unassigned code points are merged.
 */
const wideRanges: readonly (readonly [number, number])[] = [
  [0x1100, 0x115f],
  [0x2e80, 0x303e],
  [0x3041, 0x33ff],
  [0x3400, 0x4dbf],
  [0x4e00, 0xa4cf],
  [0xa960, 0xa97f],
  [0xac00, 0xd7a3],
  [0xf900, 0xfaff],
  [0xfe10, 0xfe19],
  [0xfe30, 0xfe6f],
  [0xff00, 0xff60],
  [0xffe0, 0xffe6],
  [0x16fe0, 0x18fff],
  [0x1aff0, 0x1b2ff],
  [0x1f200, 0x1f2ff],
  [0x20000, 0x3fffd],
];
