/**
 * Formats files and ranges as the `format` command does. The client's tab size is ignored, so that
 * the editor and the command agree.
 */
import type { Connection, TextEdit } from 'vscode-languageserver/node';
import { formatDocument } from '../../formats/yaml/format/format-document.js';
import type { RequestContext } from './request-context.js';
import { rangeOf, unitOffset, type UnitRange } from './positions.js';

/** Files that belong to no inventory or have syntax errors get no edits. */
export function serveFormatting(connection: Connection, { first }: RequestContext): void {
  const format = (uri: string, range?: UnitRange): TextEdit[] => {
    const source = first(uri)?.draft.source;
    if (source === undefined) return [];
    const offsets = range && {
      start: unitOffset(source, range.start),
      end: unitOffset(source, range.end),
    };
    return formatDocument(source, offsets).value.map((edit) => ({
      range: rangeOf(edit),
      newText: edit.text,
    }));
  };
  connection.onDocumentFormatting(({ textDocument }) => format(textDocument.uri));
  connection.onDocumentRangeFormatting(({ textDocument, range }) =>
    format(textDocument.uri, range),
  );
}
