/**
 * Converts removals to text edits that preserve everything else: comments, blank lines, quotes and
 * order. All removals in one map are planned together, so that they do not overlap. A comment
 * directly above a key is removed with the key. If more keys follow directly, however, the comment
 * stays, because it may be their heading. Anything that cannot be removed cleanly is kept.
 */
import type { Document, Entry, MapNode } from '../formats/yaml/node.js';
import { pathAt } from '../formats/yaml/path-at.js';
import {
  isLineBreak,
  skipBlanks,
  startOfLine,
  startOfNextLine,
  trimmedEnd,
} from '../base/yaml-tokens/characters.js';
import { isCommentLine, linesBefore } from '../base/yaml-tokens/lines.js';
import { isProperty } from '../base/yaml-tokens/token.js';
import { tokensIn } from '../base/yaml-tokens/tokens.js';
import { pushAll } from '../base/data/arrays.js';
import type { TextEdit } from '../base/source/edits.js';
import type { Source, Span } from '../base/source/source.js';
import type { Removal } from './finding.js';
import {
  blockRange,
  withoutDoubleBlanks,
  type BlockRange,
  type RangeEdit,
} from './removal-lines.js';
import { memo, oncePerObject } from '../base/data/memo.js';
import { groupedBy } from '../base/data/grouped-by.js';
import { liesWithin } from '../analysis/playbooks/model.js';

/** The edits for all `removals`, sorted and without overlaps; undefined if one is not possible. */
export function editsFor(
  removals: readonly Removal[],
  documents: readonly Document[],
): readonly TextEdit[] | undefined {
  const byPath = groupedBy(
    removals,
    (removal) => (removal.kind === 'key' ? removal.key : removal.span).source.path,
  );
  const edits: TextEdit[] = [];
  for (const { source, root } of documents) {
    const fileRemovals = byPath.get(source.path);
    if (fileRemovals === undefined) continue;
    if (root?.kind !== 'map') return undefined;
    const ranges = rangesIn(source, root, fileRemovals);
    if (ranges === undefined) return undefined;
    for (const range of mergeRanges(ranges)) edits.push({ source, ...range });
  }
  return edits;
}

/** The edits for the removals in one file. */
function rangesIn(
  source: Source,
  root: MapNode,
  removals: readonly Removal[],
): RangeEdit[] | undefined {
  const ranges: RangeEdit[] = [];
  const keyOffsets = new Set<number>();
  for (const removal of removals) {
    if (removal.kind === 'key') keyOffsets.add(removal.key.start);
    else ranges.push(textRange(source, removal.span));
  }
  // For each map, the entries to remove from it, and the `owner`, which is the entry whose value the map is.
  const maps = new Map<
    MapNode,
    { readonly owner: Entry | undefined; readonly removed: Set<Entry> }
  >();
  for (const start of keyOffsets) {
    // The nodes on the way from the root to the key, each with the entry that holds it.
    const steps = pathAt(root, start);
    const entry = steps.at(-1)?.entry;
    if (entry?.start !== start || holdsAnchor(entry)) return undefined;
    const isInRemovedKey = steps
      .slice(0, -1)
      .some((step) => step.entry && keyOffsets.has(step.entry.start));
    if (isInRemovedKey) continue;
    const parent = steps.at(-2);
    const map = parent?.node ?? root;
    if (map.kind !== 'map') return undefined;
    memo(maps, map, () => ({ owner: parent?.entry, removed: new Set<Entry>() })).removed.add(entry);
  }
  for (const [map, { owner, removed }] of maps) {
    const mapRanges = rangesOfMap(source, map, owner, removed);
    if (mapRanges === undefined) return undefined;
    pushAll(ranges, mapRanges);
  }
  return ranges;
}

