/**
 * Twins are names that are one edit apart: a character is added, left out or changed, or two neighbours are
 * swapped. A changed digit makes no twin, since `db1` and `db2` are alike on purpose.
 */
import { itemAt } from '../data/arrays.js';
import { memo, oncePerKey, oncePerObject } from '../data/memo.js';

/** Longer names have no twins, so that the work stays linear. */
const maxLength = 250;

export function areTwins(first: string, second: string): boolean {
  const [short, long] = first.length <= second.length ? [first, second] : [second, first];
  if (first === second || long.length - short.length > 1) return false;
  let at = 0;
  while (short[at] === long[at]) at++;
  if (short.length < long.length) return short.slice(at) === long.slice(at + 1);
  const [one = '', other = ''] = [short[at], long[at]];
  if (short.slice(at + 1) === long.slice(at + 1)) return !/\d/.test(one + other);
  return short.slice(at) === `${one}${other}${long.slice(at + 2)}` && long[at + 1] === one;
}

/** The twins of each name among the words, of which there may be millions. Names without one are left out. */
export function findTwins(
  names: Iterable<string>,
  words: Iterable<string>,
): ReadonlyMap<string, ReadonlySet<string>> {
  const wanted = [...names];
  const listAmongNames = indexTwins(wanted, anyLength, sameLength);
  const twins = new Map<string, Set<string>>();
  for (const word of wanted.length === 0 ? [] : words)
    for (const name of listAmongNames(word)) memo(twins, name, () => new Set()).add(word);
  return twins;
}

/** Returns a function that lists the twins of a name in the order of the words. It suits words that are searched often. */
export function openTwins(words: Iterable<string>): (name: string) => readonly string[] {
  return oncePerKey(indexTwins([...words], sameLength, anyLength));
}

/** By how much the lengths of twins may differ. It is enough to try these for one of the two. */
const anyLength = [-1, 0, 1];
const sameLength = [0];

const none: readonly never[] = [];

/** `storedAs` and `askedAs` are the changes of length under which the texts are stored, and a name is looked up. */
function indexTwins(
  texts: readonly string[],
  storedAs: readonly number[],
  askedAs: readonly number[],
): (name: string) => readonly string[] {
  // The indexes of the texts, by the hash of an end.
  const byEnd = new Map<number, number[]>();
  for (const [index, text] of texts.entries())
    for (const change of text.length > maxLength ? none : storedAs)
      for (const end of listEnds(text, text.length + change))
        memo(byEnd, end, () => []).push(index);
  const indexRests = oncePerObject((alike: readonly number[]) => {
    const byRest = new Map<string, number[]>();
    for (const index of alike)
      for (const rest of listRests(itemAt(texts, index))) memo(byRest, rest, () => []).push(index);
    return byRest;
  });
  const narrow = (alike: readonly number[], name: string): readonly number[] =>
    alike.length <= maxCompared
      ? alike
      : listRests(name).flatMap((rest) => indexRests(alike).get(rest) ?? []);
  return (name) => {
    const indexes: number[] = [];
    for (const change of name.length > maxLength ? none : askedAs)
      for (const end of listEnds(name, name.length + change))
        for (const index of narrow(byEnd.get(end) ?? none, name))
          if (areTwins(itemAt(texts, index), name)) indexes.push(index);
    if (indexes.length === 0) return none;
    return [...new Set(indexes)].sort((a, b) => a - b).map((index) => itemAt(texts, index));
  };
}

/** More names with one end get an index, so that the work stays linear. */
const maxCompared = 64;

/** A twin of this length has the same start or the same end. Each is given as a hash, which costs less than a text. */
function listEnds(name: string, length: number): readonly number[] {
  let start = length;
  let end = -length;
  for (let at = 0; at < Math.floor((length - 1) / 2); at++) {
    start = (start * 31 + name.charCodeAt(at)) & hashMask;
    end = (end * 31 + name.charCodeAt(name.length - 1 - at)) & hashMask;
  }
  return [start, end];
}

const hashMask = 0xffffff;

/** The name, also without each of its characters. Twins have one of these in common. */
function listRests(name: string): readonly string[] {
  return [
    name,
    ...Array.from({ length: name.length }, (_, at) => name.slice(0, at) + name.slice(at + 1)),
  ];
}

/** False for `port` and `port2`, which are twins too. */
export function differInLetters(first: string, second: string): boolean {
  return first.replaceAll(/\d/g, '') !== second.replaceAll(/\d/g, '');
}

/**
 * Whether a name is so surely a slip for the other that it may stop a play. Short names such as `gpus` and `cpus`,
 * or `stage` and `state`, are twins by chance, so only two swapped letters count for them.
 */
export function isSureSlip(first: string, second: string): boolean {
  const sorted = (name: string): string => name.split('').sort().join('');
  const minLength = sorted(first) === sorted(second) ? 4 : 6;
  return (
    Math.max(first.length, second.length) >= minLength &&
    areTwins(first, second) &&
    differInLetters(first, second)
  );
}
