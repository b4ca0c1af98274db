/** Semantic tokens for what YAML highlighting misses: names, and code inside strings. */
import type { JinjaToken } from '../../formats/jinja/scan-jinja.js';
import { textAt, type Span } from '../../base/source/source.js';
import { embeddedCode, tokensWithSpans } from '../language/embedded-code.js';
import { searchKeys } from './key-mentions.js';
import type { Mention, NameKind } from './mentions.js';
import type { LocatedDocument } from '../session/session.js';

/** Only standard LSP token types, so that every theme has colours for them. */
export const tokenTypes = [
  'namespace',
  'class',
  'struct',
  'type',
  'enumMember',
  'variable',
  'property',
  'parameter',
  'function',
  'keyword',
  'number',
  'operator',
] as const;
type TokenType = (typeof tokenTypes)[number];

interface SemanticToken {
  readonly span: Span;
  readonly type: TokenType;
  readonly isDeclaration: boolean;
}

const typesByKind: Readonly<Record<NameKind | Exclude<JinjaToken['kind'], 'string'>, TokenType>> = {
  upstream: 'namespace',
  'secret source': 'namespace',
  'host source': 'namespace',
  'source field': 'variable',
  service: 'class',
  host: 'struct',
  type: 'type',
  tag: 'enumMember',
  export: 'variable',
  variable: 'variable',
  binary: 'property',
  config: 'property',
  process: 'property',
  field: 'property',
  property: 'property',
  local: 'parameter',
  function: 'function',
  filter: 'function',
  test: 'function',
  keyword: 'keyword',
  number: 'number',
  operator: 'operator',
};

/** The tokens that touch the text between two offsets, in order. They do not overlap, and each is on one line. */
export function semanticTokens(
  { analysis, draft }: LocatedDocument,
  start: number,
  end: number,
): readonly SemanticToken[] {
  const isInRange = (span: Span): boolean =>
    span.source.path === draft.source.path && span.end >= start && span.start <= end;
  const tokens: SemanticToken[] = [];
  const add = (span: Span, text: string, type: TokenType, isDeclaration = false): void => {
    const isWord = span.end - span.start === text.length && /^.+$/.test(textAt(span));
    if (isWord && isInRange(span)) tokens.push({ span, type, isDeclaration });
  };
  const addMention = ({ span, name, kind, isDefinition }: Mention): void => {
    add(span, name, typesByKind[kind], isDefinition);
  };
  for (const mention of analysis.mentions()) addMention(mention);
  const { jinja, references } = embeddedCode(draft);
  for (const { span, text, kind } of jinja
    .filter(({ node }) => isInRange(node))
    .flatMap(tokensWithSpans))
    if (kind !== 'string') add(span, text, typesByKind[kind]);
  const referenceSpans = new Set<Span>(references.filter(isInRange));
  if (referenceSpans.size > 0)
    searchKeys(analysis, draft, {
      mayContain: (_text, span) => referenceSpans.has(span),
      onMention: addMention,
    });
  const ordered: SemanticToken[] = [];
  for (const token of tokens.sort((a, b) => a.span.start - b.span.start))
    if (token.span.start >= (ordered.at(-1)?.span.end ?? 0)) ordered.push(token);
  return ordered;
}
