/**
 * Formats diagnostics as workflow commands of GitHub Actions, one per line, which GitHub shows next to the changed lines:
 *   ::error title=CODE,file=FILE,line=L,endLine=L,col=C,endColumn=C::MESSAGE
 * A hint becomes a notice. Columns are only given for a range within one line, because GitHub ignores them otherwise.
 */
import { formatLocation, positionAt } from '../source/position.js';
import { isNowhere, type Source, type Span } from '../source/source.js';
import { escapeControls } from '../text/terminal.js';
import type { Diagnostic } from './diagnostic.js';
import { titleOf } from './suggestion.js';
import { withoutPlainSecrets } from './conceal-plain.js';

/**
 * Formats all diagnostics in the given order; '' if there are none. `nameOf` returns the name of a file (default: as in
 * messages).
 */
export function renderGithub(
  diagnostics: readonly Diagnostic[],
  nameOf: (source: Source) => string = ({ name }) => name,
): string {
  return withoutPlainSecrets(diagnostics)
    .map((diagnostic) => `${describe(diagnostic, nameOf)}\n`)
    .join('');
}

/** GitHub shows this many annotations of each severity for a step, and drops the locations of the rest. */
const maxAnnotations = 10;

/** Divides diagnostics into those that GitHub can show as annotations and those for the log. */
export function splitForGithub(
  diagnostics: readonly Diagnostic[],
): Readonly<Record<'annotated' | 'logged', readonly Diagnostic[]>> {
  const counts = { error: 0, warning: 0, hint: 0 };
  const annotated: Diagnostic[] = [];
  const logged: Diagnostic[] = [];
  for (const diagnostic of diagnostics)
    (++counts[diagnostic.severity] <= maxAnnotations ? annotated : logged).push(diagnostic);
  return { annotated, logged };
}

/** Escapes text for a step's log, so that no file name or message can act as a workflow command. */
export function githubLog(text: string): string {
  return text.replace(/^(?=[^\S\n]*::)/gm, './').replaceAll('##[', '## [');
}

function describe(
  { code, severity, message, help, span, related, suggestions = [] }: Diagnostic,
  nameOf: (source: Source) => string,
): string {
  const range = Object.entries(rangeOf(span)).map(([name, value]) => `${name}=${value}`);
  const listed = [
    `title=${escapeProperty(code)}`,
    ...(isNowhere(span) ? [] : [`file=${escapeProperty(nameOf(span.source))}`, ...range]),
  ];
  const lines = [
    message,
    ...related.map((note) => `${formatLocation(note.span)}: ${note.message}`),
    ...(help === undefined ? [] : [`help: ${help}`]),
    ...suggestions.map(
      (suggestion) => `${suggestion.isCertain ? 'fix' : 'possible fix'}: ${titleOf(suggestion)}`,
    ),
  ];
  return `::${severity === 'hint' ? 'notice' : severity} ${listed.join(',')}::${lines.map((line) => escapeData(escapeControls(line))).join('%0A')}`;
}

function rangeOf({ source, start, end }: Span): Readonly<Record<string, number>> {
  const from = positionAt(source, start);
  const to = positionAt(source, Math.max(start, end));
  const lines = { line: from.line, endLine: to.line };
  return from.line === to.line ? { ...lines, col: from.column, endColumn: to.column } : lines;
}

function escapeData(text: string): string {
  return text.replaceAll('%', '%25').replaceAll('\r', '%0D').replaceAll('\n', '%0A');
}

function escapeProperty(text: string): string {
  return escapeData(escapeControls(text)).replaceAll(':', '%3A').replaceAll(',', '%2C');
}
