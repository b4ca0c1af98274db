/** Large files of many hosts often change in the same lines of a loop over all hosts. One pair of them then stands for all. */
import type { Digests } from '../../analysis/host-files/digests.js';
import type { Content, Segment } from '../../analysis/host-files/model.js';
import { itemAt } from '../../base/data/arrays.js';
import { memo } from '../../base/data/memo.js';
import { mapBoth, type Both } from '../model/both.js';
import type { WritePair } from './pair-files.js';

/** Smaller files are compared one by one. */
const minSegments = 200;

export function shareContents(pairs: readonly WritePair[], digests: Digests): readonly WritePair[] {
  const [numbers, firsts] = [new Map<Segment, number>(), new Map<string, Both<Content>>()];
  return pairs.map((pair) => {
    const { old, new: current } = pair.writes;
    if (
      old?.content.kind !== 'text' ||
      current?.content.kind !== 'text' ||
      old.content.segments.length < minSegments
    )
      return pair;
    const middles = cutEqualLines(
      { old: old.content.segments, new: current.content.segments },
      digests,
    );
    const key = JSON.stringify([
      mapBoth(middles, (own) =>
        own.map((one) => (one.kind === 'text' ? one.text : memo(numbers, one, () => numbers.size))),
      ),
      current.source,
      old.content.notes,
      current.content.notes,
    ]);
    const contents = memo(firsts, key, () => ({ old: old.content, new: current.content }));
    return {
      ...pair,
      writes: mapBoth({ old, new: current }, (write, side) =>
        contents[side] === write.content ? write : { ...write, content: contents[side] },
      ),
    };
  });
}

/** Without the whole lines at the start and at the end that both sides have. */
function cutEqualLines(
  contents: Both<readonly Segment[]>,
  { ofSegments }: Digests,
): Both<readonly Segment[]> {
  const { old, new: current } = contents;
  const textOf = (segment: Segment): string =>
    'text' in segment ? segment.text : ofSegments([segment]);
  const countEqual = (limit: number, indexOf: (count: number) => number): number => {
    let whole = 0;
    for (let count = 0; count < limit; count++) {
      const text = textOf(itemAt(old, indexOf(count)));
      if (text !== textOf(itemAt(current, indexOf(count)))) break;
      if (text.includes('\n')) whole = count;
    }
    return whole;
  };
  const shorter = Math.min(old.length, current.length);
  const start = countEqual(shorter, (count) => count);
  const end = countEqual(shorter - start, (count) => -1 - count);
  return mapBoth(contents, (own) => own.slice(start, own.length - end));
}
