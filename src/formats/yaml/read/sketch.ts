/**
 * Builds a tree from the scanner's tokens, for a file that does not parse. Never fails and does not
 * validate: tokens that fit nowhere are skipped. Keys and spans are those of the parser, but values
 * are approximate: aliases are null, merge keys are ordinary keys, and lines are not folded.
 * An entry whose key has no text is left out.
 */
import type { Source } from '../../../base/source/source.js';
import { withMarker } from '../markers.js';
import type { Entry, MapNode, Node } from '../node.js';
import { parseFloatingPoint, parseInteger } from './numbers.js';
import { boolValue, plainType } from './plain-scalars.js';
import { endOfLine } from '../../../base/yaml-tokens/characters.js';
import { unquoted } from '../../../base/yaml-tokens/scalars.js';
import { isLeaf, isProperty, type Token, type TokenKind } from '../../../base/yaml-tokens/token.js';
import { streamTokens } from '../../../base/yaml-tokens/tokens.js';

interface SketchReader {
  readonly source: Source;
  /** Without comments and document markers. */
  readonly tokens: readonly Token[];
  index: number;
  depth: number;
}

const maxDepth = 110;

/** Sketches a source's top-level map, which is empty if there is none. */
export function sketchOf(source: Source): MapNode {
  const end = source.text.length;
  const entries = sketchValues(source).flatMap((node) => (node.kind === 'map' ? node.entries : []));
  return { source, start: 0, end, kind: 'map', entries };
}

/** The outermost values. Valid YAML has at most one. */
export function sketchValues(source: Source): Node[] {
  const tokens: Token[] = [];
  for (const token of streamTokens(source.text, {}))
    if (token.kind !== 'comment' && token.kind !== 'marker' && token.depth <= maxDepth)
      tokens.push(token);
  const reader: SketchReader = { source, tokens, index: 0, depth: 0 };
  const nodes: Node[] = [];
  while (reader.index < tokens.length) nodes.push(readBlockValue(reader, -1, false));
  return nodes;
}

function peek({ tokens, index }: SketchReader): Token | undefined {
  return tokens[index];
}

/** Consumes the next token if it has the given kind and bracket depth. */
function accept(reader: SketchReader, kind: TokenKind, depth: number): boolean {
  const token = peek(reader);
  if (token?.kind !== kind || token.depth !== depth) return false;
  reader.index++;
  return true;
}

function consumedEnd({ tokens, index }: SketchReader): number {
  return tokens[index - 1]?.end ?? 0;
}

function emptyValue(reader: SketchReader): Node {
  const end = consumedEnd(reader);
  return { source: reader.source, start: end, end, kind: 'null' };
}

/**
 * Reads the value of a key or dash at column `indent`. If a scalar is followed by an indented
 * block, the block is taken as the value and the scalar as unfinished input.
 */
function readBlockValue(reader: SketchReader, indent: number, isInMap: boolean): Node {
  let value: Node | undefined;
  let tag: Token | undefined;
  for (let token = peek(reader); token !== undefined; token = peek(reader)) {
    const minColumn = isInMap && token.kind === '-' ? indent : indent + 1;
    if (token.startsLine && token.depth === 0 && token.column < minColumn) break;
    if (token.startsEntry && reader.depth < maxDepth) {
      reader.depth++;
      value = token.kind === '-' ? readBlockList(reader, token) : readBlockMap(reader, token);
      reader.depth--;
      break;
    }
    if (token.kind === 'tag') tag ??= token;
    if (value === undefined && (isLeaf(token) || token.kind === 'open'))
      value = readInline(reader, token.depth);
    else reader.index++;
  }
  return withTag(value ?? emptyValue(reader), tag);
}

/** Skips to the next entry at `column`; undefined at the end of the collection. */
function nextEntry(reader: SketchReader, column: number): Token | undefined {
  for (let token = peek(reader); token !== undefined; token = peek(reader)) {
    if (token.startsEntry && token.column <= column)
      return token.column === column ? token : undefined;
    reader.index++;
  }
  return undefined;
}

function readBlockList(reader: SketchReader, { start, column }: Token): Node {
  const items: Node[] = [];
  while (nextEntry(reader, column)?.kind === '-') {
    reader.index++;
    items.push(readBlockValue(reader, column, false));
  }
  return { source: reader.source, start, end: items.at(-1)?.end ?? start, kind: 'list', items };
}

