/** YAML tokens. Only whitespace lies between two tokens. */
import { countBefore } from '../data/arrays.js';

export type TokenKind =
  | 'plain'
  | 'quoted'
  /** A quote that is not closed, with the rest of its line. */
  | 'open-quote'
  /** A literal or folded scalar, from its header to its last character that is not whitespace. */
  | 'block'
  | 'alias'
  | 'anchor'
  | 'tag'
  | 'comment'
  /** `---`, `...` or a directive. */
  | 'marker'
  /** `[` or `{`. */
  | 'open'
  /** `]` or `}`. */
  | 'close'
  | '-'
  | '?'
  | ':'
  | ',';

export interface Token {
  readonly kind: TokenKind;
  /** UTF-16 offsets; the range is half-open and never empty. */
  readonly start: number;
  readonly end: number;
  /** Counted from 0. */
  readonly column: number;
  /** True if only blanks are before it on its line. */
  readonly startsLine: boolean;
  /** The number of brackets that are open before it. */
  readonly depth: number;
  /** True if the token starts a block map entry or block list item. */
  readonly startsEntry: boolean;
}

/** True for a tag or an anchor. */
export function isProperty({ kind }: Token): boolean {
  return kind === 'tag' || kind === 'anchor';
}

/** True for a scalar of any style, and for an alias. */
export function isLeaf({ kind }: Token): boolean {
  return (
    kind === 'plain' ||
    kind === 'quoted' ||
    kind === 'block' ||
    kind === 'alias' ||
    kind === 'open-quote'
  );
}

/** The index of the first token that ends after `offset`; `tokens.length` if there is none. */
export function tokenIndexAt(tokens: readonly Token[], offset: number): number {
  return countBefore(tokens, ({ end }) => end <= offset);
}
