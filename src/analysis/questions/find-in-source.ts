/** Looks for a name in a file of the inventory, which is asked about each of its own variables. */
import type { Source } from '../../base/source/source.js';

const maxSearchedFirst = 64 * 1024;

/**
 * What `find` gives, or nothing if the text fails `test`. The test spares a short file its parsing. A long one is
 * tested last, because `find` has an index, whereas a search for each name would take quadratic time.
 */
export function findInSource<T>(
  { text }: Source,
  test: (text: string) => boolean,
  find: () => readonly T[],
): readonly T[] {
  if (text.length <= maxSearchedFirst) return test(text) ? find() : [];
  const results = find();
  return results.length === 0 || test(text) ? results : [];
}
