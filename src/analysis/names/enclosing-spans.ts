/** Finds the tasks, values or texts whose span contains a place, such as that of a read. */
import type { Span, Source } from '../../base/source/source.js';
import type { Project } from '../playbooks/model.js';
import { memo } from '../../base/data/memo.js';

/**
 * The number of characters in one piece of a file. The index goes by pieces, so that a search does not go through all
 * items of the file.
 */
const pieceLength = 2000;

/** Returns a function that lists the items whose span contains a place. */
export function indexBySpan<Item extends { readonly span: Span }>(
  { files }: Project,
  items: readonly Item[],
): (place: Span) => readonly Item[] {
  const pieces = new Map<string, Item[]>();
  const pieceOf = (offset: number): number => Math.floor(offset / pieceLength);
  const keyOf = ({ path }: Source, piece: number): string => `${piece} ${files.realPath(path)}`;
  for (const item of items) {
    const { source, start, end } = item.span;
    for (let piece = pieceOf(start); piece <= pieceOf(end); piece++)
      memo(pieces, keyOf(source, piece), () => []).push(item);
  }
  return ({ source, start }) =>
    (pieces.get(keyOf(source, pieceOf(start))) ?? []).filter(
      ({ span }) => span.start <= start && start < span.end,
    );
}