/** Whether the entry defines an anchor that may be used outside of it. */
export function holdsAnchor(entry: Entry): boolean {
  const { source, start } = entry;
  const { text } = source;
  const end = endOf(entry);
  return findTokens({ source, start, end }, '&').some((anchor) => {
    const alias = `*${anchor.slice(1)}`;
    const firstUse = text.indexOf(alias);
    return firstUse >= 0 && (firstUse < start || text.includes(alias, end));
  });
}

/** The text of the tokens in a span that start with `prefix`. */
function findTokens(span: Span, prefix: string): string[] {
  const { text } = span.source;
  if (!text.slice(span.start, span.end).includes(prefix)) return [];
  return [...tokensIn(span)]
    .filter(({ start }) => text.startsWith(prefix, start))
    .map(({ start, end }) => text.slice(start, end));
}

/**
 * Returns the range to delete for a span. If the span ends a line, the range includes the blanks
 * before it. If the span is alone on its line, the range covers the whole line.
 */
function textRange({ text }: Source, { start, end }: Span): RangeEdit {
  if (!isLineBreak(text, skipBlanks(text, end))) return { start, end, text: '' };
  const lineStart = startOfLine(text, start);
  const from = trimmedEnd(text, lineStart, start);
  return { start: from, end: from === lineStart ? startOfNextLine(text, end) : end, text: '' };
}

/** The edits that remove some entries of one map. `owner` is the entry whose value the map is. */
function rangesOfMap(
  source: Source,
  map: MapNode,
  owner: Entry | undefined,
  removed: ReadonlySet<Entry>,
): RangeEdit[] | undefined {
  const { text } = source;
  const shape = shapeOf(map);
  const isEmptied = removed.size === shape.entries.length && !shape.hasMerge;
  const positions = [...removed]
    .map((entry) => shape.positions.get(entry) ?? -1)
    .sort((a, b) => a - b);
  if (text[map.start] === '{') {
    if (shape.hasMerge) return undefined;
    const inBraces = { start: map.start + 1, end: map.end - 1, text: '' };
    const ranges = isEmptied ? [inBraces] : flowRanges(shape.entries, positions);
    // In a map in braces, it is unclear which entry a comment describes.
    const hasComment = ranges?.some((range) => findTokens({ source, ...range }, '#').length > 0);
    return hasComment ? undefined : ranges;
  }
  const ranges = blockRanges(text, shape.entries, positions);
  if (!isEmptied) return ranges;
  return owner && ranges && withEmptyBraces(text, map, owner, ranges);
}

/** The entries of a map in source order, without those from merge keys. */
interface MapShape {
  readonly entries: readonly Entry[];
  readonly positions: ReadonlyMap<Entry, number>;
  /** Whether the text of the map has a merge key, `<<`. */
  readonly hasMerge: boolean;
}

const shapeOf = oncePerObject((map: MapNode): MapShape => {
  const entries = map.entries
    .filter((entry) => liesWithin(entry, map))
    .sort((a, b) => a.start - b.start);
  return {
    entries,
    positions: new Map(entries.map((entry, position) => [entry, position])),
    hasMerge: findTokens(map, '<<').includes('<<'),
  };
});

/** Inserts `{}` after a key whose entries are all removed, so that its value stays a map. */
function withEmptyBraces(
  text: string,
  map: MapNode,
  owner: Entry,
  ranges: readonly RangeEdit[],
): RangeEdit[] | undefined {
  const offset = endOfHead(owner);
  // `{}` can be inserted only if the key has its colon on the same line, and the map starts on a later line.
  return offset === owner.end || !text.slice(offset, map.start).includes('\n')
    ? undefined
    : [{ start: offset, end: offset, text: ' {}' }, ...ranges];
}

/**
 * Computes the ranges to delete from a block map. `removed` has the positions in `entries`, ascending. A comment is
 * removed only if all keys directly below it are, so the keys are handled from the last to the first:
 *
 *     vars:
 *       # Ports
 *       http: 80      # if only `http` goes, a kept key follows it (`isFollowed`), and the comment stays
 *       https: 443    # if this key has gone before, nothing follows `http`, which then takes the comment along
 */
