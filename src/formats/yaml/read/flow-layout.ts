/**
 * Normalizes layout that PyYAML accepts but stricter parsers reject: arbitrary indentation in flow
 * collections, comments with no space before them, and an indented anchor or tag of the root. Line
 * breaks, tabs and comments inside brackets become spaces, so offsets are preserved. Block scalars
 * are unchanged. Also locates unclosed quotes and brackets for error messages. Never fails, even on
 * invalid input.
 */
import { isFlowIndicator, isSpace, skipBlanks } from '../../../base/yaml-tokens/characters.js';
import { isProperty, type Token } from '../../../base/yaml-tokens/token.js';
import { lastToken, streamTokens } from '../../../base/yaml-tokens/tokens.js';

export interface FlowLayout {
  readonly text: string;
  /** Offset of the quote that is never closed, or -1. */
  readonly openQuote: number;
  /** Offset of the innermost bracket that is never closed, or -1. */
  readonly openBracket: number;
  /** Offset of the first closing bracket that closes nothing, or -1. */
  readonly strayBracket: number;
  /** Offsets of the first mismatched pair, such as `[` closed by `}`. */
  readonly mismatch: { readonly open: number; readonly close: number } | undefined;
}

/** Replaces the `-` in `[-]`, which is a string in PyYAML but invalid in YAML 1.2. */
const loneDash = 'x';

/** Rewrites each flow collection onto a single line, and with `isLenient` each quoted scalar. */
export function unfoldFlow(text: string, isLenient = false): FlowLayout {
  const brackets: Brackets = { open: [], stray: undefined, mismatch: undefined };
  const pieces: string[] = [];
  let copied = 0;
  const replace = (start: number, replacement: string): void => {
    if (text.startsWith(replacement, start)) return;
    pieces.push(text.slice(copied, start), replacement);
    copied = start + replacement.length;
  };
  let last: Token | undefined;
  const blankGap = (nextStart: number): void => {
    if (last === undefined || last.kind === 'block' || last.end === nextStart) return;
    const end = brackets.open.length > 0 ? nextStart : skipBlanks(text, last.end);
    replace(last.end, ' '.repeat(end - last.end));
  };
  for (const token of streamTokens(text, { isStrict: true })) {
    // In brackets, a comment is a part of the gap.
    if (token.kind === 'comment' && token.depth > 0) continue;
    if (!lacksComma(last, token)) blankGap(token.start);
    replace(token.start, replacementOf(text, token, isLenient));
    matchBracket(brackets, text, token);
    last = token;
  }
  blankGap(text.length);
  return {
    text: outdentRootProperties(pieces.join('') + text.slice(copied)),
    openQuote: last?.kind === 'open-quote' ? last.start : -1,
    openBracket: brackets.open.at(-1) ?? -1,
    strayBracket: brackets.stray ?? -1,
    mismatch: brackets.mismatch,
  };
}

/**
 * js-yaml refuses a line with only the anchor or tag of the root, if it is indented further than
 * the root. Line breaks take the place of its indentation.
 */
function outdentRootProperties(text: string): string {
  let end = text.length;
  for (const token of streamTokens(text, { isStrict: true })) {
    if (isProperty(token) || token.kind === 'comment' || token.kind === 'marker') continue;
    end = token.start - token.column;
    break;
  }
  const head = text.slice(0, end).replace(/^ +(?=[&!])/gm, ({ length }) => '\n'.repeat(length));
  return head + text.slice(end);
}

/**
 * Whether an entry in brackets follows a plain scalar without a comma. The comment that ended the
 * scalar must then stay, or the two would be read as one string.
 */
function lacksComma(last: Token | undefined, { kind, depth }: Token): boolean {
  return depth > 0 && last?.kind === 'plain' && ![',', ':', 'open', 'close'].includes(kind);
}

/** The start of the quoted scalar that `offset` lies in, its quotes included; -1 if it lies in none. */
export function quoteAround(text: string, offset: number): number {
  const token = lastToken(text, { end: offset + 1, isStrict: true });
  return token?.kind === 'open-quote' || (token?.kind === 'quoted' && offset < token.end)
    ? token.start
    : -1;
}

/** The text to write over a token; empty if it stays as it is. */
function replacementOf(
  text: string,
  { kind, start, end, depth }: Token,
  isLenient: boolean,
): string {
  // PyYAML reads `*name:` as an alias and a colon. `readKey` recognises it behind this plain key.
  if (kind === 'alias' && isLenient && text[end - 1] === ':') return 'x';
  // A document marker ends even a quoted scalar.
  if (kind === 'quoted' && isLenient)
    return text.slice(start, end).replace(/[\r\n](?!(?:---|\.\.\.)\s)/g, ' ');
  if (kind === 'comment' && !isSpace(text, start - 1)) return ' '.repeat(end - start);
  if (kind !== 'plain' || depth === 0) return '';
  if (text[start] === '-' && isFlowIndicator(text, start + 1)) return loneDash;
  return text.slice(start, end).replace(/[\r\n\t]/g, ' ');
}

interface Brackets {
  readonly open: number[];
  stray: number | undefined;
  mismatch: FlowLayout['mismatch'];
}

function matchBracket(brackets: Brackets, text: string, { kind, start }: Token): void {
  if (kind === 'open') brackets.open.push(start);
  if (kind !== 'close') return;
  const open = brackets.open.pop();
  if (open === undefined) brackets.stray ??= start;
  else if ((text[open] === '[') !== (text[start] === ']'))
    brackets.mismatch ??= { open, close: start };
}
