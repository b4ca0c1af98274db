/**
 * Builds scalar nodes from events, resolving types as PyYAML does. An invalid scalar is reported
 * and replaced by a string or null, so that later phases can continue.
 */
import { setAnchor } from './anchors.js';
import { skipBlanks, tagSpan, type Builder } from './builder.js';
import { SCALAR_STYLE, type ScalarEvent } from './events.js';
import type { Node } from '../node.js';
import { parseFloatingPoint, parseInteger } from './numbers.js';
import { boolValue, plainType } from './plain-scalars.js';
import { scalarEnd, scalarStart, scalarText } from './scalar-text.js';
import { asPythonValue } from './python-tags.js';
import { fullTag, tagMeaning, tagMismatch, unknownTag, type TagMeaning } from './tags.js';
import { isTimestamp } from './timestamps.js';
import {
  dateNode,
  numberNode,
  reportQuestionMark,
  resolvedNode,
  stringNode,
  type ScalarText,
} from './typed-scalars.js';

const questionMark = 63;

/** Builds the node of a scalar event. */
export function buildScalar(builder: Builder, event: ScalarEvent): Node {
  builder.nodes++;
  builder.height = 0;
  const node = event.tagStart < 0 ? untagged(builder, event) : tagged(builder, event);
  if (event.anchorStart >= 0) setAnchor(builder, event, node);
  return node;
}

/** Builds a scalar's node, ignoring any tag. */
function untagged(builder: Builder, event: ScalarEvent): Node {
  if (event.valueStart < 0) {
    const offset = emptyValueOffset(builder, event);
    builder.end = offset;
    return { source: builder.source, start: offset, end: offset, kind: 'null' };
  }
  if (event.style === SCALAR_STYLE.PLAIN) return plain(builder, event);
  const text = scalarText(builder, event);
  const start = scalarStart(builder, event);
  const end = scalarEnd(builder, event, start);
  builder.end = end;
  return stringNode(builder, start, end, text);
}

function plain(builder: Builder, event: ScalarEvent): Node {
  const { valueStart, valueEnd } = event;
  const text = scalarText(builder, event);
  builder.end = valueEnd;
  if (builder.inFlow && builder.text.charCodeAt(valueStart) === questionMark)
    reportQuestionMark(builder, valueStart, valueEnd);
  const type = plainType(text);
  if (type === 'string')
    return {
      source: builder.source,
      start: valueStart,
      end: valueEnd,
      kind: 'string',
      value: text,
    };
  return resolvedNode(builder, { start: valueStart, end: valueEnd, text }, type);
}

function tagged(builder: Builder, event: ScalarEvent): Node {
  const raw = builder.text.slice(event.tagStart, event.tagEnd);
  const meaning = tagMeaning(raw, builder.handles, builder.isLenient);
  if (meaning === undefined && !builder.isLenient) {
    builder.diagnostics.push(unknownTag(tagSpan(builder, event)));
    return untagged(builder, event);
  }
  if (meaning === 'unset') return unset(builder, event);
  const isEmpty = event.valueStart < 0;
  const scalar = isEmpty ? emptyText(builder, event) : readScalar(builder, event);
  builder.end = scalar.end;
  if (meaning === undefined) {
    const text = stringNode(builder, scalar.start, scalar.end, scalar.text);
    const value = asPythonValue(text, fullTag(raw, builder.handles));
    if (value === undefined) builder.diagnostics.push(unknownTag(tagSpan(builder, event)));
    return value ?? text;
  }
  const node = asTagged(builder, meaning, scalar);
  if (node !== undefined) return node;
  builder.diagnostics.push(
    tagMismatch(tagSpan(builder, event), meaning, isEmpty ? 'nothing' : 'text'),
  );
  return stringNode(builder, scalar.start, scalar.end, scalar.text);
}

function emptyText(builder: Builder, event: ScalarEvent): ScalarText {
  const start = emptyValueOffset(builder, event);
  return { start, end: start, text: '' };
}

function readScalar(builder: Builder, event: ScalarEvent): ScalarText {
  const text = scalarText(builder, event);
  const start = scalarStart(builder, event);
  return { start, end: scalarEnd(builder, event, start), text };
}

/** Converts a scalar to its tag's type; undefined if it is not valid for that tag. */
function asTagged(builder: Builder, meaning: TagMeaning, scalar: ScalarText): Node | undefined {
  const { source } = builder;
  const { start, end, text } = scalar;
  switch (meaning) {
    case 'plain':
      return resolvedNode(builder, { start, end, text }, plainType(text));
    case 'str':
      return stringNode(builder, start, end, text);
    case 'null':
      return { source, start, end, kind: 'null' };
    case 'unsafe':
      return { source, start, end, kind: 'unsafe', value: text };
    case 'vault':
      return text === '' && !builder.isLenient
        ? undefined
        : { source, start, end, kind: 'vault', value: text };
    case 'bool': {
      const value = boolValue(text);
      return value === undefined ? undefined : { source, start, end, kind: 'bool', value };
    }
    case 'int':
      return parseInteger(text) === 'malformed'
        ? undefined
        : numberNode(builder, { start, end, text }, 'int');
    case 'float':
      return parseFloatingPoint(text) === 'malformed'
        ? undefined
        : numberNode(builder, { start, end, text }, 'float');
    case 'timestamp':
      return isTimestamp(text) ? dateNode(builder, start, end, text) : undefined;
    default:
      return undefined;
  }
}

function unset(builder: Builder, event: ScalarEvent): Node {
  builder.usesMarkers = true;
  const { source } = builder;
  if (event.valueStart >= 0) {
    builder.diagnostics.push(tagMismatch(tagSpan(builder, event), 'unset', 'a value'));
    untagged(builder, event);
  } else {
    builder.end = event.tagEnd;
  }
  return { source, start: event.tagStart, end: event.tagEnd, kind: 'unset' };
}

/**
 * Returns the offset of an empty value: after its tag and anchor, or else after its colon or dash.
 */
function emptyValueOffset(builder: Builder, event: ScalarEvent): number {
  const properties = Math.max(event.tagEnd, event.anchorEnd);
  if (properties >= 0) return properties;
  if (builder.indicator === '') return builder.end;
  const offset = skipBlanks(builder.text, builder.end);
  return builder.text.charAt(offset) === builder.indicator ? offset + 1 : builder.end;
}
