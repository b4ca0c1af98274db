/**
 * Formats a diff as a review comment: a summary, and a collapsible section for each kind of change.
 * User text is wrapped in a fence longer than any run of backticks in it, so that it is never
 * interpreted as markup. The result has at most `limit` characters; lines that do not fit are
 * counted.
 */
import { maxOf } from '../../../base/data/arrays.js';
import { escapeControls } from '../../../base/text/terminal.js';
import { shorten } from '../../../base/text/shorten.js';
import { restsOnUnread, listClosingLines } from './account-lines.js';
import { line } from '../change-line.js';
import { sectionsOf, type Block, type ChangeLine, type DiffSection } from './lines.js';
import { hasNews, noDifferences, summaryOf } from './summary.js';
import type { Diff } from '../model.js';
import { lineText, sideText, type SideNames } from './render-text.js';
import { counted } from '../../../base/text/counted.js';

/** GitHub accepts 65,536 characters; this leaves room for other text in the comment. */
export const maxMarkdownLength = 60_000;

/** Sections with more lines than this are collapsed at first. */
const maxOpenLines = 40;
/** Room for the sentence at the end, and for the number of omitted lines in each section. */
const reserve = 200;
const countLength = 40;

export interface MarkdownOptions {
  /** The maximum number of characters of the result. */
  readonly limit?: number;
  /** The command line that prints the whole diff. */
  readonly command?: string;
  /** The sources without which the sides were compared. */
  readonly leftOut?: readonly { readonly file: string }[];
  /** The warnings on what could not be read. A reviewer does not see standard error. */
  readonly unread?: readonly string[];
}

export function renderDiffMarkdown(
  diff: Diff,
  { old, new: current }: SideNames,
  {
    limit = maxMarkdownLength,
    command = 'inventory-script diff',
    leftOut = [],
    unread = [],
  }: MarkdownOptions = {},
): string {
  const title = `**Inventory:** ${codeSpan(sideText(old))} → ${codeSpan(sideText(current))}`;
  const without = leftOut.map(({ file }) => quote(file)).join(', ');
  const caveat = without === '' ? '' : ` Not compared: ${without}.`;
  const ofChanges = sectionsOf(diff);
  const isWhole = leftOut.length + unread.length === 0 && !restsOnUnread(diff);
  const equal = isWhole ? 'No changes for Ansible' : noDifferences(diff).replace('no', 'No');
  const head = `${title}\n\n${hasNews(diff) ? summaryOf(diff, ofChanges) : equal}.${caveat}\n`;
  const sections = [...ofChanges, ...listUnreadSections(unread)];
  const closing = closingMarkdown(diff);
  const shares = sharesOf(
    sections.map((section) => sectionMarkdown(section, Infinity).text.length + 1),
    limit - head.length - closing.length - reserve,
  );
  const parts = sections.map((section, index) =>
    sectionMarkdown(section, (shares[index] ?? 0) - 1),
  );
  const omitted = parts.reduce((sum, part) => sum + part.omitted, 0);
  const rest =
    omitted === 0
      ? []
      : [
          `… and ${counted(omitted, 'more line')}, too many for a comment. To see all changes, run ${quote(command)}.\n`,
        ];
  return [head, ...parts.map(({ text }) => text), ...rest].join('\n') + closing;
}

/** The last lines, each as a paragraph. */
export function closingMarkdown(diff: Parameters<typeof listClosingLines>[0]): string {
  return listClosingLines(diff, quote)
    .map((text) => `\n${text}.\n`)
    .join('');
}

const maxUnread = 12;

export function listUnreadSections(warnings: readonly string[]): readonly DiffSection[] {
  const rest = warnings.length > maxUnread ? [`… and ${warnings.length - maxUnread} more`] : [];
  const blocks = [...warnings.slice(0, maxUnread), ...rest].map((text) => [
    line(' ', [shorten(text, 400)]),
  ]);
  const label = counted(warnings.length, 'warning');
  return warnings.length === 0 ? [] : [{ title: 'Could not be read', count: 0, label, blocks }];
}

export function quote(name: string): string {
  return codeSpan(escapeControls(name));
}

/**
 * Divides `room` fairly: small parts get all they need, and the larger ones share the rest equally.
 */
export function sharesOf(lengths: readonly number[], room: number): readonly number[] {
  const shares: number[] = [];
  let remaining = room;
  const smallestFirst = [...lengths.entries()].sort(([, a], [, b]) => a - b);
  for (const [rank, [index, length]] of smallestFirst.entries()) {
    const share = Math.min(length, Math.floor(remaining / (lengths.length - rank)));
    shares[index] = share;
    remaining -= share;
  }
  return shares;
}

/** As many lines of a section as fit. */
export function sectionMarkdown(
  { title, count, label = counted(count, 'change'), blocks }: DiffSection,
  room: number,
): { readonly text: string; readonly omitted: number } {
  const fence = '`'.repeat(Math.max(3, longestTicks(blocks) + 1));
  const wrap = (lines: readonly string[]): string => {
    const open = lines.length <= maxOpenLines ? ' open' : '';
    return `<details${open}><summary>${title}: ${label}</summary>\n\n${fence}diff\n${lines.join('\n')}\n${fence}\n\n</details>\n`;
  };
  const lines = blocks.flatMap((block) => block.map(markdownLine));
  const fullText = wrap(lines);
  if (fullText.length <= room) return { text: fullText, omitted: 0 };
  let length = wrap([]).length + countLength;
  const fits = lines.findIndex((text) => (length += text.length + 1) > room);
  const omitted = lines.length - fits;
  return {
    text: wrap([...lines.slice(0, fits), `  … ${counted(omitted, 'more line')}`]),
    omitted,
  };
}

/** GitHub colors lines by their first character, and uses `!` for changes. */
function markdownLine({ sign, text }: ChangeLine): string {
  return lineText(sign, text).replace(/^~/, '!');
}

function longestTicks(blocks: readonly Block[]): number {
  let longest = 0;
  for (const block of blocks)
    for (const { text } of block)
      for (const [ticks] of text.matchAll(/`+/g)) longest = Math.max(longest, ticks.length);
  return longest;
}

/** Wraps a string in a code span, even if it contains backticks. */
function codeSpan(text: string): string {
  const ticks = '`'.repeat(
    maxOf(
      [...text.matchAll(/`+/g)].map(([run]) => run.length),
      0,
    ) + 1,
  );
  const pad = /^`|`$|^ .* $/.test(text) ? ' ' : '';
  return `${ticks}${pad}${text}${pad}${ticks}`;
}
