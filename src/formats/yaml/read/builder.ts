/**
 * The state for building one document's tree from parser events. It is passed to all the
 * node-building functions and discarded afterwards.
 */
import type { Help } from '../../../base/diagnostics/suggestion.js';
import type { Source, Span } from '../../../base/source/source.js';
import type { Code } from '../../../base/diagnostics/codes.js';
import { diagnostic, type Diagnostic, type Related } from '../../../base/diagnostics/diagnostic.js';
import type { Event } from './events.js';
import type { KeyType, MergedMap, Node } from '../node.js';
import { endOfLine } from '../../../base/yaml-tokens/characters.js';
import { hasOldLineBreak } from './quoted-text.js';
import type { TagHandles } from './tags.js';

/** An anchored value. `node` is undefined while the value is still being built. */
export interface Anchor extends Span {
  node: Node | undefined;
  /** The number of nodes that an alias expands to. `height` is their nesting depth. */
  nodes: number;
  height: number;
  /** The characters that the aliases inside the value repeat. */
  repeatedText: number;
}

export interface Builder {
  readonly source: Source;
  /** The source text, with forbidden characters replaced. Offsets are unchanged. */
  readonly text: string;
  /** Those that have been read are dropped, so that the events and the tree of a large file are never both whole. */
  readonly events: (Event | undefined)[];
  readonly diagnostics: Diagnostic[];
  readonly anchors: Map<string, Anchor>;
  /** Placeholders for values with a reported error: no rule reports them again. */
  readonly reported: Set<Node>;
  /** True if flow collections were unfolded onto one line before parsing. */
  readonly unfolded: boolean;
  /** True to accept all that Ansible accepts, without the stricter rules of our own format. */
  readonly isLenient: boolean;
  /** True if the text contains a character that only PyYAML treats as a line break. */
  readonly oldLineBreaks: boolean;
  /** Strings that PyYAML reads as dates, which `!unsafe` does not affect. */
  readonly dates: Set<Node>;
  /** Maps with one merge key. */
  readonly merges: MergedMap[];
  readonly budget: number;
  handles: TagHandles;
  /** Index of the next event. */
  eventIndex: number;
  /** The number of events that have been dropped. */
  released: number;
  /** Offset after the token that was read last. */
  end: number;
  depth: number;
  /** True inside brackets. */
  inFlow: boolean;
  /** The indicator that precedes an empty value: `:`, `-` or nothing. */
  indicator: string;
  /**
   * The most recent key; undefined if it is not a string and its source text cannot be used
   * instead.
   */
  keyText: string | undefined;
  keyType: KeyType | undefined;
  keyStart: number;
  keyEnd: number;
  keyIsMerge: boolean;
  /** True if the key spans several lines inside brackets. */
  keyIsFolded: boolean;
  /** The node count so far, including alias expansions. `expanded` counts only the expansions. */
  nodes: number;
  expanded: number;
  /** The characters that all aliases so far repeat. */
  repeatedText: number;
  overBudget: boolean;
  /** The nesting depth of the most recently built node. */
  height: number;
  usesMarkers: boolean;
  hasReportedDepth: boolean;
}

export type BuildOptions = Partial<Pick<Builder, 'unfolded' | 'isLenient'>> & {
  /** How many values the aliases of even a small file may repeat. */
  readonly minBudget?: number | undefined;
};

/** Starts a build at the first event. */
export function newBuilder(
  source: Source,
  text: string,
  events: Event[],
  { unfolded = false, isLenient = false, minBudget = 100_000 }: BuildOptions,
): Builder {
  return {
    source,
    text,
    events,
    diagnostics: [],
    anchors: new Map(),
    reported: new Set(),
    unfolded,
    isLenient,
    oldLineBreaks: hasOldLineBreak(isLenient ? source.text : text),
    dates: new Set(),
    merges: [],
    budget: Math.max(minBudget, 50 * events.length),
    handles: new Map(),
    eventIndex: 0,
    released: 0,
    end: 0,
    depth: 0,
    inFlow: false,
    indicator: '',
    keyText: undefined,
    keyType: undefined,
    keyStart: 0,
    keyEnd: 0,
    keyIsMerge: false,
    keyIsFolded: false,
    nodes: 0,
    expanded: 0,
    repeatedText: 0,
    overBudget: false,
    height: 0,
    usesMarkers: false,
    hasReportedDepth: false,
  };
}

/** Drops the events that have been read, a few thousand at a time. */
export function releaseEvents(builder: Builder): void {
  if (builder.eventIndex - builder.released < 4096) return;
  builder.events.fill(undefined, builder.released, builder.eventIndex);
  builder.released = builder.eventIndex;
}

/** A half-open range of offsets. */
export interface Range {
  readonly start: number;
  readonly end: number;
}

/** The content of a syntax error. */
interface SyntaxFault {
  readonly message: string;
  readonly related?: readonly Related[];
  readonly help?: Help | undefined;
}

/** Reports an error at a range in the source. */
export function report(
  { source, diagnostics }: Builder,
  code: Code,
  { start, end }: Range,
  { message, ...details }: SyntaxFault,
): void {
  diagnostics.push(diagnostic(code, { source, start, end }, message, details));
}

/** Returns the span of a node's tag. */
export function tagSpan(
  builder: Builder,
  event: { readonly tagStart: number; readonly tagEnd: number },
): Span {
  return { source: builder.source, start: event.tagStart, end: event.tagEnd };
}

/** Creates a null placeholder for a value whose error has already been reported. */
export function placeholderNode(builder: Builder, start: number, end: number): Node {
  const node: Node = { source: builder.source, start, end, kind: 'null' };
  builder.reported.add(node);
  return node;
}

/** Shortens text for a message: collapses whitespace and truncates it if it is long. */
export function abbreviate(text: string): string {
  const line = text.replace(/\s+/g, ' ');
  return line.length > 60 ? `${line.slice(0, 40)}…` : line;
}

/** Returns the next offset that is not in whitespace or a comment. */
export function skipBlanks(text: string, offset: number): number {
  for (;;) {
    const code = text.charCodeAt(offset);
    if (code === 32 || code === 10 || code === 13 || code === 9 || code === 0xfeff) offset++;
    else if (code === 35) offset = endOfLine(text, offset);
    else return offset;
  }
}
