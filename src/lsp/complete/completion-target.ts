/**
 * Finds the key path and the word at the cursor, even if the text does not parse. Relies on the
 * indentation of the surrounding lines or, inside flow collections, on brackets.
 */
import { skipBlanks, startOfNextLine } from '../../base/yaml-tokens/characters.js';
import {
  columnOf,
  commentColumn,
  isEmptyLine,
  lineAt,
  linesBefore,
  linesFrom,
  parentLine,
  valueOf,
  type Line,
} from '../../base/yaml-tokens/lines.js';
import { isQuote, propertyEnd, skipProperties, unquoted } from '../../base/yaml-tokens/scalars.js';
import { flowPositionAt, type FlowPosition } from './flow-position.js';

/** A key, or 0 for an item of a list. */
export type CursorStep = string | number;

export interface CompletionTarget {
  /** For a key, the path of its map. For a value, the path that ends with its own key. */
  readonly path: readonly CursorStep[];
  readonly slot: 'key' | 'value';
  /** The whole word, and the part before the cursor, without quotes. */
  readonly word: string;
  readonly before: string;
  /** The offsets of the word. */
  readonly start: number;
  readonly end: number;
  readonly quote: '"' | "'" | undefined;
  /** The other keys of the innermost map, with their one-line values. */
  readonly siblings: ReadonlyMap<string, string>;
  /**
   * The other items in the innermost list. Only one-line items and flow list items are included.
   */
  readonly items: ReadonlySet<string>;
  /** Whether the cursor is in a flow collection. */
  readonly isFlow: boolean;
  /** Whether the key already has a colon, or a value on the same line. */
  readonly isClosed: boolean;
  /** The column of the key or item in a block. */
  readonly column: number;
}

/** How many lines above and below the cursor are searched for siblings. */
const maxLines = 400;

/** Undefined if the cursor is in a comment. */
export function completionTargetAt(text: string, offset: number): CompletionTarget | undefined {
  const currentLine = lineAt(text, offset);
  const cursor = offset - currentLine.start;
  if (cursor > commentColumn(currentLine)) return undefined;
  const column = isEmptyLine(currentLine) ? cursor : columnOf(currentLine);
  const chain = ancestors(text, currentLine, column);
  for (const [index, { line, steps }] of chain.entries()) {
    const parentSteps = chain.slice(0, index).flatMap((ancestor) => ancestor.steps);
    const isBelowValue = steps.length === allSteps(line).length;
    if (!isBelowValue) continue;
    if (opensWith(line, '|>')) return inText(text, currentLine, cursor, [...parentSteps, ...steps]);
    const flow = flowOn(text, line, offset);
    if (flow !== undefined) return inFlow(text, flow, [...parentSteps, ...allSteps(line)], offset);
  }
  return onLine(
    text,
    currentLine,
    cursor,
    chain.flatMap((ancestor) => ancestor.steps),
  );
}

/** Whether the value on a line starts with one of the characters, after its tag and anchor. */
function opensWith({ text, value }: Line, characters: string): boolean {
  return characters.includes(text[skipProperties(text, value)] ?? ' ');
}

function flowOn(text: string, line: Line, offset: number): FlowPosition | undefined {
  return opensWith(line, '{[') ? flowPositionAt(text, line.start, offset) : undefined;
}

interface Ancestor {
  readonly line: Line;
  readonly steps: readonly CursorStep[];
}

/** The parent lines of the line at `column`, outermost first. */
function ancestors(text: string, currentLine: Line, column: number): Ancestor[] {
  const chain: Ancestor[] = [];
  let limit = column;
  let child = currentLine;
  for (;;) {
    const line = parentLine(text, child, limit);
    if (line === undefined) return chain.reverse();
    // A list may have the same indentation as its key.
    chain.push({ line, steps: stepsBelow(line, limit, child.dashes.length > 0) });
    limit = columnOf(line);
    child = line;
  }
}

function stepsBelow({ dashes, key }: Line, limit: number, isItem = false): CursorStep[] {
  return [
    ...dashes.filter((dash) => dash < limit).map(() => 0),
    ...(key !== undefined && key.column < limit + Number(isItem) ? [key.name] : []),
  ];
}

function allSteps(line: Line): CursorStep[] {
  return stepsBelow(line, Infinity);
}

/** Returns the target inside a block scalar, where the whole line counts as the word. */
function inText(
  text: string,
  currentLine: Line,
  cursor: number,
  path: readonly CursorStep[],
): CompletionTarget {
  const start = currentLine.start + Math.min(cursor, currentLine.text.search(/\S|$/));
  return {
    path,
    slot: 'value',
    word: text.slice(start, currentLine.end),
    before: text.slice(start, currentLine.start + cursor),
    start,
    end: currentLine.end,
    quote: undefined,
    siblings: new Map(),
    items: noItems,
    isFlow: false,
    isClosed: true,
    column: currentLine.value,
  };
}

function inFlow(
  text: string,
  flow: FlowPosition,
  parentSteps: readonly CursorStep[],
  offset: number,
): CompletionTarget {
  const { start, end, path, slot, siblings, items, isClosed } = flow;
  return {
    path: [...parentSteps, ...path],
    slot,
    ...wordAt(text, start, end, offset),
    siblings,
    items,
    isFlow: true,
    isClosed,
    column: 0,
  };
}

