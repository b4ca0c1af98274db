/** Removes secrets from messages that may quote them. */
import { memo } from '../data/memo.js';
import { mergeRanges, type OffsetRange } from '../source/ranges.js';
import { redacted, type InspectedValue } from './secrecy.js';
import { withWholeWords } from './whole-words.js';

/** Lists the strings and numbers in a value, in the form that they have in messages. */
export function textsIn({ kind, value, items, entries }: InspectedValue): readonly string[] {
  if (['string', 'unsafe', 'int', 'float'].includes(kind)) return [String(value)];
  return (entries?.map((entry) => entry.value) ?? items ?? []).flatMap(textsIn);
}

/** Shorter secrets occur in ordinary words, so they are replaced only between backticks. */
const minBareLength = 4;

/**
 * Returns a function that redacts all `secrets` in a message, each with the longer word that it is a part of. It looks up
 * substrings of the message, so a call does not iterate over the secrets. `choose` can spare or add matches.
 */
export function textRedactor(
  secrets: ReadonlySet<string>,
  choose = (_text: string, matches: readonly OffsetRange[]): readonly OffsetRange[] => matches,
): (text: string) => string {
  if (secrets.size === 0) return (text) => text;
  const lengthsByPrefix = new Map<string, Set<number>>();
  for (const secret of secrets)
    if (secret.length >= minBareLength)
      memo(lengthsByPrefix, secret.slice(0, minBareLength), () => new Set()).add(secret.length);
  return (text) => {
    const matches: OffsetRange[] = [];
    const match = (start: number, end: number): void => {
      if (end <= text.length && secrets.has(text.slice(start, end))) matches.push({ start, end });
    };
    for (let start = 0; start < text.length; start++) {
      for (const length of lengthsByPrefix.get(text.slice(start, start + minBareLength)) ?? [])
        match(start, start + length);
      if (text[start - 1] !== '`') continue;
      for (let end = start + 1; end < start + minBareLength; end++)
        if (text[end] === '`') match(start, end);
    }
    return redactCopies(text, choose(text, matches));
  };
}

/** Replaces the places at which a search has found the text of a secret, and the rest of their words. */
export function redactCopies(
  text: string,
  copies: readonly OffsetRange[],
  mask = redacted,
): string {
  return redactRanges(text, withWholeWords(text, copies), mask);
}

/** The places at which a text has `secret`. */
export function findCopies(text: string, secret: string): readonly OffsetRange[] {
  const copies: OffsetRange[] = [];
  if (secret === '') return copies;
  for (let start = text.indexOf(secret); start >= 0; start = text.indexOf(secret, start + 1))
    copies.push({ start, end: start + secret.length });
  return copies;
}

/** A secret in a text. */
export interface SecretRange extends OffsetRange {
  /** True if its end is unclear, so that it may take in the rest of a command. */
  readonly isRest?: boolean;
}

/** What follows a hidden range that may have more than the secret. */
export const restNote = ' (rest not shown)';

/** Replaces the given ranges of a string with `mask`. */
export function redactRanges(
  text: string,
  ranges: readonly SecretRange[],
  mask = redacted,
): string {
  const unclearEnds = new Set(ranges.flatMap(({ end, isRest }) => (isRest === true ? end : [])));
  let result = '';
  let offset = 0;
  for (const { start, end } of mergeRanges(ranges)) {
    result += text.slice(offset, start) + mask + (unclearEnds.has(end) ? restNote : '');
    offset = end;
  }
  return result + text.slice(offset);
}
