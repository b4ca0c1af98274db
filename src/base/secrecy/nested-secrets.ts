/**
 * Finds the secrets in a text that only the structure of YAML or JSON reveals: those below a key such as
 * `db_password`, beside a label, or behind an alias. The structure may be embedded in any other text.
 */
import type { OffsetRange } from '../source/ranges.js';
import { endOfLine, skipWhitespace } from '../yaml-tokens/characters.js';
import { outlineTokens, type Outline } from '../yaml-tokens/outline.js';
import type { Token } from '../yaml-tokens/token.js';
import { scanTokens, streamTokens } from '../yaml-tokens/tokens.js';
import { hasFallback } from './fallback-secrets.js';
import type { SecretRange } from './redact-text.js';
import { classifyName, isPrompt, nameHint } from './secret-names.js';
import { holderBelow, isSecretAt, nameParts, type SecretPlace } from './secret-places.js';

/** The value of a secret in a text, without its quotes. */
export interface WrittenSecret extends SecretRange {
  /** The name that makes it one; empty if it has none. */
  readonly key: string;
}

/** Such as `${network.token}`, which names an export. */
const reference = /^\$\{[\w-]+\.[^{}]*\}$/;
const notSecret = /^(?:true|false|yes|no|on|off|null|none|~|[[{]|\$(?:\{|ANSIBLE_VAULT).*)$/is;

/** Whether a written scalar is a string or number, and neither a reference nor encrypted. */
export function isLiteralText(value: string, isQuoted: boolean): boolean {
  return !(isQuoted ? reference : notSecret).test(value) || hasFallback(value);
}

/** How many block scalars inside each other are searched. */
const maxBlocks = 4;

export function findNestedSecrets(text: string, blocksAround = 0): readonly WrittenSecret[] {
  if (!nameHint.test(text)) return [];
  const masked = maskJinja(text);
  const tokens = scanTokens(masked);
  const blocks = blocksAround < maxBlocks ? tokens.filter(({ kind }) => kind === 'block') : [];
  const secrets = [
    ...findInOutline(text, outlineTokens(text, tokens), ''),
    ...findInEmbedded(text, masked, tokens),
    ...blocks.flatMap(({ start, end }) => {
      const from = endOfLine(text, start);
      return shift(findNestedSecrets(text.slice(from, end), blocksAround + 1), from);
    }),
  ];
  return [...new Map(secrets.map((secret) => [`${secret.start} ${secret.end}`, secret])).values()];
}

/** Replaces Jinja's tags, which YAML would take for maps, with text of the same length. */
function maskJinja(text: string): string {
  return text.replaceAll(/\{([{%#])(?:(?!\{\1).){0,1000}?[}%#]\}/g, (tag, sign) =>
    (sign === '{' ? 'x' : ' ').repeat(tag.length),
  );
}

function shift(secrets: readonly WrittenSecret[], offset: number): readonly WrittenSecret[] {
  return secrets.map(({ key, start, end }) => ({ key, start: start + offset, end: end + offset }));
}

/** Searches the brackets that YAML takes for text, as in the line `web1 tokens=["a", "b"]` of INI. */
function* findInEmbedded(
  text: string,
  masked: string,
  tokens: readonly Token[],
): Generator<WrittenSecret> {
  const seen = new Set(
    tokens.flatMap(({ kind, start, depth }, index) => {
      const isAfterKey =
        tokens[index - 2]?.startsEntry === true &&
        /^[\w-]+: *$/.test(masked.slice(tokens[index - 2]?.start, start));
      return kind === 'open' && (depth > 0 || isAfterKey) ? start : [];
    }),
  );
  const opening = /(?:(?<![\w-])([\w-]+)["']?[ \t]*(?::[ \t]*|=[ \t]*["']?))?[[{]/g;
  for (let match = opening.exec(masked); match !== null; match = opening.exec(masked)) {
    const start = opening.lastIndex - 1;
    if (seen.has(start)) continue;
    const flow = scanBrackets(masked.slice(start));
    const written = text.slice(start, start + (flow.at(-1)?.end ?? 1));
    yield* shift(findInOutline(written, outlineTokens(written, flow), match[1] ?? ''), start);
    opening.lastIndex = start + written.length;
  }
}

/** The tokens up to the bracket that closes the first one, or else up to a line without indentation. */
function scanBrackets(text: string): readonly Token[] {
  const tokens: Token[] = [];
  for (const token of streamTokens(text, {})) {
    if (token.column === 0 && tokens.length > 0 && token.kind !== 'quoted') break;
    tokens.push(token);
    if (token.kind === 'close' && token.depth === 1) break;
  }
  return tokens;
}

function findInOutline(text: string, root: Outline, rootName: string): readonly WrittenSecret[] {
  const secrets: WrittenSecret[] = [];
  const anchors = new Map<string, Outline>();
  const aliased = new Map<Outline, SecretPlace>();
  const visit = (value: Outline, place: SecretPlace): void => {
    const { properties, scalars, parts } = value;
    if (properties.some((property) => property.startsWith('!vault'))) return;
    for (const property of properties) anchors.set(property.replace(/^&/, '*'), value);
    const kind = properties.includes('!unsafe') ? 'unsafe' : 'string';
    const key = place.holder ?? place.name;
    for (const token of place.holder !== undefined || nameHint.test(key) ? scalars : []) {
      const { value: written, ...range } = readScalar(text, token);
      const target = token.kind === 'alias' ? anchors.get(written) : undefined;
      if (!isLiteralText(written, token.kind === 'quoted')) continue;
      if (!isSecretAt(place, { kind, value: written }) && !(target && holderBelow(place))) continue;
      if (target !== undefined) aliased.set(target, place);
      else if (needsStructure(place, value)) secrets.push({ key, ...range });
    }
    if (parts.length === 0) return;
    const holder = isGroup(value) ? place.holder : holderBelow(place);
    const names = nameParts(
      parts.map(({ key: partKey, scalars: [first] }) => ({
        key: partKey,
        scalar: first && readScalar(text, first).value,
      })),
    );
    for (const [index, part] of parts.entries()) visit(part, { name: names[index] ?? '', holder });
  };
  visit(root, { name: rootName });
  for (const [value, place] of aliased) visit(value, place);
  return secrets;
}

/** A scalar after its own name needs no structure, and other formats end it elsewhere than YAML. */
function needsStructure({ name, holder }: SecretPlace, { key }: Outline): boolean {
  return holder !== undefined || name !== key || isPrompt(name);
}

/** Whether a key such as `vault_servers` names a group or tag of an inventory, and not a variable. */
function isGroup({ key = '', parts }: Outline): boolean {
  const isSection = (part: Outline): boolean =>
    part.key === 'vars' ||
    (/^(?:hosts|children)$/.test(part.key ?? '') &&
      [part, ...part.parts].every(({ key: name, scalars }) => name && scalars.length === 0));
  return parts.some(isSection) && classifyName(key) === 'vaulted';
}

/** A scalar without its quotes, or without the header of its block. */
function readScalar(text: string, token: Token): OffsetRange & { readonly value: string } {
  const { kind } = token;
  const end = token.end - Number(kind === 'quoted');
  const start =
    kind === 'block'
      ? Math.min(end, skipWhitespace(text, endOfLine(text, token.start)))
      : token.start + Number(kind === 'quoted' || kind === 'open-quote');
  return { start, end, value: text.slice(start, end) };
}
