/**
 * Tells our own words in a message from the user's text. If a password is the word `secret`, hiding that
 * word in one of our sentences would give it away.
 */
import { overlappingRanges, type OffsetRange } from '../source/ranges.js';

/** Where a message has text of others: in quotes or brackets, and after a colon. An open quote has no end. */
const quotation =
  /`[^`]*`(?!\w)|"(?:[^"\\]|\\.)*"(?!\w)|(?<!\w)'[^']*'(?!\w)|(?:[`"[{\n]|(?<!\w)'|: )[^]*/;
/** A word of a sentence, which is no part of a name or path. */
const word = /(?<![^ ])[A-Za-z][a-z]*(?=(?:'s)?[,;:.?]?(?: |$))/;
const quotationOrWord = new RegExp(`${quotation.source}|(${word.source})`, 'g');
/** The programs and tags that advice names. */
const ownCode = /(?<=`)(?:(?:ansible-[a-z]+|inventory-script)(?= )|!vault|!unsafe)/g;

/** Returns those ranges of one of our messages that may be the user's text. */
export function withoutOwnWords(
  message: string,
  ranges: readonly OffsetRange[],
): readonly OffsetRange[] {
  if (ranges.length === 0) return ranges;
  const words = [...message.matchAll(quotationOrWord)].filter((match) => match[1] !== undefined);
  const ours = [...words, ...message.matchAll(ownCode)].map(({ 0: text, index }) => ({
    start: index,
    end: index + text.length,
  }));
  return ranges.filter(
    (range) =>
      !overlappingRanges(ours, range).some(
        ({ start, end }) => start <= range.start && range.end <= end,
      ),
  );
}
