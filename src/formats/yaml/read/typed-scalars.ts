/**
 * Builds nodes for scalars whose type is known. An invalid number or date is reported and kept as a
 * string.
 */
import { anyOf, quoteValue } from '../advice.js';
import { report, type Builder, type Range } from './builder.js';
import type { Node } from '../node.js';
import { maxDigits, parseFloatingPoint, parseInteger, type NumberFailure } from './numbers.js';
import { boolValue, type PlainType } from './plain-scalars.js';
import { isoText } from './timestamps.js';

/** Reports a leading `?` inside brackets, which PyYAML reads as a key indicator. */
export function reportQuestionMark(builder: Builder, start: number, end: number): void {
  const text = builder.text.slice(start, end);
  report(
    builder,
    'syntax/invalid',
    { start, end },
    {
      message: 'a value in brackets starts with `?`, which Ansible reads as the start of a key',
      help: quoteValue(text, { isCertain: true }),
    },
  );
}

/** A scalar's unquoted and folded text, with its range in the source. */
export interface ScalarText extends Range {
  readonly text: string;
}

/** Builds a scalar node of the given type. */
export function resolvedNode(builder: Builder, scalar: ScalarText, type: PlainType): Node {
  const { source } = builder;
  const { start, end, text } = scalar;
  switch (type) {
    case 'string':
      return stringNode(builder, start, end, text);
    case 'int':
      return numberNode(builder, { start, end, text }, 'int');
    case 'float':
      return numberNode(builder, { start, end, text }, 'float');
    case 'bool':
      return { source, start, end, kind: 'bool', value: boolValue(text) === true };
    case 'null':
      return { source, start, end, kind: 'null' };
    case 'timestamp':
      return dateNode(builder, start, end, text);
    case 'merge':
    case 'value':
      report(
        builder,
        'syntax/reserved-scalar',
        { start, end },
        {
          message: `Ansible cannot read an unquoted \`${text}\` as a value`,
          help: quoteValue(text, { isCertain: true }),
        },
      );
      return stringNode(builder, start, end, text);
  }
}

/** Builds a string node that spans `start` to `end`. */
export function stringNode(builder: Builder, start: number, end: number, value: string): Node {
  return { source: builder.source, start, end, kind: 'string', value };
}

/** Builds an integer or float node. Reports a number that is malformed, not finite or too large. */
export function numberNode(builder: Builder, scalar: ScalarText, kind: 'int' | 'float'): Node {
  const { source } = builder;
  const { start, end, text } = scalar;
  if (kind === 'int') {
    const value = parseInteger(text);
    if (typeof value !== 'string') return { source, start, end, kind, value };
    return badNumber(builder, scalar, kind, value);
  }
  const value = parseFloatingPoint(text);
  if (typeof value !== 'string') return { source, start, end, kind, value };
  if (value === 'malformed' || !builder.isLenient) return badNumber(builder, scalar, kind, value);
  const infinity = text.trim().startsWith('-') ? -Infinity : Infinity;
  return { source, start, end, kind, value: /nan/i.test(text) ? NaN : infinity };
}

function badNumber(
  builder: Builder,
  { start, end, text }: ScalarText,
  kind: 'int' | 'float',
  failure: NumberFailure,
): Node {
  const help = anyOf('quote it if it is text', quoteValue(text));
  const excerpt = text.length > 40 ? `${text.slice(0, 20)}…` : text;
  switch (failure) {
    case 'malformed':
      report(
        builder,
        'syntax/invalid',
        { start, end },
        { message: `\`${excerpt}\` looks like a number to Ansible, but is not a valid one`, help },
      );
      break;
    case 'not-finite':
      report(
        builder,
        'syntax/not-finite',
        { start, end },
        { message: `\`${excerpt}\`${keySuffix(builder)} is not a finite number`, help },
      );
      break;
    case 'too-large': {
      const limit = kind === 'float' ? 'overflows a float' : `has more than ${maxDigits} digits`;
      report(
        builder,
        'syntax/number-too-large',
        { start, end },
        { message: `\`${excerpt}\` ${limit}`, help },
      );
      break;
    }
  }
  return stringNode(builder, start, end, text);
}

/** Names the current key, for messages that are shown without a source excerpt. */
function keySuffix({ keyText }: Builder): string {
  return keyText === undefined ? '' : ` in \`${keyText}\``;
}

/** Builds a string node with the date in ISO format. Reports a date that does not exist. */
export function dateNode(builder: Builder, start: number, end: number, text: string): Node {
  const iso = isoText(text);
  if (iso === undefined) {
    report(
      builder,
      'syntax/invalid-date',
      { start, end },
      {
        message: `\`${text}\` looks like a date, but is not a valid one`,
        help: quoteValue(text, { verb: 'quote it if it is text:' }),
      },
    );
  }
  const plain = stringNode(builder, start, end, iso ?? text);
  const pythonType = iso?.includes('T') === true ? 'datetime' : 'date';
  const node: Node =
    builder.isLenient && plain.kind === 'string' ? { ...plain, pythonType } : plain;
  builder.dates.add(node);
  if (iso === undefined) builder.reported.add(node);
  return node;
}
