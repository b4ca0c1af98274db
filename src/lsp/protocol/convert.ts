/** Converts the program's results to LSP types. */
import {
  DiagnosticSeverity,
  DiagnosticTag,
  DocumentSymbol,
  SymbolKind,
  type Diagnostic as ProtocolDiagnostic,
  type Location,
  type SymbolInformation,
  type TextEdit,
  type WorkspaceEdit,
} from 'vscode-languageserver/node';
import { urlOfCode } from '../../base/diagnostics/catalogue.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { reportsUnusedConfig } from '../../tools/lint/finding.js';
import type { Span } from '../../base/source/source.js';
import type { Edit } from '../actions/edits.js';
import type { NameKind } from '../navigate/mentions.js';
import type { OutlineSymbol } from '../navigate/outline.js';
import { rangeOf } from './positions.js';
import type { WorkspaceName } from '../navigate/workspace-symbols.js';

/** Returns the URI that the client uses for a path. */
export interface Uris {
  uriOf(path: string): string;
}

const severities = {
  error: DiagnosticSeverity.Error,
  warning: DiagnosticSeverity.Warning,
  hint: DiagnosticSeverity.Hint,
} as const;

export function toDiagnostic(
  { code, severity, span, message, related, help }: Diagnostic,
  uris: Uris,
): ProtocolDiagnostic {
  return {
    range: rangeOf(code.startsWith('source/') ? widenToLine(span) : span),
    severity: severities[severity],
    code,
    codeDescription: { href: urlOfCode(code) },
    source: 'inventory-script',
    ...(reportsUnusedConfig(code) ? { tags: [DiagnosticTag.Unnecessary] } : {}),
    message: help === undefined ? message : `${message}\n${help}`,
    ...(related.length === 0
      ? {}
      : {
          relatedInformation: related.map((note) => ({
            location: toLocation(note.span, uris),
            message: note.message,
          })),
        }),
  };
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

const symbolKinds: Readonly<Record<OutlineSymbol['kind'], SymbolKind>> = {
  section: SymbolKind.Namespace,
  host: SymbolKind.Object,
  tag: SymbolKind.Constant,
  service: SymbolKind.Module,
  component: SymbolKind.Field,
  type: SymbolKind.Class,
  value: SymbolKind.Variable,
  upstream: SymbolKind.Package,
};

export function toSymbol({
  name,
  detail,
  kind,
  span,
  nameSpan,
  children,
}: OutlineSymbol): DocumentSymbol {
  return DocumentSymbol.create(
    name,
    detail,
    symbolKinds[kind],
    rangeOf(span),
    rangeOf(nameSpan),
    children.map(toSymbol),
  );
}

const outlineKinds: Readonly<Record<NameKind, OutlineSymbol['kind']>> = {
  host: 'host',
  tag: 'tag',
  service: 'service',
  binary: 'component',
  config: 'component',
  process: 'component',
  type: 'type',
  upstream: 'upstream',
  export: 'value',
  variable: 'value',
  field: 'value',
  'secret source': 'value',
  'host source': 'value',
  'source field': 'value',
};

export function toWorkspaceSymbol(
  { name, kind, span, owner }: WorkspaceName,
  uris: Uris,
): SymbolInformation {
  return {
    name,
    kind: symbolKinds[outlineKinds[kind]],
    location: toLocation(span, uris),
    containerName: `${kind} in ${owner}`,
  };
}
