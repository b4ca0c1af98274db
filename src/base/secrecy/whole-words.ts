/**
 * Widens the copies of a secret to the words that they stand in. A mask inside a word gives the secret away: whoever
 * sees the rest `ql-15` knows that the password is `postgres`.
 */
import { overlappingRanges, type OffsetRange } from '../source/ranges.js';

/**
 * Captures a word: letters and digits, also with `-` or `.` between them, as in the name of a package or host. An
 * escape such as `\n` is no part of a word.
 */
const word = String.raw`\\[nrt]|([\p{L}\p{M}\p{N}_]+(?:[-.]+[\p{L}\p{M}\p{N}_]+)*)`;

/** Extends each range over the words that overlap or touch it. */
export function withWholeWords(
  text: string,
  ranges: readonly OffsetRange[],
): readonly OffsetRange[] {
  if (ranges.length === 0) return ranges;
  const words = [...text.matchAll(new RegExp(word, 'gu'))].flatMap(({ 1: letters, index }) =>
    letters === undefined ? [] : { start: index, end: index + letters.length },
  );
  return ranges.map(({ start, end }) => {
    const touched = overlappingRanges(words, { start: start - 1, end: end + 1 });
    return {
      start: Math.min(start, touched[0]?.start ?? start),
      end: Math.max(end, touched.at(-1)?.end ?? end),
    };
  });
}
