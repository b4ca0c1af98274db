/**
 * Diagnostics as JSON for programs. The shape is stable; fields may be added:
 *   {"diagnostics": [{"code", "severity": "error" | "warning" | "hint", "message", "help"?, "file", "line", "column",
 *     "endLine", "endColumn", "related": [{"message", "file", "line", "column", "endLine", "endColumn"}],
 *     "suggestions"?: [{"replacement", "certain", "file", "line", "column", "endLine", "endColumn"}]}],
 *    "errors": N, "warnings": N} (with "hints": N for commands that report hints)
 * Lines and columns count from 1, columns in characters; the end is exclusive. `file` is the same as in
 * messages: relative to the working directory if it is inside it, otherwise absolute. Command-line errors have no
 * `file` and no position.
 */
import { positionAt } from '../source/position.js';
import { isNowhere, type Span } from '../source/source.js';
import { escapeJson } from '../text/terminal.js';
import type { Severity } from './codes.js';
import type { Diagnostic } from './diagnostic.js';
import type { Suggestion } from './suggestion.js';
import { withoutPlainSecrets } from './conceal-plain.js';

/**
 * Formats all diagnostics in the given order, indented by 2 spaces, with a final line break. `fields` adds top-level
 * fields.
 */
export function renderJson(diagnostics: readonly Diagnostic[], fields: object = {}): string {
  const count = (severity: Severity): number =>
    diagnostics.filter((diagnostic) => diagnostic.severity === severity).length;
  const document = {
    diagnostics: withoutPlainSecrets(diagnostics).map(describe),
    errors: count('error'),
    warnings: count('warning'),
    ...fields,
  };
  return `${jsonForTerminals(document)}\n`;
}

function describe({
  code,
  severity,
  message,
  help,
  span,
  related,
  suggestions = [],
}: Diagnostic): object {
  return {
    code,
    severity,
    message,
    ...(help === undefined ? {} : { help }),
    ...(isNowhere(span) ? {} : describeSpan(span)),
    related: related.map((note) => ({ message: note.message, ...describeSpan(note.span) })),
    ...(suggestions.length > 0 && { suggestions: suggestions.map(describeSuggestion) }),
  };
}

function describeSuggestion({ span, replacement, isCertain }: Suggestion): object {
  return { replacement, certain: isCertain, ...describeSpan(span) };
}

function describeSpan({ source, start, end }: Span): object {
  const from = positionAt(source, start);
  const to = positionAt(source, Math.max(start, end));
  return {
    file: source.name,
    line: from.line,
    column: from.column,
    endLine: to.line,
    endColumn: to.column,
  };
}

/** A document as JSON, indented by 2 spaces, with terminal control characters escaped. */
export function jsonForTerminals(document: object): string {
  return escapeJson(JSON.stringify(document, undefined, 2));
}
