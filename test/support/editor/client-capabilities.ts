/** What a current editor declares about the form of answers. Tests of other editors replace it. */
import {
  CompletionItemKind,
  DiagnosticTag,
  SymbolKind,
  type ClientCapabilities,
} from 'vscode-languageserver/node';

const symbolKind = { valueSet: Object.values(SymbolKind) };

export const usualCapabilities = {
  textDocument: {
    hover: { contentFormat: ['markdown', 'plaintext'] },
    completion: { completionItemKind: { valueSet: Object.values(CompletionItemKind) } },
    codeAction: {
      codeActionLiteralSupport: { codeActionKind: { valueSet: ['quickfix', 'source'] } },
      isPreferredSupport: true,
    },
    publishDiagnostics: {
      relatedInformation: true,
      tagSupport: { valueSet: [DiagnosticTag.Unnecessary] },
      versionSupport: true,
      codeDescriptionSupport: true,
    },
    documentSymbol: { hierarchicalDocumentSymbolSupport: true, symbolKind },
    rename: { prepareSupport: true },
  },
  workspace: { symbol: { symbolKind } },
} satisfies ClientCapabilities;
