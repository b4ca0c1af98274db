/**
 * Splits a template into text and the tokens of `{{ }}` and `{% %}`, with comments, `raw` and whitespace control. As in
 * Ansible, a newline after a block is removed. Throws `JinjaError`.
 */
import { JinjaError } from './error.js';
import { tokenize, type Backslashes, type Token } from './tokens.js';

export type Piece =
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'output' | 'block'; readonly tokens: readonly Token[] };

export interface Layout {
  /** What a backslash means in the strings of `{{ }}`. */
  readonly backslashes: Backslashes;
  /** `trim_blocks` removes the newline after a block or comment, and `lstrip_blocks` the indentation before it. */
  readonly trimsBlocks: boolean;
  readonly stripsBlocks: boolean;
}

/** The whitespace to remove after a tag: all of it (`-`), one newline, or none. */
type Trim = '' | '-' | '\n';

/** Interprets the `-` or `+` that ends a block or comment. By default, one newline is removed. */
function trimOf(sign: string | undefined): Trim {
  if (sign === '-') return '-';
  return sign === '+' ? '' : '\n';
}

const opening = /\{\{|\{%|\{#/g;
const raw = /\{%[-+]?\s*raw\s*([-+]?)%\}/y;
const endraw = /\{%([-+]?)\s*endraw\s*([-+]?)%\}/g;

export function splitTemplate(text: string, layout: Layout): Piece[] {
  const result: Piece[] = [];
  let position = 0;
  let trim: Trim = '';
  const addText = (part: string, end: boolean): void => {
    let content = part;
    if (trim === '-') content = content.trimStart();
    if (trim === '\n' && layout.trimsBlocks) content = content.replace(/^\r\n?|^\n/, '');
    if (end) content = content.trimEnd();
    if (content !== '') result.push({ kind: 'text', text: content.replace(/\r\n?/g, '\n') });
  };
  for (;;) {
    opening.lastIndex = position;
    const start = opening.exec(text)?.index ?? text.length;
    const sign = text[start + 2] ?? '';
    const strips = layout.stripsBlocks && sign !== '+' && /[%#]/.test(text[start + 1] ?? '');
    addText(text.slice(position, strips ? startOfIndent(text, start) : start), sign === '-');
    if (start === text.length) return result;
    const from = start + (sign === '-' || sign === '+' ? 3 : 2);
    if (text[start + 1] === '#') {
      ({ position, trim } = comment(text, start));
      continue;
    }
    raw.lastIndex = start;
    const opened = raw.exec(text);
    if (opened !== null) {
      trim = opened[1] === '-' ? '-' : '';
      const verbatim = rawBlock(text, start, start + opened[0].length);
      addText(verbatim.text, verbatim.trimEnd);
      ({ position, trim } = verbatim);
      continue;
    }
    const output = text[start + 1] === '{';
    const lexed = tokenize(
      text,
      from,
      output ? layout.backslashes : 'escape',
      output ? '}}' : '%}',
    );
    result.push({ kind: output ? 'output' : 'block', tokens: lexed.tokens });
    position = lexed.next;
    trim = output && lexed.trim !== '-' ? '' : trimOf(lexed.trim);
  }
}

/** Where the line of a tag starts, if only blanks come before the tag. */
function startOfIndent(text: string, tag: number): number {
  let start = tag;
  while (text[start - 1] === ' ' || text[start - 1] === '\t') start--;
  return start === 0 || text[start - 1] === '\n' ? start : tag;
}

function comment(text: string, start: number): { position: number; trim: Trim } {
  const end = text.indexOf('#}', start + 2);
  if (end < 0)
    throw new JinjaError('syntax', 'the comment is not closed with `#}`', {
      start,
      end: text.length,
    });
  return { position: end + 2, trim: trimOf(text[end - 1]) };
}

function rawBlock(
  text: string,
  start: number,
  from: number,
): { text: string; trimEnd: boolean; position: number; trim: Trim } {
  endraw.lastIndex = from;
  const closed = endraw.exec(text);
  if (closed === null)
    throw new JinjaError('syntax', '`raw` is not closed with `{% endraw %}`', {
      start,
      end: text.length,
    });
  return {
    text: text.slice(from, closed.index),
    trimEnd: closed[1] === '-',
    position: closed.index + closed[0].length,
    trim: trimOf(closed[2]),
  };
}
