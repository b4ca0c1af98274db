/** Marks the parts of a source that must not appear in excerpts. */
import { groupedBy } from '../data/grouped-by.js';
import { memo } from '../data/memo.js';
import type { Source, Span } from '../source/source.js';

/**
 * Parses a data file, such as a state. Spans in the result point to a copy of `source` that records
 * the secret ranges, so they are safe to print. If the file is invalid, `secretsOf` returns
 * undefined and the whole file stays secret.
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

/** Returns a function that points a span at a copy of its source in which `secrets` are marked. */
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
