/** Converts outlines and names to LSP symbols, in the form and with the kinds that the editor supports. */
import {
  DocumentSymbol,
  SymbolKind,
  type DocumentSymbolClientCapabilities,
  type SymbolInformation,
  type WorkspaceSymbolClientCapabilities,
} from 'vscode-languageserver/node';
import type { NameKind } from '../navigate/mentions.js';
import type { OutlineSymbol } from '../navigate/outline.js';
import type { WorkspaceName } from '../navigate/workspace-symbols.js';
import { toLocation, type Uris } from './convert.js';
import { rangeOf } from './positions.js';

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

/** An editor that lists no kinds knows only those up to `Array`. */
function toSymbolKind(
  kind: OutlineSymbol['kind'],
  { symbolKind }: Pick<DocumentSymbolClientCapabilities, 'symbolKind'>,
): SymbolKind {
  const isUnknown = symbolKinds[kind] > SymbolKind.Array && symbolKind?.valueSet === undefined;
  return isUnknown ? SymbolKind.Class : symbolKinds[kind];
}

export function toDocumentSymbols(
  outline: readonly OutlineSymbol[],
  uris: Uris,
  support: DocumentSymbolClientCapabilities = {},
): DocumentSymbol[] | SymbolInformation[] {
  const toTree = (symbol: OutlineSymbol): DocumentSymbol =>
    DocumentSymbol.create(
      symbol.name,
      symbol.detail,
      toSymbolKind(symbol.kind, support),
      rangeOf(symbol.span),
      rangeOf(symbol.nameSpan),
      symbol.children.map(toTree),
    );
  const toList = (symbol: OutlineSymbol, containerName?: string): SymbolInformation[] => [
    {
      name: symbol.name,
      kind: toSymbolKind(symbol.kind, support),
      location: toLocation(symbol.span, uris),
      ...(containerName !== undefined && { containerName }),
    },
    ...symbol.children.flatMap((child) => toList(child, symbol.name)),
  ];
  return support.hierarchicalDocumentSymbolSupport === true
    ? outline.map(toTree)
    : outline.flatMap((symbol) => toList(symbol));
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
  support: WorkspaceSymbolClientCapabilities = {},
): SymbolInformation {
  return {
    name,
    kind: toSymbolKind(outlineKinds[kind], support),
    location: toLocation(span, uris),
    containerName: `${kind} in ${owner}`,
  };
}
