/** Sources with parts that no excerpt may show. */
import { groupedBy } from '../text/grouped-by.js';
import { memo } from '../text/memo.js';
import type { Source, Span } from '../text/source.js';

/**
 * Reads a document of data, such as a state, from a copy of `source` that carries its secrets, so that every span in the
 * result is safe to print. `secretsOf` returns undefined if the document was not understood: all of it is secret then.
 */
export function readConcealed<T>(
  source: Source,
  read: (source: Source) => T,
  secretsOf: (result: T) => readonly Span[] | undefined,
): T {
  const concealed = { ...whollySecret(source) };
  const result = read(concealed);
  concealed.secrets = secretsOf(result) ?? concealed.secrets;
  return result;
}

/** A copy of a source of which nothing may be shown. */
export function whollySecret(source: Source): Source {
  return { ...source, secrets: [{ start: 0, end: source.text.length }] };
}

/** A function that moves a span to a copy of its source that carries those of `secrets` that are in the same file. */
export function spanConcealer(secrets: readonly Span[]): <T extends Span>(span: T) => T {
  const byPath = groupedBy(secrets, ({ source }) => source.path);
  const copies = new Map<Source, Source>();
  return (span) => {
    const { source, start, end } = span;
    const copy = memo(copies, source, () => {
      const ranges = byPath.get(source.path) ?? [];
      return ranges.length === 0
        ? source
        : { ...source, secrets: [...(source.secrets ?? []), ...ranges] };
    });
    return copy === source ? span : { ...span, source: copy, start, end };
  };
}
