/**
 * Converts the `yaml` package's scalar tokens to events with offsets, style, indentation and
 * chomping.
 */
import type { CST } from 'yaml';
import { CHOMPING_MODE, EVENT_ID, SCALAR_STYLE, type ScalarEvent } from './events.js';

/** The offsets of a node's anchor and tag; -1 if absent. */
export interface Properties {
  readonly anchorStart: number;
  readonly anchorEnd: number;
  readonly tagStart: number;
  readonly tagEnd: number;
}

/** Returns the event for a scalar token or an empty value. */
export function scalarEvent(
  text: string,
  token: CST.Token | null | undefined,
  properties: Properties,
): ScalarEvent {
  switch (token?.type) {
    case 'scalar':
      if (token.source === '') break;
      return flowScalar(token, token.type, properties);
    case 'single-quoted-scalar':
    case 'double-quoted-scalar':
      return flowScalar(token, token.type, properties);
    case 'block-scalar':
      return blockScalar(text, token, properties);
    default:
  }
  return {
    type: EVENT_ID.SCALAR,
    valueStart: -1,
    valueEnd: -1,
    ...properties,
    style: SCALAR_STYLE.PLAIN,
    chomping: CHOMPING_MODE.CLIP,
    indent: -1,
    fast: false,
  };
}

/**
 * For each flow scalar style: the width of its quote, and a pattern for text that needs folding or
 * unescaping.
 */
const flowStyles = {
  scalar: { style: SCALAR_STYLE.PLAIN, quote: 0, folded: /[\r\n]/ },
  'single-quoted-scalar': {
    style: SCALAR_STYLE.SINGLE_QUOTED,
    quote: 1,
    folded: /[\r\n]|'.*''.*'/,
  },
  'double-quoted-scalar': { style: SCALAR_STYLE.DOUBLE_QUOTED, quote: 1, folded: /[\r\n\\]/ },
} as const;

function flowScalar(
  token: CST.FlowScalar,
  type: keyof typeof flowStyles,
  properties: Properties,
): ScalarEvent {
  const { style, quote, folded } = flowStyles[type];
  return {
    type: EVENT_ID.SCALAR,
    valueStart: token.offset + quote,
    valueEnd: token.offset + token.source.length - quote,
    ...properties,
    style,
    chomping: CHOMPING_MODE.CLIP,
    indent: -1,
    fast: !folded.test(token.source),
  };
}

function blockScalar(text: string, token: CST.BlockScalar, properties: Properties): ScalarEvent {
  let header = '|';
  let valueStart = token.offset;
  for (const prop of token.props) {
    if (prop.type === 'block-scalar-header') header = prop.source;
    valueStart += 'source' in prop ? prop.source.length : 0;
  }
  const valueEnd = valueStart + token.source.length;
  const digit = /[1-9]/.exec(header)?.[0];
  const clipOrStrip = header.includes('-') ? CHOMPING_MODE.STRIP : CHOMPING_MODE.CLIP;
  const chomping = header.includes('+') ? CHOMPING_MODE.KEEP : clipOrStrip;
  return {
    type: EVENT_ID.SCALAR,
    valueStart,
    valueEnd,
    ...properties,
    style: header.startsWith('>') ? SCALAR_STYLE.FOLDED_BLOCK : SCALAR_STYLE.LITERAL_BLOCK,
    chomping,
    indent:
      digit === undefined
        ? firstIndent(text.slice(valueStart, valueEnd))
        : token.indent + Number(digit),
    fast: false,
  };
}

/** Returns the indentation of the first non-blank line, or -1. */
function firstIndent(content: string): number {
  return /(?<![^\r\n]) *(?=[^ \r\n])/.exec(content)?.[0].length ?? -1;
}