/** The position on a line of a block map or list. */
function onLine(
  text: string,
  currentLine: Line,
  cursor: number,
  parentSteps: readonly CursorStep[],
): CompletionTarget {
  const items = currentLine.dashes.filter((dash) => dash < cursor).map(() => 0);
  const path = [...parentSteps, ...items];
  const siblings = siblingsOf(text, currentLine);
  const offset = currentLine.start + cursor;
  const { key } = currentLine;
  if (key !== undefined && cursor > key.end)
    return inValue(text, currentLine, key, { path, siblings, offset });
  if (key !== undefined && cursor >= key.column)
    return {
      path,
      slot: 'key',
      ...wordAt(text, currentLine.start + key.column, currentLine.start + key.end, offset),
      siblings,
      items: noItems,
      isFlow: false,
      isClosed: true,
      column: key.column,
    };
  const valueText = currentLine.isBlank ? '' : valueOf(currentLine);
  const start =
    currentLine.isBlank || cursor < currentLine.value
      ? offset
      : currentLine.start + currentLine.value;
  const flow = flowOn(text, currentLine, offset);
  if (flow !== undefined) return inFlow(text, flow, path, offset);
  const slot = items.length > 0 ? 'value' : 'key';
  return {
    path,
    slot,
    ...wordAt(
      text,
      start,
      Math.max(start, currentLine.start + currentLine.value + valueText.length),
      offset,
    ),
    siblings,
    items: items.length > 0 ? itemsBeside(text, currentLine) : noItems,
    isFlow: false,
    isClosed: false,
    column: items.length > 0 ? currentLine.value : columnOf(currentLine),
  };
}

/** Returns the target inside a value that is on the same line as its key. */
function inValue(
  text: string,
  line: Line,
  key: NonNullable<Line['key']>,
  {
    path,
    siblings,
    offset,
  }: Pick<CompletionTarget, 'path' | 'siblings'> & { readonly offset: number },
): CompletionTarget {
  let start = line.start + line.value;
  // Treat a YAML tag at the cursor as the word to complete.
  while (skipProperties(text, start) > start && propertyEnd(text, start) < offset)
    start = skipBlanks(text, propertyEnd(text, start));
  const flow = flowOn(text, line, offset);
  if (flow !== undefined) return inFlow(text, flow, [...path, key.name], offset);
  const end = line.start + line.value + valueOf(line).length;
  return {
    path: [...path, key.name],
    slot: 'value',
    ...wordAt(text, Math.min(start, offset), end, offset),
    siblings,
    items: noItems,
    isFlow: false,
    isClosed: valueOf(line) !== '',
    column: key.column,
  };
}

function wordAt(
  text: string,
  start: number,
  end: number,
  offset: number,
): Pick<CompletionTarget, 'word' | 'before' | 'start' | 'end' | 'quote'> {
  const first = text[start];
  const quote = start < offset && isQuote(first) ? first : undefined;
  const from = quote === undefined ? start : start + 1;
  const rawWord = text.slice(from, Math.max(end, offset));
  const word =
    quote !== undefined && rawWord.endsWith(quote) && from + rawWord.length > offset
      ? rawWord.slice(0, -1)
      : rawWord;
  return {
    word,
    before: text.slice(from, offset),
    start: from,
    end: from + word.length,
    quote,
  };
}

const noItems: ReadonlySet<string> = new Set();

/** The other items of the same list, above and below a line. */
function itemsBeside(text: string, currentLine: Line): ReadonlySet<string> {
  const column = currentLine.dashes.at(-1) ?? 0;
  const items = new Set<string>();
  const visitLine = (line: Line): boolean => {
    if (line.isBlank) return true;
    if (line.dashes.at(-1) === column && columnOf(line) === column)
      items.add(unquoted(valueOf(line)));
    return columnOf(line) >= column;
  };
  const maxLinesAbove = columnOf(currentLine) === column ? maxLines : 0;
  for (const line of linesBefore(text, currentLine.start, maxLinesAbove)) {
    if (
      !visitLine(line) ||
      (line.dashes.length === 0 && !line.isBlank && columnOf(line) === column)
    )
      break;
  }
  for (const line of linesFrom(text, startOfNextLine(text, currentLine.end), maxLines))
    if (!visitLine(line)) break;
  return items;
}

/** The other keys of the same map, above and below a line. */
function siblingsOf(text: string, currentLine: Line): ReadonlyMap<string, string> {
  const column = currentLine.key?.column ?? currentLine.value;
  const siblings = new Map<string, string>();
  const visitLine = (line: Line): boolean => {
    if (line.isBlank) return true;
    const lineColumn = columnOf(line);
    if (line.key?.column === column && (lineColumn === column || line === currentLine))
      siblings.set(line.key.name, unquoted(valueOf(line)));
    return lineColumn >= column;
  };
  const maxLinesAbove = currentLine.dashes.length === 0 ? maxLines : 0;
  for (const line of linesBefore(text, currentLine.start, maxLinesAbove)) {
    if (visitLine(line)) continue;
    if (line.key?.column === column) siblings.set(line.key.name, unquoted(valueOf(line)));
    break;
  }
  for (const line of linesFrom(text, startOfNextLine(text, currentLine.end), maxLines))
    if (!visitLine(line)) break;
  return siblings;
}
