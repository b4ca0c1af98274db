/**
 * Finds the labels that match a query. Every word must occur in the label, in any order and ignoring case. If no label contains
 * all words, one typo per word is allowed. The best matches come first: exact matches, then labels that start with the query,
 * then those that have it at the start of a word.
 */
import uFuzzy from '@leeoniya/ufuzzy';

export interface Match {
  readonly index: number;
  /** The matching ranges of the label, as alternating start and end offsets. */
  readonly ranges: readonly number[];
}

export interface Labels {
  readonly texts: readonly string[];
  /** In lower case. */
  readonly lower: readonly string[];
}

/** Selects uFuzzy's `SingleError` mode by number, because the bundler cannot see its enum. */
const tolerance: object = { intraMode: 1 };
const fuzzyMatcher = new uFuzzy(tolerance);

export function labelsOf(texts: readonly string[]): Labels {
  return { texts, lower: texts.map((text) => text.toLowerCase()) };
}

/** The indexes of matching labels, in their order; all of them for an empty query. */
export function matching(labels: Labels, query: string): readonly number[] {
  const words = wordsOf(query);
  if (words.length === 0) return [...labels.texts.keys()];
  const matches = literal(labels, words);
  return matches.length > 0 ? matches : fuzzy(labels, query).map(({ index }) => index);
}

/** Maps each name, in lower case, to the indexes of the items that have it. */
type NameIndex = ReadonlyMap<string, ReadonlySet<number>>;

export function nameIndexOf(namesOfItems: readonly (readonly string[])[]): NameIndex {
  const index = new Map<string, Set<number>>();
  for (const [item, names] of namesOfItems.entries())
    for (const name of names) {
      const lower = name.toLowerCase();
      index.set(lower, (index.get(lower) ?? new Set<number>()).add(item));
    }
  return index;
}

/** Keeps the matches that have each word of the query as a whole name, for the words that are names. */
export function withWholeNames(
  matches: readonly number[],
  names: NameIndex,
  query: string,
): readonly number[] {
  const named = wordsOf(query).flatMap((word) => names.get(word) ?? []);
  return matches.filter((match) => named.every((items) => items.has(match)));
}

/** The best matches up to a limit, and the total number. */
export function bestMatches(
  labels: Labels,
  query: string,
  maxMatches: number,
): { readonly best: readonly Match[]; readonly total: number } {
  const words = wordsOf(query);
  if (words.length === 0) return { best: [], total: 0 };
  const matches = literal(labels, words);
  if (matches.length === 0) {
    const fuzzyMatches = fuzzy(labels, query);
    return { best: fuzzyMatches.slice(0, maxMatches), total: fuzzyMatches.length };
  }
  const phrase = words.join(' ');
  const ranked = matches
    .map((index) => ({ index, rank: rankOf(labels.lower[index] ?? '', phrase, words[0] ?? '') }))
    .sort((a, b) => a.rank - b.rank || a.index - b.index);
  return {
    best: ranked
      .slice(0, maxMatches)
      .map(({ index }) => ({ index, ranges: rangesOf(labels.lower[index] ?? '', words) })),
    total: matches.length,
  };
}

export function wordsOf(query: string): readonly string[] {
  return query
    .toLowerCase()
    .split(/\s+/)
    .filter((word) => word !== '');
}

export function literal({ lower }: Labels, words: readonly string[]): number[] {
  const matches: number[] = [];
  for (const [index, label] of lower.entries())
    if (words.every((word) => label.includes(word))) matches.push(index);
  return matches;
}

/** Typos are only allowed in words that are long enough. */
function fuzzy({ texts }: Labels, query: string): Match[] {
  if (!/[a-z]{3}/i.test(query)) return [];
  const [indexes, info, order] = fuzzyMatcher.search(texts as string[], query, 0, 1000);
  if (indexes === null) return [];
  if (order === null) return indexes.map((index) => ({ index, ranges: [] }));
  return order.map((match) => ({ index: info.idx[match] ?? 0, ranges: info.ranges[match] ?? [] }));
}

/** Smaller is better. */
function rankOf(label: string, phrase: string, first: string): number {
  if (label === phrase) return 0;
  if (label.startsWith(phrase)) return 1 + label.length / 1e4;
  const index = label.indexOf(first);
  const isStart = index === 0 || !/[\p{L}\d]/u.test(label.charAt(index - 1));
  return (isStart ? 2 : 3) + label.length / 1e4;
}

function rangesOf(label: string, words: readonly string[]): readonly number[] {
  const ranges = words
    .map((word) => [label.indexOf(word), label.indexOf(word) + word.length] as const)
    .sort(([a], [b]) => a - b);
  const disjoint: number[] = [];
  for (const [start, end] of ranges) if (start >= (disjoint.at(-1) ?? 0)) disjoint.push(start, end);
  return disjoint;
}
