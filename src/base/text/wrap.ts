/** Word wrapping for terminal output. It measures text as a terminal shows it, so colours take no room. */
import { stripVTControlCharacters } from 'node:util';
import { textWidth } from './columns.js';

/** Text that stays on one line if it fits on one. A `whole` always does. Each part starts with the spaces that precede it. */
export type Phrase = string | { readonly whole: string } | readonly Phrase[];

/**
 * Wraps text at spaces to `width` columns. The first line starts with `lead`, and the others with `indent`.
 * A word is never broken: one that is too long gets its own line, with less indentation if it then fits.
 */
export function wrap(text: Phrase, width: number, indent = '', lead = indent): string {
  const room = width - visibleWidth(indent);
  const indents = [''];
  const lines: string[] = [];
  let line = lead;
  let used = visibleWidth(lead);
  const place = (phrase: Phrase): void => {
    const whole = joinPhrase(phrase);
    const bare = whole.replace(/^ +/, '');
    if (bare === '') return;
    const length = visibleWidth(bare);
    const end = used + whole.length - bare.length + length;
    const parts = partsOf(phrase);
    const isWord = !Array.isArray(phrase) && parts.length === 1;
    // The first word leaves a short lead, such as a sign, only to fit on the next line.
    const isFirst = lines.length === 0 && line === lead && used <= width - room;
    if (end <= width || (isFirst && isWord && (lead.trim() === '' || length > width))) {
      line += whole;
      used = end;
    } else if (isWord || (!isFirst && length <= room)) {
      const start = length > room && length <= width ? ' '.repeat(width - length) : indent;
      lines.push(line.trimEnd());
      indents.push(start);
      line = bare;
      used = visibleWidth(start) + length;
    } else for (const part of parts) place(part);
  };
  for (const part of partsOf(text)) place(part);
  return carryColours([...lines, line])
    .map((coloured, index) => `${indents[index] ?? ''}${coloured}`)
    .join('\n');
}

/** Quoted code, a string, a hole, or a place in parentheses, with the punctuation around it; or else a word. */
const quotedOrWord =
  / *(?:`[^`]{1,200}`|"[^"]{1,200}"|⟦[^⟦⟧]{1,200}⟧|\([^()]{1,200}:\d+\)|[^ ]){1,2000}/g;

/**
 * Divides a line of prose into the phrases that are best kept together. These are its cells, which two spaces or
 * a semicolon separate, and within them whatever is quoted. So a path with spaces stays whole, as does a command to copy.
 */
export function phrasesOf(line: string): readonly Phrase[] {
  const cells: string[][] = [];
  for (const [word] of line.trimEnd().matchAll(quotedOrWord)) {
    const last = cells.at(-1);
    if (
      last === undefined ||
      word.startsWith('  ') ||
      (word.startsWith(' ') && last.at(-1)?.endsWith(';'))
    )
      cells.push([word]);
    else last.push(word.startsWith(' ') ? word : `${last.pop() ?? ''}${word}`);
  }
  return cells.length === 1 ? cells.flat() : cells;
}

function partsOf(phrase: Phrase): readonly Phrase[] {
  if (typeof phrase === 'string') return phrase.split(/(?<=[^ ])(?= )/);
  return 'whole' in phrase ? [phrase] : phrase;
}

function joinPhrase(phrase: Phrase): string {
  if (typeof phrase === 'string') return phrase;
  return 'whole' in phrase ? phrase.whole : phrase.map(joinPhrase).join('');
}

const escape = '\u001b';
const colourCode = new RegExp(`${escape}\\[(\\d+)m`, 'g');

function visibleWidth(text: string): number {
  return textWidth(stripVTControlCharacters(text));
}

/** Ends the colours with each line and resumes them on the next, because a pager does not carry them over. */
function carryColours(lines: readonly string[]): readonly string[] {
  // Maps the code that ends a style to the one that has started it.
  const open = new Map<string, string>();
  return lines.map((line) => {
    const start = [...open.values()].join('');
    for (const [sequence, code = ''] of line.matchAll(colourCode))
      if (code === '22' || code === '39') open.delete(code);
      else open.set(code === '1' || code === '2' ? '22' : '39', sequence);
    return start + line + Array.from(open.keys(), (code) => `${escape}[${code}m`).join('');
  });
}
