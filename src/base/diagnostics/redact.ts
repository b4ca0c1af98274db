/**
 * Finds the parts of a line that belong to a `!vault` value or a sensitive export and must never be printed. Vaults are
 * recognised from the text alone, because excerpts also show files that cannot be parsed. In case of doubt, a part is secret.
 */
import {
  columnOf,
  commentColumn,
  isEmptyLine,
  linesBefore,
  readLine,
  type Line,
} from '../yaml-tokens/lines.js';
import { isQuote, quotedEnd, skipProperties } from '../yaml-tokens/scalars.js';
import { memo } from '../data/memo.js';
import { mergeRanges, overlappingRanges } from '../source/ranges.js';
import type { Source } from '../source/source.js';

export interface RedactedRange {
  readonly start: number;
  readonly end: number;
}

/** How many preceding lines are searched for the start of a value. */
const maxLinesAbove = 5000;

const vaultTag = /!(?:<!)?vault\b[^\s,[\]{}]*/g;
const envelope = '$ANSIBLE_VAULT';
const payload = /^[\s"']*[0-9a-f]{2,}(?:\\n|[\s"'\\])*$/i;

/**
 * Caches two costly results for a file: whether it contains vault markers, and the secret ranges in
 * its long lines.
 */
interface VaultScan {
  readonly hasVault: boolean;
  readonly longLines: Map<number, readonly RedactedRange[]>;
}

const longLine = 4096;
const scansBySource = new WeakMap<Source, VaultScan>();

/** The secret ranges of the line from `start` to `end` (without its line break), in order and without overlaps. */
export function secretRanges(source: Source, start: number, end: number): readonly RedactedRange[] {
  const secrets =
    source.secrets === undefined ? [] : overlappingRanges(source.secrets, { start, end });
  if (secrets.length === 0) return vaultRanges(source, start, end);
  return mergeRanges([...vaultRanges(source, start, end), ...secrets])
    .map((range) => ({ start: Math.max(range.start, start), end: Math.min(range.end, end) }))
    .filter((range) => range.start < range.end);
}

function vaultRanges(source: Source, start: number, end: number): readonly RedactedRange[] {
  const scan = memo(scansBySource, source, () => ({
    hasVault: source.text.includes('!vault') || source.text.includes(envelope),
    longLines: new Map(),
  }));
  if (!scan.hasVault) return [];
  const ranges = scan.longLines.get(start) ?? findRanges(source.text, start, end);
  if (end - start > longLine) scan.longLines.set(start, ranges);
  return ranges;
}

function findRanges(text: string, start: number, end: number): RedactedRange[] {
  const line = text.slice(start, end);
  const first = line.search(/\S/);
  if (first < 0) return [];
  if (isBelowVault(text, start, first) || isPayload(text, start, line))
    return [{ start: start + first, end }];
  const ranges: RedactedRange[] = [];
  for (const from of valueStarts(line)) {
    const free = (ranges.at(-1)?.end ?? start) - start;
    if (from < free) continue;
    const to = endOfValue(line, from);
    if (to > from) ranges.push({ start: start + from, end: start + to });
  }
  return ranges;
}

/** Where secret values start in a line: after `!vault`, and at a vault envelope without a tag. */
function valueStarts(line: string): number[] {
  const starts: number[] = [];
  let from = 0;
  for (const tag of vaultTagsIn(line)) {
    if (tag < from) continue;
    from = skipProperties(line, tag);
    if (!/[|>]/.test(line.charAt(from))) starts.push(from);
  }
  for (
    let offset = line.indexOf(envelope);
    offset >= 0;
    offset = line.indexOf(envelope, offset + 1)
  )
    starts.push(offset);
  return starts.sort((a, b) => a - b);
}

/** The end of the value at `from`: after its closing quote, or at the end of the line. */
function endOfValue(line: string, from: number): number {
  if (!isQuote(line[from])) {
    const closing = line.startsWith(envelope, from) ? line.slice(from).search(/["']/) : -1;
    return closing < 0 ? line.length : from + closing;
  }
  const end = quotedEnd(line, from);
  return end < 0 ? line.length : end;
}

/** Whether this line is part of a value that starts with `!vault` on one of the lines above it. */
function isBelowVault(text: string, start: number, indent: number): boolean {
  let minDepth = indent;
  for (const line of linesBefore(text, start, maxLinesAbove)) {
    const depth = columnOf(line);
    if (isEmptyLine(line) || depth > minDepth) continue;
    const [tag] = vaultTagsIn(line.text);
    if (tag !== undefined && (tag === depth || ownerDepth(line) < minDepth)) return true;
    minDepth = depth;
    if (depth === 0) return false;
  }
  return false;
}

/**
 * Returns the column of the line's key, or else of its list dash. The value must be indented
 * further than this.
 */
function ownerDepth({ key, dashes }: Line): number {
  return key?.column ?? dashes.at(-1) ?? -1;
}

/**
 * Returns the column of each `!vault` outside a comment. Matches inside scalars count too, because
 * a syntax mistake may have put the tag there.
 */
function vaultTagsIn(line: string): number[] {
  const tags = Array.from(line.matchAll(vaultTag), ({ index }) => index);
  if (tags.length === 0) return tags;
  const comment = commentColumn(readLine(line, 0));
  // After a quote, the `#` may be in a scalar that started on another line. A carriage return ends a comment.
  const isDoubtful = /["']/.test(line.slice(0, comment)) || line.trimEnd().includes('\r');
  return isDoubtful ? tags : tags.filter((tag) => tag < comment);
}

/**
 * Whether the line is part of a block of hexadecimal lines that follows a vault envelope or
 * `!vault`.
 */
function isPayload(text: string, start: number, line: string): boolean {
  if (!payload.test(line)) return false;
  let lineCount = 0;
  for (const { text: lineAbove } of linesBefore(text, start, maxLinesAbove)) {
    if (lineAbove.includes(envelope) || lineAbove.search(vaultTag) >= 0) return true;
    if (!payload.test(lineAbove)) return false;
    lineCount++;
  }
  return lineCount === maxLinesAbove;
}
