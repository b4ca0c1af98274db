/** Converts the program's results to LSP types. */
import {
  DiagnosticSeverity,
  DiagnosticTag,
  type Diagnostic as ProtocolDiagnostic,
  type Location,
  type PublishDiagnosticsClientCapabilities,
  type TextEdit,
  type WorkspaceEdit,
} from 'vscode-languageserver/node';
import { findPublishedUrl } from '../../base/diagnostics/catalogue.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { recordOf } from '../../lint/records/all-records.js';
import { formatLocation } from '../../base/source/position.js';
import type { Span } from '../../base/source/source.js';
import type { Edit } from '../actions/edits.js';
import { rangeOf } from './positions.js';

/** Returns the URI that the client uses for a path. */
export interface Uris {
  uriOf(path: string): string;
}

const severities = {
  error: DiagnosticSeverity.Error,
  warning: DiagnosticSeverity.Warning,
  hint: DiagnosticSeverity.Hint,
} as const;

/** For an editor that cannot show related places, they are lines of the message. */
export function toDiagnostic(
  { code, severity, span, message, related, help }: Diagnostic,
  uris: Uris,
  support: PublishDiagnosticsClientCapabilities = {},
): ProtocolDiagnostic {
  const showsRelated = support.relatedInformation === true;
  const notes = showsRelated
    ? []
    : related.map((note) => `${formatLocation(note.span)}: ${note.message}`);
  const converted: ProtocolDiagnostic = {
    range: rangeOf(code.startsWith('source/') ? widenToLine(span) : span),
    severity: severities[severity],
    code,
    source: 'inventory-script',
    message: [message, ...notes, ...(help === undefined ? [] : [help])].join('\n'),
  };
  const href = support.codeDescriptionSupport === true ? findPublishedUrl(code) : undefined;
  if (href !== undefined) converted.codeDescription = { href };
  if (support.tagSupport !== undefined && recordOf(code).about === 'unused')
    converted.tags = [DiagnosticTag.Unnecessary];
  if (showsRelated && related.length > 0)
    converted.relatedInformation = related.map((note) => ({
      location: toLocation(note.span, uris),
      message: note.message,
    }));
  return converted;
}

/** The span of a record is empty, so that messages do not quote it. An editor shows the line anyway. */
function widenToLine(span: Span): Span {
  const { source, start, end } = span;
  const rest = /[^\r\n]*/y;
  rest.lastIndex = start;
  return start < end
    ? span
    : { source, start, end: start + (rest.exec(source.text)?.[0].length ?? 0) };
}

export function toLocation(span: Span, uris: Uris): Location {
  return { uri: uris.uriOf(span.source.path), range: rangeOf(span) };
}

/** Each place once, in the order in which they first occur. */
export function toLocations(spans: readonly Span[], uris: Uris): Location[] {
  const distinct = new Map(spans.map((span) => [`${span.start} ${span.source.path}`, span]));
  return [...distinct.values()].map((span) => toLocation(span, uris));
}

export function toWorkspaceEdit(edits: readonly Edit[], paths: Uris): WorkspaceEdit {
  const changes: Record<string, TextEdit[]> = {};
  for (const { span, text } of edits)
    (changes[paths.uriOf(span.source.path)] ??= []).push({ range: rangeOf(span), newText: text });
  return { changes };
}
