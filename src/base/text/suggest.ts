/** "Did you mean" suggestions: finds the known name closest to an unknown one. */
import { distance } from 'fastest-levenshtein';
import { foldCase } from './fold-case.js';
import { memo } from '../data/memo.js';

/** The known names: an iterable, or the keys of a map. */
export type NameCollection = Iterable<string> | ReadonlyMap<string, unknown>;

/**
 * Each search compares all names, so a large collection is searched for only so many different
 * names. The fixed lists of the program, such as its keywords, are smaller and have no limit.
 */
const minLimitedSize = 500;
const maxComparisons = 250_000;
const minSearches = 10;

interface Searches {
  size: number;
  count: number;
  /** The results for a collection of this `size`. Collections are assumed only to grow. */
  readonly results: Map<string, string | undefined>;
}

const searchesByCollection = new WeakMap<object, Searches>();

/** Pairs of minimum name length and maximum edit distance. */
const editLimits = [
  [8, 3],
  [5, 2],
  [2, 1],
] as const;

/** Longer names get no suggestion, because comparing them takes quadratic time. */
const maxLength = 250;

/**
 * Returns the closest candidate by edit distance, if it is a plausible typo: at most 1 edit for
 * names of 2 to 4 characters, 2 for up to 7, and 3 for longer ones. Swapping adjacent characters is
 * 1 edit, and case is ignored. Ties go to the candidate that sorts first. Never returns `name`
 * itself. Finds nothing once a large collection has been searched for too many other names.
 */
export function nearest(name: string, names: NameCollection): string | undefined {
  const limit = editLimits.find(([length]) => name.length >= length)?.[1] ?? 0;
  return name.length > maxLength ? undefined : nearestWithin(name, names, limit);
}

function nearestWithin(
  name: string,
  names: NameCollection,
  limit: number,
  except?: string,
): string | undefined {
  const scan = (): string | undefined => nearestByScan(name, iterateNames(names), limit, except);
  const size = sizeOf(names) ?? 0;
  if (size < minLimitedSize) return scan();
  const searches = memo(searchesByCollection, names, () => ({
    size,
    count: 0,
    results: new Map(),
  }));
  if (searches.size !== size) searches.results.clear();
  searches.size = size;
  const key = JSON.stringify([name, except]);
  if (!searches.results.has(key)) {
    // The search for a rival is never left out, or a doubtful correction would seem certain.
    if (except === undefined && ++searches.count > Math.max(minSearches, maxComparisons / size))
      return undefined;
    searches.results.set(key, scan());
  }
  return searches.results.get(key);
}

/** The likely corrections for an unknown name. */
interface LikelyNames {
  readonly name: string;
  /** Another name that is only one edit away too, if there is one. */
  readonly rivals: readonly string[];
  /** True for an obvious typo, which may be corrected without asking. */
  readonly isCertain: boolean;
}

/**
 * The nearest name, and how certain it is; undefined if none is near. `names` must not be an
 * iterator. One wrong letter is an obvious typo only in a keyword of the format. Among names that
 * users choose, it may be another real name (`west` and `test`), so only letter case, `-` against `_`,
 * and two swapped neighbours count.
 */
export function likelyNames(
  unknownName: string,
  names: NameCollection,
  isKeyword: (name: string) => boolean = () => false,
): LikelyNames | undefined {
  const name = nearest(unknownName, names);
  if (name === undefined) return undefined;
  const edits = editsBetween(foldCase(unknownName), foldCase(name));
  const [typed, intended] = [foldSpelling(unknownName), foldSpelling(name)];
  const isRespelt = typed === intended;
  const isSlip = isRespelt || isSwap(typed, intended);
  const rival = edits > 1 && !isSlip ? undefined : nearestWithin(unknownName, names, edits, name);
  if (rival !== undefined) return { name, rivals: [rival], isCertain: false };
  const isTypo = isSlip || (edits === 1 && isKeyword(name));
  return { name, rivals: [], isCertain: isRespelt || (isTypo && !isSameSeries(unknownName, name)) };
}

