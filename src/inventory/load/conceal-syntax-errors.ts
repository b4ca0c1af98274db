/**
 * Keeps sensitive exports and files out of syntax errors. The parser does not know what is secret. A rejected file has no
 * definitions, so the exports are taken from a sketch (an approximate tree).
 * Loads late: only files with syntax errors and sensitive values need it.
 */
import { withoutSecrets } from '../../base/diagnostics/conceal.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { buildExports } from '../model/build-shared.js';
import { secretSpansOf } from '../model/secret-spans.js';
import { findSensitiveFiles, isSecretField } from '../model/sensitive-templates.js';
import { findEntry, type MapNode, type Node } from '../../formats/yaml/node.js';
import { endOfLine, skipBlanks } from '../../base/yaml-tokens/characters.js';
import { sketchOf } from '../../formats/yaml/read/sketch.js';
import { textAt, type Source, type Span } from '../../base/source/source.js';

/**
 * Redacts the errors in `source`, keeping their order. An error inside a secret keeps only its code
 * and position.
 */
export function concealSyntaxErrors(
  source: Source,
  errors: readonly Diagnostic[],
): readonly Diagnostic[] {
  const root = sketchOf(source);
  const templates = findSensitiveFiles(root).flatMap(valueSpans).filter(isSecretField);
  const spans = [...sketchedSecrets(root), ...templates.map(({ span }) => span)];
  const concealed = errors.map((error) =>
    spans.some(({ start, end }) => start <= error.span.start && error.span.start < end)
      ? diagnostic(error.code, error.span, 'a sensitive value is not valid YAML', {
          help: 'if it is text, put it in single quotes',
        })
      : error,
  );
  return withoutSecrets(concealed, { spans, texts: new Set() });
}

/**
 * Finds the sensitive values. Skips `!vault` values, which the parser and excerpts already hide.
 */
function sketchedSecrets(root: MapNode): readonly Span[] {
  const types = findEntry(root, 'types')?.value;
  const section = findEntry(root, 'exports')?.value;
  if (section?.kind !== 'map') return [];
  const secrets = secretSpansOf([
    { exports: buildExports(root), types: types?.kind === 'map' ? types.entries : [] },
  ]);
  const starts = new Set(secrets.map(({ start }) => start));
  return section.entries
    .flatMap(({ value }) => (value.kind === 'map' ? valueSpans(value) : []))
    .filter(({ value }) => starts.has(value.start) && value.kind !== 'vault')
    .map(({ span }) => span);
}

/**
 * Extends each value's span up to the next field, because a sketch skips tags and anything it
 * cannot parse.
 */
function valueSpans({ source, entries }: MapNode): { key: string; value: Node; span: Span }[] {
  return entries.map(({ key, end: keyEnd, value }, index) => {
    const start = skipBlanks(source.text, keyEnd + 1);
    const end = entries[index + 1]?.start ?? endOfLine(source.text, value.end);
    const { length } = textAt({ source, start, end }).trimEnd();
    return { key, value, span: { source, start, end: start + length } };
  });
}
