/**
 * Lays out the page of a review as Markdown, for a comment on a pull request. The user's text stands in a code fence
 * or span with more backticks than it has itself, so that it never becomes markup. Lines beyond the limit on the
 * length are left out and counted.
 */
import { maxOf } from '../../base/data/arrays.js';
import { counted } from '../../base/text/counted.js';
import { shorten } from '../../base/text/shorten.js';
import { escapeControls } from '../../base/text/terminal.js';
import type { Page, Row, Section } from './page.js';
import { layOutCells } from './render-text.js';

/** GitHub accepts 65,536 characters; this leaves room for other text in the comment. */
export const maxMarkdownLength = 60_000;

/** A section with more lines than this is collapsed at first. */
const maxOpenLines = 60;
/** A section gets at least this much room, or is left out. */
const minSectionLength = 600;
/** A comment shows about this many columns of a fence, and does not wrap it. */
const width = 110;

interface MarkdownOptions {
  /** The maximum number of characters of the result. */
  readonly limit?: number;
  /** The command line that prints the whole review. */
  readonly command?: string;
  /** Words for the CI action, which end the text as HTML comments. */
  readonly markers?: readonly string[];
}

export function renderMarkdown(page: Page, options: MarkdownOptions = {}): string {
  const { limit = maxMarkdownLength, command = 'inventory-script diff', markers = [] } = options;
  // The texts of a page are functions, which get the way to quote a name.
  const head = `**${page.verdict(quote)}**\n`;
  const closing = page.closing(quote);
  const end =
    (closing && `\n${closing}\n`) +
    (markers.length === 0 ? '' : '\n') +
    markers.map((marker) => `<!-- inventory-script: ${marker} -->\n`).join('');
  const noteAtEnd = (count: number): string =>
    `\n… and ${counted(count, 'more line')}, too many for a comment. To see all changes, run ${quote(command)}.\n`;
  const blocks = page.sections.map(toBlock);
  const shares = shareRoom(
    blocks.map((block) => fence(block, block.lines).length),
    limit - head.length - end.length - noteAtEnd(Number.MAX_SAFE_INTEGER).length,
  );
  const parts = blocks.map((block, index) => cut(block, shares[index] ?? 0));
  const omitted = parts.reduce((sum, part) => sum + part.omitted, 0);
  return (
    head + parts.map(({ text }) => text).join('') + (omitted === 0 ? '' : noteAtEnd(omitted)) + end
  );
}

/** A section as Markdown. `ticks` are the backticks of its fence. */
interface Block {
  readonly title: string;
  readonly lines: readonly string[];
  readonly ticks: string;
}

function toBlock({ title, entries }: Section): Block {
  const lines = entries.flat().map(toLine);
  return {
    title: title(quote) && `\n**${title(quote)}**\n`,
    lines,
    ticks: ticksAround(lines.join('\n')).padEnd(3, '`'),
  };
}

/** GitHub colours a line by its first character, and uses `!` for changes. */
function toLine(row: Row): string {
  const mark = row.sign.replace('~', '!');
  return layOutCells(mark + (row.isDetail ? '   ' : ' '), row, {
    paint: (_style, text) => text,
    width,
  });
}

function fence({ title, ticks }: Block, lines: readonly string[]): string {
  const code = `${ticks}diff\n${lines.join('\n')}\n${ticks}\n`;
  if (lines.length <= maxOpenLines) return `${title}\n${code}`;
  return `${title}\n<details><summary>${lines.length} lines</summary>\n\n${code}\n</details>\n`;
}

/** Lays out as many lines of a section as fit into `room` characters, and counts the omitted ones. */
function cut(block: Block, room: number): { readonly text: string; readonly omitted: number } {
  const { lines } = block;
  const whole = fence(block, lines);
  if (whole.length <= room) return { text: whole, omitted: 0 };
  const noteInFence = (count: number): string => `  … ${counted(count, 'more line')}`;
  // The title, the fence and the note take their room first.
  let roomForLines =
    room - (whole.length - lines.join('\n').length) - noteInFence(lines.length).length;
  if (roomForLines < 0) return { text: '', omitted: lines.length };
  const kept: string[] = [];
  for (const line of lines) {
    roomForLines -= line.length + 1;
    if (roomForLines < 0) break;
    kept.push(line);
  }
  const omitted = lines.length - kept.length;
  return { text: fence(block, [...kept, noteInFence(omitted)]), omitted };
}

/**
 * Divides `room` characters among sections with these lengths. Small sections get all that they need, and the larger
 * ones share the rest equally. The first section has the failures, and stays whole if it needs at most a quarter of
 * the room. If there are too many sections, those in the middle get nothing, since the last two have what is not
 * known and the runs.
 *
 * With a room of 4000, the lengths 500, 200, 5000 and 9000 get the shares 500, 200, 1650 and 1650.
 */
function shareRoom(lengths: readonly number[], room: number): readonly number[] {
  const [first = 0] = lengths;
  const reserved = first <= room / 4 ? first : 0;
  const laterSections = [...lengths.entries()].slice(1);
  // Step 1 admits the sections that get any room. The first section is always admitted. The last two are tried next,
  // and then the others in their order. Each takes its minimum from `free`.
  let free = room - Math.max(reserved, Math.min(first, minSectionLength));
  const admitted: [index: number, length: number][] = [];
  for (const [index, length] of [...laterSections.slice(-2), ...laterSections.slice(0, -2)]) {
    free -= Math.min(length, minSectionLength);
    if (free < 0) break;
    admitted.push([index, length]);
  }
  // Step 2 divides the room. The smallest need is served first, so that what it leaves of its equal share goes to the
  // larger ones. The first section needs nothing more if its whole length is `reserved`.
  const needs = [[0, first - reserved] as const, ...admitted].sort(
    ([, left], [, right]) => left - right,
  );
  const shares = [reserved];
  let remaining = room - reserved;
  for (const [rank, [index, length]] of needs.entries()) {
    const share = Math.min(length, Math.floor(remaining / (needs.length - rank)));
    shares[index] = (shares[index] ?? 0) + share;
    remaining -= share;
  }
  return shares;
}

/** One backtick more than the longest run of them in the text. */
function ticksAround(text: string): string {
  return '`'.repeat(
    maxOf(
      Array.from(text.matchAll(/`+/g), ([run]) => run.length),
      0,
    ) + 1,
  );
}

/** A code span, even if the name has backticks. */
function quote(name: string): string {
  const text = escapeControls(shorten(name, 400));
  // Markdown needs a space between the ticks and a backtick, and strips one space from each end if both have one.
  const pad = /^`|`$|^ .* $/.test(text) ? ' ' : '';
  return `${ticksAround(text)}${pad}${text}${pad}${ticksAround(text)}`;
}
