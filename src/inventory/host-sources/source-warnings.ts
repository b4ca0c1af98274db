/** The warnings that `--list` prints, because they mean that Ansible gets other hosts than the author expects. */
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { resolveDeclared } from '../../base/source/path-from.js';
import { findIgnoreComments, withoutSilenced } from '../../formats/yaml/ignore-comments.js';
import type { Document } from '../../formats/yaml/node.js';
import type { HostSources } from '../model/host-source.js';

/** Only files that are read directly count: `refresh` has reported the records of the other sources. */
export function listSourceWarnings(
  { sources }: HostSources,
  documents: readonly Document[],
  diagnostics: readonly Diagnostic[],
): Diagnostic[] {
  const files = new Set(
    sources.map(({ hostSource: { directFile } }) => directFile && resolveDeclared(directFile)),
  );
  const warnings = diagnostics.filter(
    ({ code, span, mistake }) =>
      mistake !== undefined ||
      code === 'source/comparison' ||
      code === 'source/host-gone' ||
      code === 'source/numeric-name' ||
      (code === 'source/skipped-record' && files.has(span.source.path)),
  );
  const comments = warnings.length === 0 ? [] : documents.flatMap(findIgnoreComments);
  return withoutSilenced(warnings, (warning) => warning, comments);
}
