/**
 * A compact node for a one-line flow list of plain words, such as a host's tags. An inventory can
 * have 100,000 such words and their spans are rarely needed, so the list stores only strings and
 * builds its item nodes on demand.
 */
import type { Source } from '../../../base/source/source.js';
import type { ListNode, Node, StringNode } from '../node.js';

/** Creates the list `[word, …]`. Only commas and spaces may separate the words in the source. */
export function wordList(
  source: Source,
  start: number,
  end: number,
  words: readonly string[],
): ListNode {
  return new WordList(source, start, end, words);
}

class WordList implements ListNode {
  readonly kind = 'list';
  readonly marker = undefined;
  private nodes: readonly Node[] | undefined;

  constructor(
    readonly source: Source,
    readonly start: number,
    readonly end: number,
    readonly words: readonly string[],
  ) {}

  get items(): readonly Node[] {
    return (this.nodes ??= this.words.map(nodeFinder(this)));
  }
}

/** Finds the words of a list in its text, one after the other. */
function nodeFinder({ source, start: open }: ListNode): (word: string) => StringNode {
  let offset = open + 1;
  return (value) => {
    const start = source.text.indexOf(value, offset);
    offset = start + value.length;
    return { source, start, end: offset, kind: 'string', value };
  };
}
