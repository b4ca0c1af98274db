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
  readonly delimiters?: Delimiters;
}

/** The keys are the names of Jinja's options. */
export const usualDelimiters = {
  variable_start_string: '{{',
  variable_end_string: '}}',
  block_start_string: '{%',
  block_end_string: '%}',
  comment_start_string: '{#',
  comment_end_string: '#}',
};

export type Delimiters = Readonly<typeof usualDelimiters>;

/** The whitespace to remove after a tag: all of it (`-`), one newline, or none. */
type Trim = '' | '-' | '\n';

/** Interprets the `-` or `+` that ends a block or comment. By default, one newline is removed. */
function trimOf(sign: string | undefined): Trim {
  if (sign === '-') return '-';
  return sign === '+' ? '' : '\n';
}

type Patterns = Readonly<Record<'opening' | 'raw' | 'endraw', RegExp>>;

function compilePatterns(delimiters: Delimiters): Patterns {
  const escape = (text: string): string => text.replaceAll(/\W/g, String.raw`\$&`);
  const { variable_start_string, block_start_string, comment_start_string } = delimiters;
  const starts = [variable_start_string, block_start_string, comment_start_string];
  const open = escape(block_start_string);
  const close = escape(delimiters.block_end_string);
  return {
    // The longest comes first, since one delimiter may start with another.
    opening: new RegExp(
      starts
        .sort((a, b) => b.length - a.length)
        .map(escape)
        .join('|'),
      'g',
    ),
    raw: new RegExp(String.raw`${open}[-+]?\s*raw\s*([-+]?)${close}`, 'y'),
    endraw: new RegExp(String.raw`${open}([-+]?)\s*endraw\s*([-+]?)${close}`, 'g'),
  };
}

const usualPatterns = /* @__PURE__ */ compilePatterns(usualDelimiters);

export function splitTemplate(text: string, layout: Layout): Piece[] {
  const { delimiters = usualDelimiters } = layout;
  const { opening, raw, endraw } = layout.delimiters ? compilePatterns(delimiters) : usualPatterns;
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
    const { 0: mark, index: start } = opening.exec(text) ?? { 0: '', index: text.length };
    const sign = text[start + mark.length] ?? '';
    const output = mark === delimiters.variable_start_string;
    const strips = layout.stripsBlocks && sign !== '+' && mark !== '' && !output;
    addText(text.slice(position, strips ? startOfIndent(text, start) : start), sign === '-');
    if (start === text.length) return result;
    const from = start + mark.length + Number(sign === '-' || sign === '+');
    if (mark === delimiters.comment_start_string) {
      ({ position, trim } = comment(text, start, delimiters));
      continue;
    }
    raw.lastIndex = start;
    const opened = raw.exec(text);
    if (opened !== null) {
      trim = opened[1] === '-' ? '-' : '';
      const verbatim = rawBlock(text, start, start + opened[0].length, endraw);
      addText(verbatim.text, verbatim.trimEnd);
      ({ position, trim } = verbatim);
      continue;
    }
    const lexed = tokenize(
      text,
      from,
      output ? layout.backslashes : 'escape',
      output ? delimiters.variable_end_string : delimiters.block_end_string,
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

function comment(
  text: string,
  start: number,
  { comment_start_string: open, comment_end_string: close }: Delimiters,
): { position: number; trim: Trim } {
  const end = text.indexOf(close, start + open.length);
  if (end < 0)
    throw new JinjaError('syntax', `the comment is not closed with \`${close}\``, {
      start,
      end: text.length,
    });
  return { position: end + close.length, trim: trimOf(text[end - 1]) };
}

function rawBlock(
  text: string,
  start: number,
  from: number,
  endraw: RegExp,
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
