/** Sources with parts that no excerpt may show. */
import { groupedBy } from '../text/grouped-by.js';
import { memo } from '../text/memo.js';
import type { Source, Span } from '../text/source.js';

/**
 * Parses a data file, such as a state, from a copy of `source` that records its secret ranges, so
 * every span in the result is safe to print. If the file is invalid, `secretsOf` returns undefined
 * and the whole file stays secret.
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

/** Returns a copy of a source that is entirely secret. */
export function whollySecret(source: Source): Source {
  return { ...source, secrets: [{ start: 0, end: source.text.length }] };
}

/** Returns a function that attaches the `secrets` of a span's file to a copy of its source. */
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