function blockRanges(
  text: string,
  entries: readonly Entry[],
  removed: readonly number[],
): RangeEdit[] | undefined {
  const ranges: (RangeEdit & { readonly isFirst: boolean })[] = [];
  // The position from which all keys are removed, down to the next blank line or the end of the map.
  let removedFrom: number | undefined;
  for (const position of removed.toReversed()) {
    const key = entries[position];
    if (key === undefined) return undefined;
    const range: BlockRange | undefined = blockRange(text, {
      key,
      valueEnd: endOf(key),
      nextKey: entries[position + 1],
      isNextRemoved: removedFrom === position + 1,
    });
    if (range === undefined) return undefined;
    removedFrom = range.isFollowed ? undefined : position;
    const lowerRange = ranges.at(-1);
    // If no key or comment of the map stands above the range, the blank lines below it go too.
    const isFirst = position === 0 && ![...linesBefore(text, range.start, 1)].some(isCommentLine);
    // Ranges that touch are joined, so that the blank lines around them are judged once.
    if (lowerRange?.start === range.end)
      ranges[ranges.length - 1] = { ...range, end: lowerRange.end, isFirst };
    else ranges.push({ ...range, isFirst });
  }
  // Only a range of whole lines can leave stray blank lines. One that starts after the dash of a list item cannot.
  return ranges
    .reverse()
    .map((range) =>
      text[range.start - 1] === '\n' || range.start === 0
        ? withoutDoubleBlanks(text, range, range.isFirst)
        : range,
    );
}

/** Computes the ranges to delete from a map in braces. An entry takes the comma after it along, or else the one before it. */
function flowRanges(
  entries: readonly Entry[],
  removed: readonly number[],
): RangeEdit[] | undefined {
  const isRemoved = new Set(removed);
  const ranges: RangeEdit[] = [];
  for (const position of removed) {
    const entry = entries[position];
    if (entry === undefined) return undefined;
    const nextEntry = entries[position + 1];
    if (nextEntry !== undefined)
      ranges.push({ start: entry.start, end: nextEntry.start, text: '' });
    else {
      const lastRemaining = entries.findLast((_, index) => !isRemoved.has(index)) ?? entry;
      ranges.push({ start: endOf(lastRemaining), end: endOf(entry), text: '' });
    }
  }
  return ranges;
}

/** Returns the offset at which an entry's source text ends. */
function endOf(entry: Entry): number {
  const { value, source, end } = entry;
  // The value of an alias lies at its anchor, and an empty value has no text. The entry then ends with its head.
  const hasInlineValue = value.source === source && value.start >= end && value.end > value.start;
  return hasInlineValue ? value.end : endOfHead(entry);
}

/** Returns the end of an entry's *head*: its key, its colon, and any tag, anchor or alias on the same line. */
function endOfHead({ source, end }: Entry): number {
  let headEnd = end;
  for (const token of tokensIn({ source, start: end, end: source.text.length })) {
    if (token.startsLine || !(token.kind === ':' || token.kind === 'alias' || isProperty(token)))
      break;
    headEnd = token.end;
  }
  return headEnd;
}

/** Sorts ranges and merges those that touch or overlap. An insertion at the end of a range stays separate. */
function mergeRanges(ranges: readonly RangeEdit[]): RangeEdit[] {
  const sorted = ranges.toSorted((a, b) => a.start - b.start || a.end - b.end);
  const mergedRanges: RangeEdit[] = [];
  for (const range of sorted) {
    const last = mergedRanges.at(-1);
    if (
      last === undefined ||
      range.start > last.end ||
      (range.start === last.end && range.text !== '')
    )
      mergedRanges.push(range);
    else
      mergedRanges[mergedRanges.length - 1] = {
        start: last.start,
        end: Math.max(last.end, range.end),
        text: last.text + range.text,
      };
  }
  return mergedRanges;
}
