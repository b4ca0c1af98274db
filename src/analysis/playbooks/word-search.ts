/**
 * Finds a name as a whole word: its offsets in one file, or the texts among many that have it. The first questions scan
 * the text. After 30 of them, an index of all words is built, which answers the rest.
 */
import { once, oncePerObject } from '../../base/data/memo.js';
import type { Source } from '../../base/source/source.js';
import type { TextTest } from './project-files.js';

/**
 * A test for whether a text can hold one of the names, also as a key with escapes such as `"\x61":`. Without names,
 * there is no test.
 */
export function mentions(names: readonly string[] | undefined): TextTest | undefined {
  return (
    names && ((text) => names.some((name) => text.includes(name)) || /\\[xuU]\w+["'] *:/.test(text))
  );
}

export function hasWord(text: string, name: string): boolean {
  return name === '' || scanForWord(text, name).length > 0;
}

/** Where a text has the name. Each call reads the whole text. */
export function scanForWord(text: string, name: string): readonly number[] {
  const starts: number[] = [];
  if (name === '') return starts;
  for (let index = text.indexOf(name); index >= 0; index = text.indexOf(name, index + 1))
    if (!/\w/.test(text.charAt(index - 1) + text.charAt(index + name.length))) starts.push(index);
  return starts;
}

/** Splitting the texts into words takes about as long as this many searches. */
const maxSearches = 30;

/** Where a file has the name, for callers that ask about many names. */
export function findWord(source: Source, name: string): readonly number[] {
  return searchOfFile(source).search(name);
}

const searchOfFile = oncePerObject(({ text }: Source) =>
  scanThenIndex(
    (name) => scanForWord(text, name),
    (add) => {
      for (const { 0: word, index } of text.matchAll(/\w+/g)) add(word, index);
    },
  ),
);

/**
 * Whether a file has the name as a word, perhaps right after an escape: `"a\nport"` has the word `nport`. The backslash
 * is not checked, so the answer may be true too often.
 */
export function mayHaveName(source: Source, name: string): boolean {
  return ['', 'n', 'r', 't'].some((escape) => findWord(source, escape + name).length > 0);
}

interface WordSearch {
  /** The places that have the name as a word, in ascending order. */
  readonly search: (name: string) => readonly number[];
  readonly listWords: () => Iterable<string>;
}

/** A search among many texts. Its places are their indexes. */
export function wordSearcher(texts: readonly string[]): WordSearch {
  return scanThenIndex(
    (name) => texts.flatMap((text, index) => (hasWord(text, name) ? index : [])),
    (add) => {
      for (const [index, text] of texts.entries())
        for (const word of text.match(/\w+/g) ?? []) add(word, index);
    },
  );
}

/** `scan` answers one question. `fill` passes every word with its place to `add`, which builds the index. */
function scanThenIndex(
  scan: WordSearch['search'],
  fill: (add: (word: string, place: number) => void) => void,
): WordSearch {
  const byWord = once(() => {
    const index = new Map<string, number[]>();
    fill((word, place) => {
      const places = index.get(word);
      if (places === undefined) index.set(word, [place]);
      else if (places.at(-1) !== place) places.push(place);
    });
    return index;
  });
  let searches = 0;
  return {
    // The index has only single words, so a name such as `a-b` is always scanned for.
    search: (name) =>
      ++searches > maxSearches && /^\w+$/.test(name) ? (byWord().get(name) ?? []) : scan(name),
    listWords() {
      // This builds the index, so all later searches may as well use it.
      searches = maxSearches;
      return byWord().keys();
    },
  };
}
