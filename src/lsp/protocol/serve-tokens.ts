/** Serves semantic tokens for whole files and for ranges. */
import {
  SemanticTokensBuilder,
  type Connection,
  type Range,
  type SemanticTokens,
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

export function serveTokens({ languages }: Connection, { first }: RequestContext): void {
  languages.semanticTokens.on(({ textDocument }) => encodeTokens(first(textDocument.uri)));
  languages.semanticTokens.onRange(({ textDocument, range }) =>
    encodeTokens(first(textDocument.uri), range),
  );
}

function encodeTokens(located: LocatedDocument | undefined, range?: Range): SemanticTokens {
  if (located === undefined) return { data: [] };
  const { source } = located.draft;
  const [start, end] =
    range === undefined
      ? [0, source.text.length]
      : [unitOffset(source, range.start), unitOffset(source, range.end)];
  const builder = new SemanticTokensBuilder();
  for (const { span, type, isDeclaration } of semanticTokens(located, start, end)) {
    const { line, character } = rangeOf(span).start;
    builder.push(
      line,
      character,
      span.end - span.start,
      tokenTypes.indexOf(type),
      Number(isDeclaration),
    );
  }
  return { data: builder.build().data };
}
