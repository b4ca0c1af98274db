/**
 * Computes a scalar's string value and span from its event. Follows PyYAML rather than YAML 1.2 in
 * two cases:
 * - a block scalar at the end of the file has a final line break only if the file does;
 * - U+0085, U+2028 and U+2029 are line breaks.
 */
import type { Builder } from './builder.js';
import { report, skipBlanks } from './builder.js';
import { getScalarValue, SCALAR_STYLE, type ScalarEvent } from './events.js';
import { foldedAsPyYaml, hasEscapedLineBreak, hasOldLineBreak } from './quoted-text.js';

const lineBreak = /[\r\n]/;
const escapedCharacter = /\\(?:u([0-9a-fA-F]{4})|U([0-9a-fA-F]{8})|[^])/g;
const blockHeader = /[|>][0-9+-]*/y;

/** Returns a scalar's string value. Reports escapes that are not valid characters. */
export function scalarText(builder: Builder, event: ScalarEvent): string {
  const { text } = builder;
  switch (event.style) {
    case SCALAR_STYLE.PLAIN: {
      if (!event.fast) return getScalarValue(text, event);
      const rawText = text.slice(event.valueStart, event.valueEnd);
      if (!builder.unfolded) return rawText;
      return lineBreak.test(rawText) ? getScalarValue(text, { ...event, fast: false }) : rawText;
    }
    case SCALAR_STYLE.SINGLE_QUOTED:
    case SCALAR_STYLE.DOUBLE_QUOTED:
      return quotedText(builder, event);
    case SCALAR_STYLE.LITERAL_BLOCK:
    case SCALAR_STYLE.FOLDED_BLOCK:
      return blockText(text, event);
  }
}

/** The offset where a scalar with text starts: its first character, its quote, or the `|` or `>` of its header. */
export function scalarStart(builder: Builder, event: ScalarEvent): number {
  switch (event.style) {
    case SCALAR_STYLE.PLAIN:
      return event.valueStart;
    case SCALAR_STYLE.SINGLE_QUOTED:
    case SCALAR_STYLE.DOUBLE_QUOTED:
      return event.valueStart - 1;
    case SCALAR_STYLE.LITERAL_BLOCK:
    case SCALAR_STYLE.FOLDED_BLOCK:
      return headerStart(builder, event);
  }
}

/** The offset after a scalar that starts at `start`; a block scalar ends with its last line that is not blank. */
export function scalarEnd(builder: Builder, event: ScalarEvent, start: number): number {
  switch (event.style) {
    case SCALAR_STYLE.PLAIN:
      return event.valueEnd;
    case SCALAR_STYLE.SINGLE_QUOTED:
    case SCALAR_STYLE.DOUBLE_QUOTED:
      return event.valueEnd + 1;
    case SCALAR_STYLE.LITERAL_BLOCK:
    case SCALAR_STYLE.FOLDED_BLOCK: {
      const content = builder.text.slice(event.valueStart, event.valueEnd).trimEnd();
      if (content !== '') return event.valueStart + content.length;
      blockHeader.lastIndex = start;
      return start + (blockHeader.exec(builder.text)?.[0].length ?? 1);
    }
  }
}

function headerStart(builder: Builder, event: ScalarEvent): number {
  const { text } = builder;
  let offset = Math.max(builder.end, event.tagEnd, event.anchorEnd, 0);
  for (;;) {
    offset = skipBlanks(text, offset);
    const character = text.charAt(offset);
    if (character === '|' || character === '>' || offset >= event.valueStart) return offset;
    offset = text.startsWith('---', offset) ? offset + 3 : offset + 1;
  }
}

function blockText(text: string, event: ScalarEvent): string {
  const value = getScalarValue(text, event);
  const endsWithFile = event.valueEnd === text.length && !/[\r\n]$/.test(text.slice(-1));
  return endsWithFile && value.endsWith('\n') ? value.slice(0, -1) : value;
}

function quotedText(builder: Builder, event: ScalarEvent): string {
  const { text } = builder.isLenient ? builder.source : builder;
  const rawText = text.slice(event.valueStart, event.valueEnd);
  if (event.style === SCALAR_STYLE.DOUBLE_QUOTED && !event.fast)
    checkEscapes(builder, event.valueStart, rawText);
  if (builder.oldLineBreaks && hasOldLineBreak(rawText)) return foldedAsPyYaml(rawText, event);
  if (builder.isLenient && lineBreak.test(rawText)) return foldedAsPyYaml(rawText, event);
  if (event.fast) return rawText;
  const escapedBreak = event.style === SCALAR_STYLE.DOUBLE_QUOTED && hasEscapedLineBreak(rawText);
  return escapedBreak ? foldedAsPyYaml(rawText, event) : getScalarValue(text, event);
}

/** Reports the first escape that is out of range or a surrogate (PyYAML does not join pairs). */
function checkEscapes(builder: Builder, offset: number, rawText: string): void {
  if (!/\\u|\\U/.test(rawText)) return;
  for (const match of rawText.matchAll(escapedCharacter)) {
    const code = parseInt(match[1] ?? match[2] ?? '0', 16);
    const start = offset + match.index;
    const end = start + match[0].length;
    if (code > 0x10ffff) {
      report(
        builder,
        'syntax/invalid',
        { start, end },
        {
          message: `\`${match[0]}\` is not a character: the highest code point is \`\\U0010FFFF\``,
        },
      );
      return;
    }
    if (code >= 0xd800 && code <= 0xdfff) {
      report(
        builder,
        'syntax/lone-surrogate',
        { start, end },
        {
          message: `\`${match[0]}\` is half of a surrogate pair, not a character`,
          help: 'write the character itself, or `\\U` and the eight digits of its code point',
        },
      );
      return;
    }
  }
}
