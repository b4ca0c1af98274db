/** Finds the texts that have a name as a whole word: by searching at first, and later in an index. */
import { once } from '../../base/data/memo.js';
import type { TextTest } from './project-files.js';

/** Whether a text can hold one of the names, also written with escapes. Without names, any text can. */
export function mentions(names: readonly string[] | undefined): TextTest | undefined {
  return (
    names && ((text) => names.some((name) => text.includes(name)) || /\\[xuU]\w+["'] *:/.test(text))
  );
}

export function hasWord(text: string, name: string): boolean {
  for (let index = text.indexOf(name); index >= 0; index = text.indexOf(name, index + name.length))
    if (name === '' || !/\w/.test(text.charAt(index - 1) + text.charAt(index + name.length)))
      return true;
  return false;
}

/** Splitting the texts into words takes about as long as this many searches. */
const maxSearches = 30;

export interface WordSearch {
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
