/**
 * An index for finding the nearest of many names without comparing each one. The sorted names act
 * as a trie: a shared prefix is compared once, and skipped as soon as it differs too much. A search
 * that still takes too long is abandoned.
 */
import { foldCase } from './fold-case.js';
import { memo } from '../data/memo.js';
import { byCodeUnit } from '../data/order.js';

/** The maximum number of prefixes that one search compares. */
const maxPrefixes = 3_000;

/** Looks up names by edit distance. */
export interface NameIndex {
  /** Reads more names until the index has `size` of them. */
  grow(size: number): void;
  /**
   * Returns the nearest name within `limit` edits, excluding `name` itself and `except`. Ties go to
   * the first by code unit. As in `suggest.ts`, a single swap of adjacent characters is one edit,
   * and case is ignored.
   */
  nearest(name: string, limit: number, except?: string): string | undefined;
}

/**
 * Creates an empty index that `grow` fills from `names`. New names go into small buckets, which are
 * merged over time.
 */
export function createNameIndex(names: Iterator<string>): NameIndex {
  const parts: NameBucket[] = [];
  let taken = 0;
  return {
    grow(size) {
      if (size <= taken) return;
      const added: string[] = [];
      for (; taken < size; taken++) {
        const result = names.next();
        if (result.done !== true) added.push(result.value);
      }
      let last = parts.at(-1);
      for (; last !== undefined && last.sorted.length <= 2 * added.length; last = parts.at(-1)) {
        for (const name of last.sorted) added.push(name);
        parts.pop();
      }
      parts.push(partOf(added));
    },
    nearest(name, limit, except) {
      const folded = foldCase(name);
      for (let edits = 0; edits <= limit; edits++) {
        let first: string | undefined;
        for (const part of parts)
          first = firstOf(first, firstAt(part, { name, except, folded, edits }));
        if (first !== undefined) return first;
      }
      return undefined;
    },
  };
}

/** A batch of names, both sorted and keyed by their lower-case form. */
interface NameBucket {
  readonly sorted: readonly string[];
  readonly byFolded: ReadonlyMap<string, readonly string[]>;
}

function partOf(names: Iterable<string>): NameBucket {
  const sorted = [...new Set(names)].sort(byCodeUnit);
  const byFolded = new Map<string, string[]>();
  for (const name of sorted) {
    const folded = foldCase(name);
    memo(byFolded, folded, () => []).push(name);
  }
  return { sorted, byFolded };
}

interface NameQuery {
  readonly name: string;
  readonly except: string | undefined;
  readonly folded: string;
  readonly edits: number;
}

/** Returns the first name within `edits` edits. With zero edits, it may differ only in case. */
function firstAt({ sorted, byFolded }: NameBucket, query: NameQuery): string | undefined {
  const { name, except, folded, edits } = query;
  if (edits === 0)
    return byFolded.get(folded)?.find((candidate) => candidate !== name && candidate !== except);
  const search: NameSearch = { ...query, sorted, prefixCount: 0 };
  const nearby = firstWithin(search, 0, sorted.length, firstRow(edits));
  return edits === 1 ? firstOf(nearby, firstSwapped(query, byFolded)) : nearby;
}

function firstOf(left: string | undefined, right: string | undefined): string | undefined {
  if (left === undefined || right === undefined) return left ?? right;
  return left < right ? left : right;
}

/** Returns the first name that differs from the query only by a swap of adjacent characters. */
function firstSwapped(
  { folded, except }: NameQuery,
  byFolded: ReadonlyMap<string, readonly string[]>,
): string | undefined {
  let first: string | undefined;
  for (let index = 1; index < folded.length; index++) {
    const pair = folded.charAt(index) + folded.charAt(index - 1);
    const swapped = folded.slice(0, index - 1) + pair + folded.slice(index + 1);
    if (swapped !== folded)
      first = firstOf(
        first,
        byFolded.get(swapped)?.find((name) => name !== except),
      );
  }
  return first;
}

interface NameSearch extends NameQuery {
  readonly sorted: readonly string[];
  prefixCount: number;
}

/**
 * A banded row of the edit distance matrix: the distances from one indexed prefix to the query's
 * prefixes.
 */
interface Row {
  /** The length of the indexed prefix. */
  readonly depth: number;
  /** One distance for each query prefix of length `depth - edits` to `depth + edits`. */
  readonly distances: readonly number[];
}

function firstRow(edits: number): Row {
  const distances = Array.from({ length: 2 * edits + 1 }, (_, index) =>
    index < edits ? Infinity : index - edits,
  );
  return { depth: 0, distances };
}

/**
 * Returns the first match between `start` and `end`. These names share a prefix of length
 * `row.depth`.
 */
function firstWithin(search: NameSearch, start: number, end: number, row: Row): string | undefined {
  const { sorted, name, edits } = search;
  const { depth, distances } = row;
  let from = start;
  const completeName = sorted[from];
  if (completeName?.length === depth) {
    const distance = distances[name.length - depth + edits] ?? Infinity;
    if (distance <= edits && completeName !== name && completeName !== search.except)
      return completeName;
    from++;
  }
  while (from < end && search.prefixCount < maxPrefixes) {
    const character = sorted[from]?.charAt(depth) ?? '';
    const to = endOfCharacter(sorted, from, end, { depth, character });
    search.prefixCount++;
    const childRow = nextRow(row, search, foldCase(character));
    const nearby = childRow === undefined ? undefined : firstWithin(search, from, to, childRow);
    if (nearby !== undefined) return nearby;
    from = to;
  }
  return undefined;
}

/** Returns the end of the run of names from `start` that have `character` at index `depth`. */
function endOfCharacter(
  sorted: readonly string[],
  start: number,
  end: number,
  { depth, character }: { readonly depth: number; readonly character: string },
): number {
  let low = start + 1;
  let high = end;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((sorted[middle]?.charAt(depth) ?? '') > character) high = middle;
    else low = middle + 1;
  }
  return low;
}

/** Extends the prefix by one character; undefined if no name with that prefix can match. */
function nextRow(
  { depth, distances }: Row,
  { folded, edits }: NameSearch,
  character: string,
): Row | undefined {
  const nextDistances: number[] = [];
  let minDistance = Infinity;
  for (let index = 0; index < distances.length; index++) {
    const length = depth + 1 - edits + index;
    const isSame = length > 0 && folded[length - 1] === character;
    const replaced = (distances[index] ?? Infinity) + (isSame ? 0 : 1);
    const inserted = (distances[index + 1] ?? Infinity) + 1;
    const omitted = (nextDistances[index - 1] ?? Infinity) + 1;
    const value =
      length < 0 || length > folded.length ? Infinity : Math.min(replaced, inserted, omitted);
    nextDistances.push(value);
    minDistance = Math.min(minDistance, value);
  }
  return minDistance > edits ? undefined : { depth: depth + 1, distances: nextDistances };
}
