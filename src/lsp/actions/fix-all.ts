/** The edits that `validate --fix` would make in one file. */
import { applySuggestions } from '../../inventory/fix/apply-suggestions.js';
import type { Edit } from './edits.js';
import type { LocatedDocument, Session } from '../session/session.js';

/**
 * Returns one edit per changed line. `locatedFiles` has one item for each inventory that contains
 * the file.
 */
export function fixAll(
  session: Session,
  locatedFiles: readonly LocatedDocument[],
): readonly Edit[] {
  const source = locatedFiles[0]?.draft.source;
  const isFixable = locatedFiles.some(({ analysis, draft }) =>
    analysis.resolution.diagnostics.some(
      ({ span, suggestions }) =>
        span.source.path === draft.source.path && suggestions?.[0]?.isCertain === true,
    ),
  );
  if (source === undefined || !isFixable) return [];
  const inventories = locatedFiles.map(({ analysis }) => analysis.path);
  const system = session.withOpenTexts();
  const neighbours = session.analyses().map(({ path }) => path);
  const [file] = applySuggestions(
    system,
    inventories,
    neighbours,
    system.realPath(source.path),
  ).files;
  if (file === undefined) return [];
  // Suggestions neither add nor remove lines.
  const newLines = [...file.after.matchAll(/^.*$/gm)];
  return [...source.text.matchAll(/^.*$/gm)].flatMap(({ 0: line, index: start }, number) => {
    const text = newLines[number]?.[0] ?? line;
    return text === line ? [] : [{ span: { source, start, end: start + line.length }, text }];
  });
}
