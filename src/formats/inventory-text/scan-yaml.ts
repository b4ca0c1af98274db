/**
 * Builds a YAML file's items and comments from parser events. Unlike a syntax tree, items keep
 * aliases, merge keys, duplicate keys and non-string keys. Any `#` between two tokens starts a
 * comment.
 */
import {
  COLLECTION_STYLE,
  EVENT_ID,
  SCALAR_STYLE,
  getScalarValue,
  type Event,
  type MappingEvent,
  type ScalarEvent,
  type SequenceEvent,
} from '../yaml/read/events.js';
import { eventsOf } from '../yaml/read/read-text.js';
import { startOf, type Source } from '../../base/source/source.js';
import {
  commentAt,
  createItem,
  followsBlankLine,
  type Comment,
  type Item,
  type ScannedFile,
} from './item.js';

interface OutlineScanner {
  readonly source: Source;
  readonly events: readonly Event[];
  readonly targets: Item[];
  readonly comments: Comment[];
  /** The index of the next event. */
  index: number;
  /** The end of the last token, and the start of its line. */
  offset: number;
  lineStart: number;
}

/** Undefined if the text is not valid YAML. */
export function scanYaml(source: Source): ScannedFile | undefined {
  const events = eventsOf(source.text);
  if (events === undefined) return undefined;
  const scanner: OutlineScanner = {
    source,
    events,
    targets: [],
    comments: [],
    index: 1,
    offset: 0,
    lineStart: 0,
  };
  const root = createItem(startOf(source), {});
  scanValue(scanner, root);
  skipTo(scanner, source.text.length);
  return { root, targets: scanner.targets, comments: scanner.comments };
}

function scanValue(scanner: OutlineScanner, item: Item): void {
  const event = scanner.events[scanner.index++];
  if (event === undefined || !('anchorStart' in event)) return;
  const name = scanner.source.text.slice(event.anchorStart, event.anchorEnd);
  item.valueStart = scanner.offset;
  skipTo(scanner, event.anchorEnd);
  if (event.type === EVENT_ID.ALIAS) item.alias = name;
  else {
    if (name !== '') item.anchor = name;
    item.hasTag = event.tagEnd >= 0;
    skipTo(scanner, event.tagEnd);
    if (event.type === EVENT_ID.SCALAR) scanScalar(scanner, item, event);
    else scanCollection(scanner, item, event);
  }
  item.valueEnd = scanner.offset;
}

function scanScalar(scanner: OutlineScanner, item: Item, event: ScalarEvent): void {
  const { style, valueStart, valueEnd } = event;
  if (valueStart < 0) return;
  const isQuoted = style === SCALAR_STYLE.SINGLE_QUOTED || style === SCALAR_STYLE.DOUBLE_QUOTED;
  if (!isQuoted && style !== SCALAR_STYLE.PLAIN) item.form = 'block-scalar';
  skipTo(scanner, valueStart);
  const token = scanner.source.text.slice(valueStart, isQuoted ? valueEnd + 1 : valueEnd).trimEnd();
  if (token.includes('\n')) scanner.lineStart = valueStart + token.lastIndexOf('\n') + 1;
  scanner.offset = valueStart + token.length;
}

function scanCollection(
  scanner: OutlineScanner,
  item: Item,
  event: MappingEvent | SequenceEvent,
): void {
  item.form = event.style === COLLECTION_STYLE.FLOW ? 'flow' : 'block';
  skipTo(scanner, event.start);
  // The map in `[a: 1]` has no brackets of its own.
  const hasBrackets = item.form === 'flow' && accept(scanner, '[{');
  while ((scanner.events[scanner.index]?.type ?? EVENT_ID.POP) !== EVENT_ID.POP) {
    const child = startChild(scanner, item, event.type === EVENT_ID.MAPPING);
    item.children.push(child);
    scanValue(scanner, child);
    if (hasBrackets) accept(scanner, ',');
  }
  scanner.index++;
  if (hasBrackets) accept(scanner, ']}');
}

/** Reads a key with its colon, or a dash. */
function startChild(scanner: OutlineScanner, parent: Item, hasKey: boolean): Item {
  const { source, targets } = scanner;
  skipTo(scanner, nextToken(scanner));
  const { offset: start, lineStart } = scanner;
  const event = scanner.events[scanner.index];
  const key =
    hasKey && event?.type === EVENT_ID.SCALAR ? getScalarValue(source.text, event) : undefined;
  if (hasKey) scanValue(scanner, createItem(parent, {}));
  else if (parent.form === 'block') accept(scanner, '-');
  const child = createItem(
    { source, start, end: scanner.offset },
    { key, parent, column: start - lineStart, hasBlankAbove: followsBlankLine(source.text, start) },
  );
  if (hasKey) accept(scanner, ':');
  if (parent.form === 'block' || (targets.at(-1)?.start ?? -1) < lineStart) targets.push(child);
  return child;
}

/** Consumes the next token if it is one of these characters. */
function accept(scanner: OutlineScanner, characters: string): boolean {
  const offset = nextToken(scanner);
  const isMatch = characters.includes(scanner.source.text[offset] ?? '\0');
  if (isMatch) skipTo(scanner, offset + 1);
  return isMatch;
}

const blanksOrComment = /[ \t\r\n]+|#[^\r\n]*/y;

function nextToken({ source, offset }: OutlineScanner): number {
  let end = offset;
  blanksOrComment.lastIndex = offset;
  while (blanksOrComment.test(source.text)) end = blanksOrComment.lastIndex;
  return end;
}

/** Skips a stretch of text that contains no scalars, collecting its comments. */
function skipTo(scanner: OutlineScanner, end: number): void {
  const { text } = scanner.source;
  while (scanner.offset < end) {
    const character = text[scanner.offset++];
    if (character === '\n') scanner.lineStart = scanner.offset;
    if (character !== '#') continue;
    const comment = commentAt(text, scanner.offset - 1, scanner.lineStart);
    scanner.comments.push(comment);
    scanner.offset = comment.offset + comment.text.length;
  }
}
