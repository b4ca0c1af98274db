/**
 * Parses a large file in parts: top-level sections, and batches of items in long lists such as
 * `hosts`. The quick reader handles each part separately. After an error or rare construct, only
 * the surrounding parts need the full parser, and only the part itself needs a sketch.
 * Loads late: only editors and large files with errors or rare constructs need it.
 */
import type { Outcome } from '../../../base/diagnostics/diagnostic.js';
import type { Source } from '../../../base/source/source.js';
import type { Steps } from '../../../base/data/steps.js';
import { readText } from './full-parse.js';
import type { Document, Entry, MapNode, Node } from '../node.js';
import { blankComment, rangeReader } from './quick-read.js';
import {
  isBoundary,
  isEnclosed,
  itemStarts,
  scanSections,
  type Section,
} from '../../../base/yaml-tokens/sections.js';
import { sketchOf, sketchRange } from './sketch.js';

/**
 * A range of whole lines in a section. The first part includes the section's key and parses as a
 * map; the other parts parse as lists.
 */
interface SectionPart {
  readonly section: Section;
  readonly start: number;
  readonly end: number;
  readonly itemCount: number;
  /** Undefined if the quick reader gave up. */
  readonly node: Node | undefined;
}

const defaultItemsPerPart = 32;

const partsOfBrokenTexts = new WeakMap<Source, readonly SectionPart[]>();

/**
 * Parses a source, one part per step. The source must not contain control characters. Returns
 * undefined if it cannot be split and has to be parsed as a whole.
 */
export function* parseParts(
  source: Source,
  itemsPerPart = defaultItemsPerPart,
): Steps<Outcome<Document> | undefined> {
  const parts = yield* readParts(source, itemsPerPart);
  if (parts === undefined) return undefined;
  const excerpt = excerptParts(parts);
  const pieces = parts.map((part) =>
    excerpt.has(part)
      ? source.text.slice(part.start, part.end)
      : blankComment(part.end - part.start),
  );
  pieces.length = parts.findLastIndex((part) => excerpt.has(part)) + 1;
  const { value, diagnostics } = readText(
    source,
    source.text.slice(0, parts[0]?.start) + pieces.join(''),
  );
  if (value.root === undefined) {
    partsOfBrokenTexts.set(source, parts);
    return { value, diagnostics };
  }
  const nodes = divideExcerpt(
    value.root,
    parts.filter((part) => excerpt.has(part)),
  );
  if (nodes === undefined) return undefined;
  const root = joinParts(source, parts, (part) => [nodes.get(part) ?? part.node]);
  return { value: { ...value, root }, diagnostics };
}

/**
 * Sketches a source that does not parse. Parts that `parseParts` could read keep their exact nodes.
 */
export function sketchParts(source: Source): MapNode {
  const parts = partsOfBrokenTexts.get(source);
  if (parts === undefined) return sketchOf(source);
  const root = joinParts(source, parts, ({ node, start, end }) =>
    node === undefined ? sketchRange(source, start, end) : [node],
  );
  return { ...root, start: 0, end: source.text.length };
}

function* readParts(source: Source, itemsPerPart: number): Steps<SectionPart[] | undefined> {
  const { text } = source;
  const sections = scanSections(text);
  const keys = new Set(sections.map(({ key }) => key));
  if (sections[0] === undefined || keys.size < sections.length || keys.has('<<')) return undefined;
  if (isEnclosed(text, sections[0])) return undefined;
  const readRange = rangeReader(source);
  const parts: SectionPart[] = [];
  for (const section of sections) {
    const items = itemStarts(text, section);
    for (let index = 0, { start } = section; start < section.end; index += itemsPerPart) {
      const end = items[index + itemsPerPart] ?? section.end;
      const itemCount = Math.min(itemsPerPart, items.length - index);
      parts.push({ section, start, end, itemCount, node: readRange(start, end) });
      start = end;
      yield;
    }
  }
  return (yield* hasSoundBoundaries(text, parts)) ? parts : undefined;
}

/** Checks that no successfully read part lies inside brackets opened by an earlier part. */
function* hasSoundBoundaries(text: string, parts: readonly SectionPart[]): Steps<boolean> {
  const unreadLength = parts.reduce(
    (sum, { node, start, end }) => sum + (node ? 0 : end - start),
    0,
  );
  // If most of the text needs the full parser anyway, splitting it saves no time.
  if (unreadLength > text.length * 0.75) return false;
  let runStart: number | undefined;
  for (const { node, start } of parts) {
    if (node === undefined) runStart ??= start;
    else if (runStart !== undefined) {
      if (!isBoundary(text, runStart, start)) return false;
      runStart = undefined;
      yield;
    }
  }
  return true;
}

/**
 * Selects the parts for the full parser: unread parts, their neighbours (which messages may refer
 * to) and the parts that hold their section keys. The first part is always included, as context for
 * the lines before it.
 */
function excerptParts(parts: readonly SectionPart[]): ReadonlySet<SectionPart> {
  const excerpt = parts.filter(
    (_, index) =>
      index === 0 || parts.slice(index - 1, index + 2).some(({ node }) => node === undefined),
  );
  const sectionStarts = new Set(excerpt.map(({ section }) => section.start));
  return new Set([...excerpt, ...parts.filter(({ start }) => sectionStarts.has(start))]);
}

/**
 * Splits the parsed excerpt into one node per part; undefined if the parser and scanner disagree on
 * keys or items.
 */
function divideExcerpt(
  root: Node,
  parts: readonly SectionPart[],
): Map<SectionPart, Node> | undefined {
  if (root.kind !== 'map') return undefined;
  const nodes = new Map<SectionPart, Node>();
  let entryCount = 0;
  let itemIndex = 0;
  for (const [index, part] of parts.entries()) {
    const { section, start, end, itemCount } = part;
    if (start === section.start) [entryCount, itemIndex] = [entryCount + 1, 0];
    const entry = root.entries[entryCount - 1];
    if (entry?.start !== section.start) return undefined;
    let { value } = entry;
    if (start > section.start || end < section.end) {
      if (value.kind !== 'list') return undefined;
      itemIndex += itemCount;
      if (parts[index + 1]?.section !== section && itemIndex !== value.items.length)
        return undefined;
      value = { ...value, items: value.items.slice(itemIndex - itemCount, itemIndex) };
    }
    nodes.set(part, start === section.start ? { ...root, entries: [{ ...entry, value }] } : value);
  }
  return entryCount === root.entries.length ? nodes : undefined;
}

function joinParts(
  source: Source,
  parts: readonly SectionPart[],
  nodesOf: (part: SectionPart) => readonly (Node | undefined)[],
): MapNode {
  const entries: Entry[] = [];
  let items: Node[] | undefined;
  let end = 0;
  for (const part of parts) {
    for (const node of nodesOf(part)) {
      const last = entries.at(-1);
      if (node?.kind === 'map' && part.start === part.section.start) {
        for (const entry of node.entries) entries.push(entry);
        items = undefined;
      } else if (node?.kind === 'list' && last?.value.kind === 'list') {
        items ??= [...last.value.items];
        for (const item of node.items) items.push(item);
        entries[entries.length - 1] = { ...last, value: { ...last.value, end: node.end, items } };
      }
      end = node?.end ?? end;
    }
  }
  return { source, start: entries[0]?.start ?? 0, end, kind: 'map', entries, marker: undefined };
}
