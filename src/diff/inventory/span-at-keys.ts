/**
 * Finds the position of a setting in the files of a typed inventory, such as that of `tags.web.order`, so that its
 * change can point there.
 */
import { findEntry, type Document, type Node } from '../../formats/yaml/node.js';
import type { Span } from '../../base/source/source.js';

/**
 * Returns the span of the value at `keys` in the file `path`, or else of the innermost key that
 * exists.
 */
export function spanAtKeys(
  documents: readonly Document[],
  path: string,
  keys: readonly string[],
): Span | undefined {
  const document = documents.find(({ source }) => source.path === path);
  let node: Node | undefined = document?.root;
  let span: Span | undefined;
  for (const key of keys) {
    const entry: ReturnType<typeof findEntry> =
      node?.kind === 'map' ? findEntry(node, key) : undefined;
    if (entry === undefined) return span;
    span = entry;
    node = entry.value;
  }
  return node === undefined || node.kind === 'map' ? span : node;
}
