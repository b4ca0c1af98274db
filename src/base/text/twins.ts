/**
 * Twins are names that are one edit apart: a character is added, left out or changed, or two neighbours are
 * swapped. A changed digit makes no twin, since `db1` and `db2` are alike on purpose.
 */
import { memo, oncePerObject } from '../data/memo.js';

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
  const byEnd = new Map<string, string[]>();
  for (const name of names)
    for (const length of name.length > maxLength ? [] : [-1, 0, 1])
      for (const end of listEnds(name, name.length + length)) memo(byEnd, end, () => []).push(name);
  const indexRests = oncePerObject((alike: readonly string[]) => {
    const byRest = new Map<string, string[]>();
    for (const name of alike)
      for (const rest of listRests(name)) memo(byRest, rest, () => []).push(name);
    return byRest;
  });
  const narrow = (alike: readonly string[], word: string): readonly string[] =>
    alike.length <= maxCompared
      ? alike
      : listRests(word).flatMap((rest) => indexRests(alike).get(rest) ?? []);
  const twins = new Map<string, Set<string>>();
  for (const word of byEnd.size === 0 ? [] : words)
    for (const end of listEnds(word, word.length))
      for (const name of narrow(byEnd.get(end) ?? [], word))
        if (areTwins(name, word)) memo(twins, name, () => new Set()).add(word);
  return twins;
}

/** More names with one end get an index, so that the work stays linear. */
const maxCompared = 64;

/** A twin of this length has the same start or the same end. */
function listEnds(name: string, length: number): readonly string[] {
  const kept = Math.max(0, Math.floor((length - 1) / 2));
  return [`${length}<${name.slice(0, kept)}`, `${length}>${name.slice(name.length - kept)}`];
}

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
