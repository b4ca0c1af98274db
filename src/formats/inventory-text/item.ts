/** The surface syntax of a source file: keys, list items and INI lines, with their comments. */
import type { Span } from '../../base/source/source.js';

export interface Comment {
  /** From `#` to the end of the line. The `;` of an INI file is replaced by `#`. */
  readonly text: string;
  readonly offset: number;
  readonly column: number;
  /**
   * The number of spaces before an end-of-line comment; undefined for a comment on its own line.
   */
  readonly gap: number | undefined;
  readonly hasBlankAbove: boolean;
}

/** A map entry, list item or INI line. Its span covers the key, the dash or the name. */
export interface Item extends Span {
  /** Undefined for an item of a list and for a whole file. */
  readonly key: string | undefined;
  readonly column: number;
  readonly hasBlankAbove: boolean;
  readonly parent: Item | undefined;
  /** How the value is written. The text of a `json` or `encrypted` value is never copied. */
  form: 'scalar' | 'block-scalar' | 'flow' | 'block' | 'ini' | 'json' | 'encrypted';
  /** The value starts directly after the colon, dash or equals sign, and includes its tag and anchor. */
  valueStart: number;
  valueEnd: number;
  anchor?: string;
  alias?: string;
  hasTag?: boolean;
  readonly children: Item[];
  above: Comment[];
  beside: Comment[];
  below: Comment[];
}

/** A file as a tree, before its comments are attached. */
export interface ScannedFile {
  readonly root: Item;
  /** The items that a comment can be attached to, in source order. */
  readonly targets: readonly Item[];
  readonly comments: readonly Comment[];
}

/** Creates an item. By default, it has no value, children or comments. */
export function createItem({ source, start, end }: Span, fields: Partial<Item>): Item {
  return {
    source,
    start,
    end,
    key: undefined,
    column: -1,
    hasBlankAbove: false,
    parent: undefined,
    form: 'scalar',
    valueStart: end,
    valueEnd: end,
    children: [],
    above: [],
    beside: [],
    below: [],
    ...fields,
  };
}

/** The item and all its descendants, in source order. */
export function subtreeOf(item: Item): readonly Item[] {
  return [item, ...item.children.flatMap(subtreeOf)];
}

/** All comments of an item and its descendants, in source order. */
export function commentsIn(item: Item): readonly Comment[] {
  return [...item.above, ...item.beside, ...item.children.flatMap(commentsIn), ...item.below];
}

/** Whether the white space before `offset` contains a blank line. */
export function followsBlankLine(text: string, offset: number): boolean {
  let breaks = 0;
  for (let index = offset - 1; breaks < 2 && /\s/.test(text.charAt(index)); index--)
    if (text[index] === '\n') breaks++;
  return breaks === 2;
}

/** The comment that starts at `offset`, in the line that starts at `lineStart`. */
export function commentAt(text: string, offset: number, lineStart: number): Comment {
  const rest = /[^\r\n]*/y;
  rest.lastIndex = offset + 1;
  const column = offset - lineStart;
  const textWidth = text.slice(lineStart, offset).trimEnd().length;
  return {
    text: `#${rest.exec(text)?.[0].trimEnd() ?? ''}`,
    offset,
    column,
    gap: textWidth === 0 ? undefined : Math.max(column - textWidth, 1),
    hasBlankAbove: followsBlankLine(text, offset),
  };
}

/** Whether a comment looks like a disabled host, group or INI variable, such as `#web3` or `# port=80`. */
export function isCommentedOut({ text }: Comment): boolean {
  const [first = '', second] = text.replace(/^#+\s*/, '').split(/\s+/, 2);
  if (!/^\w/.test(first)) return false;
  if (/^\w+=/.test(first) || /^\w+=/.test(second ?? '')) return true;
  return (second ?? '#').startsWith('#') && (/^#\w/.test(text) || /[\d_:]|\.\w/.test(first));
}
