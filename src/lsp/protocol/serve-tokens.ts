/** Serves semantic tokens for whole files and for ranges. */
import {
  SemanticTokensBuilder,
  type Connection,
  type Range,
  type SemanticTokens,
  type SemanticTokensClientCapabilities,
  type ServerCapabilities,
} from 'vscode-languageserver/node';
import type { RequestContext } from './request-context.js';
import { rangeOf, unitOffset } from './positions.js';
import { semanticTokens, tokenTypes } from '../navigate/semantic-tokens.js';
import type { LocatedDocument } from '../session/session.js';

export const tokenCapabilities: ServerCapabilities = {
  semanticTokensProvider: {
    legend: { tokenTypes: [...tokenTypes], tokenModifiers: ['declaration'] },
    full: true,
    range: true,
  },
};

export function serveTokens({ languages }: Connection, { first, client }: RequestContext): void {
  const answer = (uri: string, range?: Range): SemanticTokens =>
    encodeTokens(first(uri), range, client.capabilities.textDocument?.semanticTokens);
  languages.semanticTokens.on(({ textDocument }) => answer(textDocument.uri));
  languages.semanticTokens.onRange(({ textDocument, range }) => answer(textDocument.uri, range));
}

/** An editor that lists its types and modifiers gets no others. */
function encodeTokens(
  located: LocatedDocument | undefined,
  range: Range | undefined,
  support: Partial<SemanticTokensClientCapabilities> = {},
): SemanticTokens {
  if (located === undefined) return { data: [] };
  const { source } = located.draft;
  const [start, end] =
    range === undefined
      ? [0, source.text.length]
      : [unitOffset(source, range.start), unitOffset(source, range.end)];
  const marksDeclarations = support.tokenModifiers?.includes('declaration') ?? true;
  const builder = new SemanticTokensBuilder();
  for (const { span, type, isDeclaration } of semanticTokens(located, start, end)) {
    if (support.tokenTypes?.includes(type) === false) continue;
    const { line, character } = rangeOf(span).start;
    builder.push(
      line,
      character,
      span.end - span.start,
      tokenTypes.indexOf(type),
      Number(isDeclaration && marksDeclarations),
    );
  }
  return { data: builder.build().data };
}
