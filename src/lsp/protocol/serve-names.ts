/** Serves the requests that follow a name through files: references, highlights, rename and workspace symbols. */
import {
  DocumentHighlightKind,
  LSPErrorCodes,
  MessageType,
  ReferencesRequest,
  RenameRequest,
  ResponseError,
  ShowMessageNotification,
  WorkspaceSymbolRequest,
  type Connection,
  type ServerCapabilities,
  type TextDocumentPositionParams,
  type WorkDoneProgressParams,
} from 'vscode-languageserver/node';
import { fail } from '../../base/data/result.js';
import { shorten } from '../../base/text/shorten.js';
import type { InventoryIndex } from '../session/analysis.js';
import type { RequestContext } from './request-context.js';
import { toLocation, toWorkspaceEdit, toWorkspaceSymbol } from './convert.js';
import { isKeyMention } from '../navigate/mentions.js';
import { mentionAt, mentionsOf } from '../navigate/navigate.js';
import { rename, renameableAt } from '../actions/rename.js';
import { withoutParts } from '../session/assign-inventories.js';
import { rangeOf, unitOffset } from './positions.js';
import type { LocatedDocument } from '../session/session.js';
import { propertyOf } from '../session/settings.js';
import { workspaceSymbols } from '../navigate/workspace-symbols.js';

export const nameCapabilities: ServerCapabilities = {
  referencesProvider: { workDoneProgress: true },
  renameProvider: { prepareProvider: true, workDoneProgress: true },
  documentHighlightProvider: true,
  workspaceSymbolProvider: { workDoneProgress: true },
};

export function serveNames(connection: Connection, requestContext: RequestContext): void {
  const { paths } = requestContext;
  connection.onRequest(ReferencesRequest.type, async (params) => {
    const mention = answerAt(requestContext, params, mentionAt);
    if (mention === undefined) return [];
    return await search(requestContext, params, (inventories) =>
      mentionsOf(mention, inventories)
        .filter(({ isDefinition }) => params.context.includeDeclaration || !isDefinition)
        .map(({ span }) => toLocation(span, paths)),
    );
  });
  connection.onDocumentHighlight((params) =>
    answerAt(requestContext, params, (located, offset) => {
      const mention = mentionAt(located, offset);
      return (mention === undefined ? [] : mentionsOf(mention, [located.analysis]))
        .filter(({ span }) => span.source.path === located.draft.source.path)
        .map((occurrence) => ({
          range: rangeOf(occurrence.span),
          kind: (isKeyMention(occurrence) ? occurrence.role !== 'read' : occurrence.isDefinition)
            ? DocumentHighlightKind.Write
            : DocumentHighlightKind.Read,
        }));
    }),
  );
  connection.onPrepareRename((params) => {
    const mention = answerAt(requestContext, params, renameableAt);
    return mention && { range: rangeOf(mention.span), placeholder: mention.name };
  });
  connection.onRequest(RenameRequest.type, async (params) => {
    const mention = answerAt(requestContext, params, renameableAt);
    const renaming =
      mention === undefined
        ? fail('there is nothing to rename here')
        : await search(requestContext, params, (inventories) =>
            rename(mention, params.newName, inventories, requestContext.session().withOpenTexts()),
          );
    if (!renaming.ok) return new ResponseError(LSPErrorCodes.RequestFailed, renaming.error);
    const { edits, remainingUses } = renaming.value;
    if (remainingUses.length > 0)
      await connection.sendNotification(ShowMessageNotification.type, {
        type: MessageType.Warning,
        message: `The old name may still be used in ${shorten(remainingUses.join(', '), 400)}.`,
      });
    return toWorkspaceEdit(edits, paths);
  });
  serveWorkspace(connection, requestContext);
}

function serveWorkspace(connection: Connection, requestContext: RequestContext): void {
  const { paths, locateAll, session } = requestContext;
  connection.onRequest(WorkspaceSymbolRequest.type, (params) =>
    search(requestContext, params, (inventories) =>
      workspaceSymbols(params.query, inventories).map((name) => toWorkspaceSymbol(name, paths)),
    ),
  );
  connection.onRequest('inventoryScript/inventories', (params: unknown) => {
    const uri = propertyOf(params, 'uri');
    const inventories =
      typeof uri === 'string'
        ? locateAll(uri).map(({ analysis }) => analysis)
        : withoutParts(session().searchWorkspace());
    return inventories.map(({ path }) => paths.uriOf(path)).sort();
  });
}

/**
 * Answers for a position in the file's first inventory. Other inventories that share the file are
 * found through the name.
 */
function answerAt<T>(
  { first }: RequestContext,
  { textDocument, position }: TextDocumentPositionParams,
  feature: (located: LocatedDocument, offset: number) => T,
): T | undefined {
  const located = first(textDocument.uri);
  return located && feature(located, unitOffset(located.draft.source, position));
}

/** Answers from all inventories of the workspace, and shows progress while they are read. */
function search<T>(
  { client, session }: RequestContext,
  { workDoneToken }: WorkDoneProgressParams,
  feature: (inventories: readonly InventoryIndex[]) => T,
): Promise<T> {
  return client.withProgress(
    'Searching inventories',
    () => feature(session().searchWorkspace()),
    workDoneToken,
  );
}
