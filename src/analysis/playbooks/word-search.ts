/** Finds the texts, and the places in a file, that have a name as a whole word: by searching at first, and later in an index. */
import { memo, once, oncePerObject } from '../../base/data/memo.js';
import type { Source } from '../../base/source/source.js';
import type { TextTest } from './project-files.js';

/** Whether a text can hold one of the names, also written with escapes. Without names, any text can. */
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
  return wordFinder(source)(name);
}

const wordFinder = oncePerObject(({ text }: Source) => {
  const byWord = once(() => {
    const starts = new Map<string, number[]>();
    for (const { 0: word, index } of text.matchAll(/\w+/g))
      memo(starts, word, () => []).push(index);
    return starts;
  });
  let searches = 0;
  return (name: string): readonly number[] =>
    ++searches > maxSearches && /^\w+$/.test(name)
      ? (byWord().get(name) ?? [])
      : scanForWord(text, name);
});

/** Whether a file has the name as a word, perhaps right after an escape such as `\n`. It may say so too often. */
export function mayHaveName(source: Source, name: string): boolean {
  return ['', 'n', 'r', 't'].some((escape) => findWord(source, escape + name).length > 0);
}

interface WordSearch {
  /** The indexes of the texts with a word. Both ways give the same list. */
  readonly search: (name: string) => readonly number[];
  readonly listWords: () => Iterable<string>;
}

export function wordSearcher(texts: readonly string[]): WordSearch {
  const byWord = once(() => {
    const indexes = new Map<string, number[]>();
    for (const [index, text] of texts.entries())
      for (const word of text.match(/\w+/g) ?? []) {
        const own = indexes.get(word);
        if (own === undefined) indexes.set(word, [index]);
        else if (own.at(-1) !== index) own.push(index);
      }
    return indexes;
  });
  let searches = 0;
  const search: WordSearch['search'] = (name) =>
    ++searches > maxSearches && /^\w+$/.test(name)
      ? (byWord().get(name) ?? [])
      : texts.flatMap((text, index) => (hasWord(text, name) ? index : []));
  const listWords: WordSearch['listWords'] = () => {
    searches = maxSearches;
    return byWord().keys();
  };
  return { search, listWords };
}
