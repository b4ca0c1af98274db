/** Registers the handlers for LSP requests. */
import {
  InlayHintKind,
  type Connection,
  type Hover,
  type ServerCapabilities,
} from 'vscode-languageserver/node';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import type { Span } from '../../base/source/source.js';
import type { RequestContext } from './request-context.js';
import { complete } from '../complete/complete.js';
import { toCompletions } from './completion-items.js';
import { askProject } from './ask-project.js';
import { completeInProject } from '../project/completion.js';
import { findDefinitionsAt } from '../project/definition.js';
import { hoverInProject } from '../project/hover.js';
import type { Client } from './client.js';
import { toLocations } from './convert.js';
import { toMarkup } from './markup.js';
import { toDocumentSymbols } from './symbols.js';
import { hoverAt } from '../navigate/hover.js';
import { definitionsAt, linksIn } from '../navigate/navigate.js';
import { hintsIn, outlineOf } from '../navigate/outline.js';
import { rangeOf, unitOffset } from './positions.js';
import { actionCapabilities, listActionCommands, serveActions } from './serve-actions.js';
import { serveCommands } from './serve-commands.js';
import { serveFormatting } from './serve-formatting.js';
import { listLensCommands, serveLenses } from './serve-lenses.js';
import { nameCapabilities, serveNames } from './serve-names.js';
import { servePreview } from './serve-preview.js';
import { serveTokens, tokenCapabilities } from './serve-tokens.js';
import type { LocatedDocument } from '../session/session.js';

/** The capabilities of the server besides diagnostics. */
export function featureCapabilities(client: Client): ServerCapabilities {
  const commands = [...listLensCommands(client), ...listActionCommands(client)];
  return {
    completionProvider: { triggerCharacters: ['{', '.', '[', ' ', '/', '"', "'", '|', '!', '<'] },
    hoverProvider: true,
    documentFormattingProvider: true,
    documentRangeFormattingProvider: true,
    definitionProvider: true,
    ...nameCapabilities(client),
    ...tokenCapabilities,
    documentSymbolProvider: true,
    documentLinkProvider: {},
    inlayHintProvider: true,
    ...actionCapabilities(client),
    codeLensProvider: { resolveProvider: true },
    ...(commands.length > 0 && { executeCommandProvider: { commands } }),
    workspace: { workspaceFolders: { supported: true, changeNotifications: true } },
  };
}

export function serveFeatures(
  connection: Connection,
  system: System,
  context: Omit<RequestContext, 'locateAll' | 'first'>,
): void {
  const locateAll = (uri: string): readonly LocatedDocument[] => {
    const path = context.paths.pathOf(uri);
    return path === undefined ? [] : context.session().locate(path);
  };
  const requestContext: RequestContext = {
    ...context,
    locateAll,
    first: (uri) => locateAll(uri)[0],
  };
  serveFormatting(connection, requestContext);
  serveCursorRequests(connection, system, requestContext);
  serveHover(connection, requestContext);
  serveNames(connection, requestContext);
  servePreview(connection, requestContext);
  serveFiles(connection, system, requestContext);
  serveTokens(connection, requestContext);
  serveLenses(connection, requestContext);
  serveActions(connection, requestContext);
  serveCommands(connection, context.client);
}

function serveCursorRequests(
  connection: Connection,
  system: System,
  requestContext: RequestContext,
): void {
  const { locateAll, session, projects, documents, paths, client } = requestContext;
  connection.onCompletion(async ({ textDocument, position }) => {
    const path = paths.pathOf(textDocument.uri);
    const document = documents.get(textDocument.uri);
    const [located] = path === undefined ? [] : session().locateCached(path);
    if (document === undefined || path === undefined) return [];
    const [text, offset] = [document.getText(), document.offsetAt(position)];
    if (located !== undefined)
      return toCompletions(
        complete({ system, located, analyses: session().analyses() }, text, offset),
        document,
        client,
      );
    const candidates = await completeInProject(projects, path, offset);
    return toCompletions(document.getText() === text ? candidates : [], document, client);
  });
  connection.onDefinition(async (params) => {
    const locatedFiles = locateAll(params.textDocument.uri);
    const spans =
      locatedFiles.length === 0
        ? await askProject(requestContext, params, findDefinitionsAt)
        : locatedFiles.flatMap((located) =>
            definitionsAt(
              system,
              located,
              unitOffset(located.draft.source, params.position),
              session().analyses(),
            ),
          );
    return toLocations(spans ?? [], paths);
  });
}

function serveHover(connection: Connection, requestContext: RequestContext): void {
  const { locateAll, session, paths, client } = requestContext;
  connection.onHover(async (params) => {
    const { textDocument, position } = params;
    const located = locateAll(textDocument.uri);
    if (located.length === 0) {
      const hover = await askProject(requestContext, params, hoverInProject);
      return hover && toHover(hover.text, hover.span, client);
    }
    const hovers = located.flatMap((locatedFile) => {
      const hover = hoverAt(
        locatedFile,
        unitOffset(locatedFile.draft.source, position),
        session().analyses(),
      );
      return hover === undefined
        ? []
        : [{ ...hover, inventory: displayName({ cwd: paths.home() }, locatedFile.analysis.path) }];
    });
    const [first] = hovers;
    const texts = new Set(hovers.map((hover) => hover.text));
    const value =
      texts.size < 2 && hovers.length === located.length
        ? first?.text
        : hovers.map((hover) => `*${hover.inventory}*\n\n${hover.text}`).join('\n\n---\n\n');
    return first && value !== undefined ? toHover(value, first.span, client) : undefined;
  });
}

function toHover(value: string, span: Span, { capabilities }: Client): Hover {
  return {
    contents: toMarkup(value, capabilities.textDocument?.hover?.contentFormat),
    range: rangeOf(span),
  };
}

function serveFiles(
  connection: Connection,
  system: System,
  { first, paths, client }: RequestContext,
): void {
  connection.onDocumentSymbol(({ textDocument }) => {
    const located = first(textDocument.uri);
    const support = client.capabilities.textDocument?.documentSymbol;
    return located === undefined ? [] : toDocumentSymbols(outlineOf(located), paths, support);
  });
  connection.onDocumentLinks(({ textDocument }) => {
    const located = first(textDocument.uri);
    return located === undefined
      ? []
      : linksIn(system, located).map(({ span, target }) => ({
          range: rangeOf(span),
          target: paths.uriOf(target),
        }));
  });
  connection.languages.inlayHint.on(({ textDocument, range }) => {
    const located = client.settings.inlayHints ? first(textDocument.uri) : undefined;
    if (located === undefined) return [];
    const { source } = located.draft;
    return hintsIn(located, unitOffset(source, range.start), unitOffset(source, range.end)).map(
      (hint) => ({
        position: rangeOf(hint.span).start,
        label: hint.text,
        ...(hint.kind === 'type' ? { kind: InlayHintKind.Type } : {}),
      }),
    );
  });
}
