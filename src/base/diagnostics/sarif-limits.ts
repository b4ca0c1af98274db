/**
 * Limits of GitHub code scanning, which rejects a whole SARIF file that exceeds them. Excess results are omitted, the least
 * severe first, and a note says so.
 */
import { severityRanks, type Diagnostic } from './diagnostic.js';

/** The maximum number of results in a run. GitHub shows the 5,000 most severe. */
const maxResults = 25_000;

/** The maximum number of locations per result. GitHub's hard limit is ten times higher. */
export const maxLocations = 100;

/**
 * The maximum total length of all results, in characters. This is well below GitHub's 10 MB limit
 * for the compressed file.
 */
const maxText = 6_000_000;

/** The diagnostics that fit, in the given order, and the note about omitted ones. */
interface LimitedResults {
  readonly results: readonly Diagnostic[];
  readonly note: string | undefined;
}

export function limitForSarif(diagnostics: readonly Diagnostic[]): LimitedResults {
  const length = diagnostics.reduce((sum, diagnostic) => sum + lengthOf(diagnostic), 0);
  if (diagnostics.length <= maxResults && length <= maxText)
    return { results: diagnostics, note: undefined };
  const bySeverity = [...diagnostics.keys()].sort((a, b) => rankAt(a) - rankAt(b) || a - b);
  const chosen = new Set<number>();
  let remainingLength = maxText;
  for (const index of bySeverity) {
    const diagnostic = diagnostics[index];
    remainingLength -= diagnostic === undefined ? 0 : lengthOf(diagnostic);
    if (chosen.size === maxResults || remainingLength < 0) break;
    chosen.add(index);
  }
  const omittedCount = diagnostics.length - chosen.size;
  return {
    results: diagnostics.filter((_, index) => chosen.has(index)),
    note: `${omittedCount} of ${diagnostics.length} results are omitted, the least severe first: GitHub rejects SARIF files with more than ${maxResults} results or 10 MB`,
  };

  function rankAt(index: number): number {
    return severityRanks[diagnostics[index]?.severity ?? 'hint'];
  }
}

function lengthOf({ message, help = '', span, related, suggestions = [] }: Diagnostic): number {
  // Each replacement counts twice, because the fix's description repeats it.
  const fixLength = suggestions.reduce((sum, { replacement }) => sum + 2 * replacement.length, 0);
  return related
    .slice(0, maxLocations)
    .reduce(
      (sum, note) => sum + note.message.length + note.span.source.name.length,
      message.length + help.length + fixLength + span.source.name.length,
    );
}
