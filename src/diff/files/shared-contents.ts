/**
 * Saves work when a large file changes in the same way on many hosts, as `/etc/hosts` does when a template loops over
 * all hosts. The files may differ between hosts elsewhere, but the review shows only the changed lines. So all pairs
 * with the same changed lines get the contents of the first such pair, which are then compared once.
 */
import type { Digests } from '../../analysis/host-files/digests.js';
import type { Content, Segment } from '../../analysis/host-files/model.js';
import { itemAt } from '../../base/data/arrays.js';
import { memo } from '../../base/data/memo.js';
import { mapBoth, type Both } from '../model/both.js';
import type { WritePair } from './pair-files.js';

/** Smaller files are compared one by one. A segment is a piece of rendered text, or a part that only a run knows. */
const minSegments = 200;

/** Each of the `pairs` has what the old and the new side write to one file on a host. */
export function shareContents(pairs: readonly WritePair[], digests: Digests): readonly WritePair[] {
  const segmentIds = new Map<Segment, number>();
  const contentsByChange = new Map<string, Both<Content>>();
  return pairs.map((pair) => {
    const { old, new: current } = pair.writes;
    if (
      old?.content.kind !== 'text' ||
      current?.content.kind !== 'text' ||
      old.content.segments.length < minSegments
    )
      return pair;
    const changedSegments = cutEqualLines(
      { old: old.content.segments, new: current.content.segments },
      digests,
    );
    // The key is equal for pairs with the same changed lines. A segment that is no text stands in it as a number, which
    // is the same only for the same object.
    const changeKey = JSON.stringify([
      mapBoth(changedSegments, (segments) =>
        segments.map((segment) =>
          segment.kind === 'text' ? segment.text : memo(segmentIds, segment, () => segmentIds.size),
        ),
      ),
      current.source,
      old.content.notes,
      current.content.notes,
    ]);
    const contents = memo(contentsByChange, changeKey, () => ({
      old: old.content,
      new: current.content,
    }));
    return {
      ...pair,
      writes: mapBoth({ old, new: current }, (write, side) =>
        contents[side] === write.content ? write : { ...write, content: contents[side] },
      ),
    };
  });
}

/** Cuts off the whole lines that both sides have at the start and at the end. */
function cutEqualLines(
  contents: Both<readonly Segment[]>,
  { ofSegments }: Digests,
): Both<readonly Segment[]> {
  const { old, new: current } = contents;
  const textOf = (segment: Segment): string =>
    'text' in segment ? segment.text : ofSegments([segment]);
  /**
   * Counts the segments that can be cut from one end: the equal ones before the last equal segment with a line break.
   * That segment stays, since the changed line may begin in it. `indexOf` gives the index of the nth segment from that
   * end.
   */
  const countEqual = (limit: number, indexOf: (count: number) => number): number => {
    let untilLineBreak = 0;
    for (let count = 0; count < limit; count++) {
      const text = textOf(itemAt(old, indexOf(count)));
      if (text !== textOf(itemAt(current, indexOf(count)))) break;
      if (text.includes('\n')) untilLineBreak = count;
    }
    return untilLineBreak;
  };
  const shorter = Math.min(old.length, current.length);
  const start = countEqual(shorter, (count) => count);
  const end = countEqual(shorter - start, (count) => -1 - count);
  return mapBoth(contents, (segments) => segments.slice(start, segments.length - end));
}
