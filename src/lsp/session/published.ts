/**
 * Tracks the diagnostics sent to the client for each file, so that only changes need to be sent.
 */
import { inFileOrder, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { memo } from '../../base/data/memo.js';
import { formatLocation } from '../../base/source/position.js';
import type { Source } from '../../base/source/source.js';
import type { Analysis } from './analysis.js';

/**
 * Groups the inventories' diagnostics by file, without duplicates. `nameOf` returns the path that
 * the client uses for a file.
 */
export function byFile(
  analyses: readonly Analysis[],
  nameOf: (path: string) => string,
  diagnosticsOf: (analysis: Analysis) => readonly Diagnostic[],
): ReadonlyMap<string, readonly Diagnostic[]> {
  const files = new Map<string, Map<string, Diagnostic>>();
  const bucketOf = ({ path }: Source): Map<string, Diagnostic> => {
    const key = nameOf(path);
    return memo(files, key, () => new Map<string, Diagnostic>());
  };
  for (const analysis of analyses) {
    for (const { source } of analysis.drafts) bucketOf(source);
    for (const diagnostic of diagnosticsOf(analysis))
      bucketOf(diagnostic.span.source).set(keyOf(diagnostic), diagnostic);
  }
  return new Map(
    [...files].map(([path, diagnostics]) => [path, inFileOrder([...diagnostics.values()])]),
  );
}

export function keyOf({ code, severity, span, message }: Diagnostic): string {
  return `${span.start} ${span.end} ${severity} ${code} ${message}`;
}

/** Returns the files whose diagnostics have changed, and stores the new state. */
export function changesOf(
  files: ReadonlyMap<string, readonly Diagnostic[]>,
  published: Map<string, string>,
): ReadonlyMap<string, readonly Diagnostic[]> {
  const changes = new Map<string, readonly Diagnostic[]>();
  for (const [path, diagnostics] of files) {
    const fingerprint = diagnostics
      .map(
        (diagnostic) =>
          `${formatLocation(diagnostic.span)} ${keyOf(diagnostic)} ${diagnostic.help ?? ''} ${diagnostic.related.map((note) => `${note.span.source.path} ${note.span.start} ${note.message}`).join()}`,
      )
      .join('\n');
    if (published.get(path) === fingerprint) continue;
    published.set(path, fingerprint);
    changes.set(path, diagnostics);
  }
  for (const path of [...published.keys()]) {
    if (files.has(path)) continue;
    if (published.get(path) !== '') changes.set(path, []);
    published.delete(path);
  }
  return changes;
}
