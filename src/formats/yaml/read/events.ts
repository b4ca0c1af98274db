/**
 * Parses YAML into js-yaml's event stream: a flat array of documents, maps, lists, scalars and
 * aliases with their offsets. No other module imports `js-yaml`.
 */
import {
  CHOMPING_MODE,
  EVENT_ID,
  SCALAR_STYLE,
  COLLECTION_STYLE,
  YAMLException,
  getScalarValue,
  parseEvents,
} from 'js-yaml';
import type {
  AliasEvent,
  DocumentEvent,
  Event,
  MappingEvent,
  ScalarEvent,
  SequenceEvent,
} from 'js-yaml';

export { CHOMPING_MODE, COLLECTION_STYLE, EVENT_ID, SCALAR_STYLE, getScalarValue };
export type { AliasEvent, DocumentEvent, Event, MappingEvent, ScalarEvent, SequenceEvent };

/** A parse error: the parser's own message and the offset at which it stopped. */
export interface ParseError {
  readonly reason: string;
  readonly offset: number;
}

/**
 * The parser's recursion limit. It exceeds the format's own limit, so that the tree builder can
 * report the exact location, but is far too low to overflow the stack.
 */
const maxParserDepth = 250;

/** The `reason` when `maxParserDepth` is exceeded. */
export const tooDeep = 'nesting exceeds the limit';

/** Parses YAML into events, or returns the parse error. */
export function readEvents(text: string): Event[] | ParseError {
  try {
    return parseEvents(text, { maxDepth: maxParserDepth });
  } catch (error) {
    if (!(error instanceof YAMLException)) return { reason: String(error), offset: 0 };
    const reason = error.reason.startsWith('nesting exceeded') ? tooDeep : error.reason;
    return { reason, offset: Math.min(error.mark?.position ?? 0, text.length) };
  }
}

/** Whether the result is a parse error. */
export function isParseError(result: readonly Event[] | ParseError): result is ParseError {
  return 'reason' in result;
}
