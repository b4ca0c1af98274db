/** Applies the client's edits to the open documents. */
import { TextDocument, type Position } from 'vscode-languageserver-textdocument';
import type { TextDocumentsConfiguration } from 'vscode-languageserver/node';

/** Clamps ranges first: a range below the last line would damage the library's index of lines. */
export const textDocuments: TextDocumentsConfiguration<TextDocument> = {
  create: (uri, languageId, version, text) => TextDocument.create(uri, languageId, version, text),
  update(document, changes, version) {
    const clamp = (position: Position): Position =>
      document.positionAt(document.offsetAt(position));
    for (const change of changes) {
      const range = 'range' in change && {
        range: { start: clamp(change.range.start), end: clamp(change.range.end) },
      };
      TextDocument.update(document, [{ ...change, ...range }], version);
    }
    return document;
  },
};