function readBlockMap(reader: SketchReader, { start, column }: Token): Node {
  const entries: Entry[] = [];
  let end = start;
  while (nextEntry(reader, column) !== undefined) {
    const { index } = reader;
    const isExplicit = accept(reader, '?', 0);
    const key = isExplicit ? readBlockValue(reader, column, true) : readInline(reader, 0);
    const hasValue = (!isExplicit || peek(reader)?.column === column) && accept(reader, ':', 0);
    const value = hasValue ? readBlockValue(reader, column, true) : emptyValue(reader);
    addEntry(entries, key, value);
    end = Math.max(end, value.end);
    if (reader.index === index) reader.index++;
  }
  return { source: reader.source, start, end, kind: 'map', entries };
}

function addEntry(entries: Entry[], { source, start, end, kind }: Node, value: Node): void {
  if (kind !== 'map' && kind !== 'list' && start < end)
    entries.push({ source, start, end, key: unquoted(source.text.slice(start, end)), value });
}

/** A scalar or flow collection inside `depth` brackets, with its tag. */
function readInline(reader: SketchReader, depth: number): Node {
  let tag: Token | undefined;
  for (let token = peek(reader); token?.depth === depth; token = peek(reader)) {
    if (!isProperty(token) && !isLeaf(token) && token.kind !== 'open') break;
    reader.index++;
    if (token.kind === 'tag') tag = token;
    if (isLeaf(token)) return withTag(scalarOf(reader.source, token), tag);
    if (token.kind === 'open' && reader.depth + depth < maxDepth)
      return withTag(readFlow(reader, token), tag);
  }
  return withTag(emptyValue(reader), tag);
}

function readFlow(reader: SketchReader, bracket: Token): Node {
  const { source } = reader;
  const depth = bracket.depth + 1;
  const isMap = source.text[bracket.start] === '{';
  const entries: Entry[] = [];
  const items: Node[] = [];
  while ((peek(reader)?.depth ?? 0) >= depth && !accept(reader, 'close', depth)) {
    const { index } = reader;
    const start = peek(reader)?.start ?? 0;
    const isExplicit = accept(reader, '?', depth);
    const key = readInline(reader, depth);
    const hasValue = accept(reader, ':', depth);
    const value = hasValue ? readInline(reader, depth) : emptyValue(reader);
    if (reader.index === index) reader.index++;
    else if (isMap) addEntry(entries, key, value);
    else if (hasValue || isExplicit) {
      const pair: Entry[] = [];
      addEntry(pair, key, value);
      items.push({ source, start, end: value.end, kind: 'map', entries: pair });
    } else items.push(key);
  }
  const { start } = bracket;
  const end = consumedEnd(reader);
  return isMap
    ? { source, start, end, kind: 'map', entries }
    : { source, start, end, kind: 'list', items };
}

function scalarOf(source: Source, { kind, start, end }: Token): Node {
  if (kind === 'alias') return { source, start, end, kind: 'null' };
  const rawText = source.text.slice(kind === 'block' ? endOfLine(source.text, start) : start, end);
  const resolved = kind === 'plain' ? resolvePlain(source, start, rawText) : undefined;
  return resolved ?? { source, start, end, kind: 'string', value: unquoted(rawText) };
}

/** Applies a tag to a value. Above all, `!vault` must still mark it as secret. */
function withTag(node: Node, tag: Token | undefined): Node {
  if (tag === undefined) return node;
  const { source } = node;
  const { start, end } = node.start === node.end ? tag : node;
  const name = source.text.slice(tag.start, tag.end);
  if (name.includes('!vault'))
    return { source, start, end, kind: 'vault', value: node.kind === 'string' ? node.value : '' };
  if (name === '!unset') return { source, start, end, kind: 'unset' };
  if (name === '!unsafe' && node.kind === 'string') return { ...node, kind: 'unsafe' };
  return withMarker(node, name.slice(1)) ?? node;
}

/** Builds a plain scalar's node; undefined if it is a date, a merge key or an invalid number. */
function resolvePlain(source: Source, start: number, text: string): Node | undefined {
  const end = start + text.length;
  switch (plainType(text)) {
    case 'string':
      return { source, start, end, kind: 'string', value: text };
    case 'null':
      return { source, start, end, kind: 'null' };
    case 'bool':
      return { source, start, end, kind: 'bool', value: boolValue(text) === true };
    case 'int': {
      const value = parseInteger(text);
      return typeof value === 'string' ? undefined : { source, start, end, kind: 'int', value };
    }
    case 'float': {
      const value = parseFloatingPoint(text);
      return typeof value === 'string' ? undefined : { source, start, end, kind: 'float', value };
    }
    case 'timestamp':
    case 'merge':
    case 'value':
      return undefined;
  }
}
