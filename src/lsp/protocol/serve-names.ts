/** Serves the requests that follow a name through files: references, highlights, rename and workspace symbols. */
import {
  DocumentHighlightKind,
  LSPErrorCodes,
  ReferencesRequest,
  RenameRequest,
  ResponseError,
  WorkspaceSymbolRequest,
  type Connection,
  type ServerCapabilities,
  type TextDocumentPositionParams,
  type WorkDoneProgressParams,
} from 'vscode-languageserver/node';
import { groupedBy } from '../../base/data/grouped-by.js';
import { formatLocation } from '../../base/source/position.js';
import { findReferencesAt, listDefinitions } from '../project/definition.js';
import { listInProjects } from '../project/typed-names.js';
import { askProject } from './ask-project.js';
import type { InventoryIndex } from '../session/analysis.js';
import type { RequestContext } from './request-context.js';
import { toLocations, toWorkspaceEdit } from './convert.js';
import type { Client } from './client.js';
import { toWorkspaceSymbol } from './symbols.js';
import { isKeyMention } from '../navigate/mentions.js';
import { mentionAt, mentionsOf } from '../navigate/navigate.js';
import { rename, renameableAt } from '../actions/rename.js';
import { withoutParts } from '../session/assign-inventories.js';
import { rangeOf, unitOffset } from './positions.js';
import type { LocatedDocument } from '../session/session.js';
import { propertyOf } from '../session/settings.js';
import { workspaceSymbols } from '../navigate/workspace-symbols.js';

export function nameCapabilities({ capabilities }: Client): ServerCapabilities {
  const canPrepare = capabilities.textDocument?.rename?.prepareSupport === true;
  return {
    referencesProvider: { workDoneProgress: true },
    renameProvider: canPrepare ? { prepareProvider: true, workDoneProgress: true } : true,
    documentHighlightProvider: true,
    workspaceSymbolProvider: { workDoneProgress: true },
  };
}

export function serveNames(connection: Connection, requestContext: RequestContext): void {
  const { paths, projects, client, session } = requestContext;
  connection.onRequest(ReferencesRequest.type, async (params) => {
    const { includeDeclaration } = params.context;
    if (requestContext.first(params.textDocument.uri) === undefined) {
      const spans = await askProject(requestContext, params, (views, cursor) =>
        findReferencesAt(views, cursor, includeDeclaration),
      );
      return toLocations(spans ?? [], paths);
    }
    const mention = answerAt(requestContext, params, mentionAt);
    if (mention === undefined) return [];
    return await search(requestContext, params, async (inventories) => {
      const own = mentionsOf(mention, inventories).filter(
        ({ isDefinition }) => includeDeclaration || !isDefinition,
      );
      const others = await listInProjects(projects, mention, inventories, includeDeclaration);
      return toLocations([...own.map(({ span }) => span), ...others], paths);
    });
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
    if (mention === undefined)
      return new ResponseError(LSPErrorCodes.RequestFailed, 'there is nothing to rename here');
    const [renaming, inProjects] = await search(
      requestContext,
      params,
      async (inventories) =>
        [
          rename(mention, params.newName, inventories, session().withOpenTexts()),
          await listInProjects(projects, mention, inventories, true),
        ] as const,
    );
    if (!renaming.ok) return new ResponseError(LSPErrorCodes.RequestFailed, renaming.error);
    const { edits, remainingUses } = renaming.value;
    const firstInFiles = [...groupedBy(inProjects, ({ source }) => source.path).values()];
    const places = [...firstInFiles.map(([span]) => formatLocation(span)), ...remainingUses];
    if (places.length > 0) client.warn(`The old name may still be used in ${listPlaces(places)}.`);
    return toWorkspaceEdit(edits, paths);
  });
  serveWorkspace(connection, requestContext);
}

const maxPlaces = 12;

function listPlaces(places: readonly string[]): string {
  const rest = places.length > maxPlaces ? ` and ${places.length - maxPlaces} more places` : '';
  return places.slice(0, maxPlaces).join(', ') + rest;
}

function serveWorkspace(connection: Connection, requestContext: RequestContext): void {
  const { paths, locateAll, session, projects, client } = requestContext;
  connection.onRequest(WorkspaceSymbolRequest.type, (params) =>
    search(requestContext, params, async (inventories) =>
      workspaceSymbols(params.query, inventories, listDefinitions(await projects.open())).map(
        (name) => toWorkspaceSymbol(name, paths, client.capabilities.workspace?.symbol),
      ),
    ),
  );
  connection.onRequest('inventoryScript/environments', async () =>
    (await projects.snapshot()).all.map(({ name }) => name),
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
  feature: (inventories: readonly InventoryIndex[]) => T | Promise<T>,
): Promise<T> {
  return client.withProgress(
    'Searching inventories',
    () => feature(session().searchWorkspace()),
    workDoneToken,
  );
}
