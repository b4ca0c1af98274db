/**
 * Source files and spans. A `Span` stores offsets into its source; lines and columns are computed
 * only when a message is rendered (`position.ts`).
 */

/**
 * A source file. `path` is absolute, `name` is used in messages, and `text` has no byte-order mark.
 */
export interface Source {
  readonly path: string;
  readonly name: string;
  readonly text: string;
  /** Set if the file is a symlink or is reached through one. */
  readonly link?: SourceLink | undefined;
  /**
   * Ranges that must never be printed, in addition to those that `base/diagnostics/redact.ts` detects
   * itself.
   */
  readonly secrets?: readonly { readonly start: number; readonly end: number }[] | undefined;
}

/** The resolved paths of a symlinked file. */
interface SourceLink {
  /** The file's real path. */
  readonly target: string;
  /** Path as written → absolute path, for files that exist only relative to the link's target. */
  readonly paths: Map<string, string>;
}

/** A half-open range of UTF-16 offsets in `source.text`. Syntax nodes are spans themselves. */
export interface Span {
  readonly source: Source;
  readonly start: number;
  readonly end: number;
}

/** A value with its source location. */
export interface Spanned<T> {
  readonly value: T;
  readonly span: Span;
}

/** Copies only the span of a node or entry, so that storing it does not keep the tree alive. */
export function spanOf({ source, start, end }: Span): Span {
  return { source, start, end };
}

/** The source text of a span. */
export function textAt({ source, start, end }: Span): string {
  return source.text.slice(start, end);
}

/** The empty range at the start of a source: for messages about a file as a whole. */
export function startOf(source: Source): Span {
  return { source, start: 0, end: 0 };
}

/**
 * The span for things that are not in a file, such as command-line arguments. Their messages have
 * no position.
 */
export const nowhere: Span = startOf({ path: '', name: '', text: '' });

/** Whether a span is `nowhere`. Compares by value, because redaction copies sources. */
export function isNowhere({ source }: Span): boolean {
  return source.path === '' && source.name === '' && source.text === '';
}
