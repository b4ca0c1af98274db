/** Merges and searches half-open ranges of offsets. */
import { groupedBy } from '../data/grouped-by.js';
import { oncePerObject } from '../data/memo.js';
import { lineIndex } from './position.js';
import type { Span } from './source.js';

export type OffsetRange = Pick<Span, 'start' | 'end'>;

/** Sorts ranges and joins those that overlap. Ranges that only touch stay separate. */
export function mergeRanges(ranges: readonly OffsetRange[]): readonly OffsetRange[] {
  const merged: { start: number; end: number }[] = [];
  for (const { start, end } of ranges.toSorted((a, b) => a.start - b.start || a.end - b.end)) {
    const last = merged.at(-1);
    if (last !== undefined && start < last.end) last.end = Math.max(last.end, end);
    else merged.push({ start, end });
  }
  return merged;
}

const searchIndexOf = oncePerObject((ranges: readonly OffsetRange[]) => {
  const merged = mergeRanges(ranges);
  return { merged, starts: merged.map(({ start }) => start) };
});

/** Returns the merged ranges that overlap a range. The list is indexed on first use, and must not change afterwards. */
export function overlappingRanges(
  ranges: readonly OffsetRange[],
  { start, end }: OffsetRange,
): readonly OffsetRange[] {
  const { merged, starts } = searchIndexOf(ranges);
  return merged
    .slice(lineIndex(starts, start), lineIndex(starts, end) + 1)
    .filter((range) => range.start < end && start < range.end);
}

/** Returns a function that tests whether a span overlaps one of `spans` in the same file. */
export function overlapTest(spans: readonly Span[]): (span: Span) => boolean {
  const byPath = groupedBy(spans, ({ source }) => source.path);
  return (span) => {
    const ranges = byPath.get(span.source.path);
    return ranges !== undefined && overlappingRanges(ranges, span).length > 0;
  };
}

/** Whether the second span starts inside the first, in a file of the same path. */
export function encloses(outer: Span, { source, start }: Span): boolean {
  return outer.source.path === source.path && outer.start <= start && start < outer.end;
}