/** The name that `name` almost certainly stands for: one slip away, or two in a long name, and not of a series. */
export function findMisspelled(name: string, names: NameCollection): string | undefined {
  const near = nearest(name, names);
  if (near === undefined) return undefined;
  const [typed, intended] = [foldSpelling(name), foldSpelling(near)];
  if (typed.replaceAll('_', '') === intended.replaceAll('_', '') || isSwap(typed, intended))
    return near;
  const limit = name.length < 8 ? 1 : 2;
  const isSeries =
    name.length === near.length
      ? isSameSeries(name, near)
      : name.replace(/\D/g, '') !== near.replace(/\D/g, '');
  return editsBetween(typed, intended) <= limit && !isSeries ? near : undefined;
}

function foldSpelling(name: string): string {
  return foldCase(name).replaceAll('-', '_');
}

/**
 * Names such as `db1` and `db2`, or `zone_a` and `zone_b`, are similar on purpose: they differ in a
 * number or a short word.
 */
function isSameSeries(first: string, second: string): boolean {
  const labelsOf = (name: string): string =>
    (name.match(/\p{N}+|\p{Lu}?\p{Ll}+|\p{L}+/gu) ?? [])
      .filter((word) => word.length <= 2 || /\p{N}/u.test(word))
      .join(' ');
  return labelsOf(first) !== labelsOf(second);
}

function iterateNames(names: NameCollection): Iterable<string> {
  return names instanceof Map
    ? (names as ReadonlyMap<string, unknown>).keys()
    : (names as Iterable<string>);
}

/** Returns the size of a map, set or array. */
function sizeOf(names: NameCollection): number | undefined {
  if (names instanceof Map || names instanceof Set) return names.size;
  return Array.isArray(names) ? names.length : undefined;
}

function nearestByScan(
  name: string,
  candidates: Iterable<string>,
  limit: number,
  except: string | undefined,
): string | undefined {
  const folded = foldCase(name);
  let best: string | undefined;
  let bestDistance = limit + 1;
  for (const candidate of candidates) {
    if (candidate === name || candidate === except) continue;
    if (Math.abs(candidate.length - name.length) > limit) continue;
    const edits = editsBetween(folded, foldCase(candidate));
    if (
      edits < bestDistance ||
      (edits === bestDistance && best !== undefined && candidate < best)
    ) {
      best = candidate;
      bestDistance = edits;
    }
  }
  return best;
}

/**
 * Returns the Levenshtein distance, except that a single swap of adjacent characters counts as 1.
 */
function editsBetween(first: string, second: string): number {
  const edits = distance(first, second);
  return edits === 2 && isSwap(first, second) ? 1 : edits;
}

/** Whether the strings differ only by a swap of adjacent characters. */
export function isSwap(first: string, second: string): boolean {
  if (first.length !== second.length || first === second) return false;
  let start = 0;
  while (first[start] === second[start]) start++;
  return (
    first[start] === second[start + 1] &&
    first[start + 1] === second[start] &&
    first.slice(start + 2) === second.slice(start + 2)
  );
}

/** Formats a suggestion as a question. */
export function didYouMean(name: string): string {
  return `did you mean \`${name}\`?`;
}

const maxListed = 12;

/** Lists the names for a help message; undefined if there are none or too many. */
export function knownNames(names: NameCollection): string | undefined {
  const size = sizeOf(names) ?? 0;
  if (size === 0 || size > maxListed) return undefined;
  return `known: ${[...iterateNames(names)].map((name) => `\`${name}\``).join(', ')}`;
}

/**
 * Returns help for an unknown name on the command line. It suggests the nearest name, expands an
 * abbreviation, or lists the names if there are only a few. For a name in a file, use
 * `unknownNameHelp` in `formats/yaml/advice.ts`, which also suggests an edit.
 */
export function suggestion(name: string, names: NameCollection): string | undefined {
  const candidates = sizeOf(names) === undefined ? [...iterateNames(names)] : names;
  const near = nearest(name, candidates) ?? fullName(name, [...iterateNames(candidates)]);
  return near === undefined ? knownNames(candidates) : didYouMean(near);
}

const minAbbreviationLength = 3;

/** Expands `prefix` if it is unambiguous. Prefers a name of the form `prefix.domain`. */
function fullName(prefix: string, names: readonly string[]): string | undefined {
  const longer = names.filter((name) => name !== prefix && name.startsWith(prefix));
  const qualified = longer.filter((name) => name[prefix.length] === '.');
  if (qualified.length === 1) return qualified[0];
  return longer.length === 1 && prefix.length >= minAbbreviationLength ? longer[0] : undefined;
}
