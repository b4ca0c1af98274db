/**
 * Folds line breaks in quoted scalars as PyYAML does. js-yaml differs on blank lines after an
 * escaped line break, and on U+0085, U+2028 and U+2029, which are line breaks in YAML 1.1 but
 * ordinary characters in 1.2. Outside quotes those three would change the structure, so they are an
 * error.
 */
import { diagnostic, type Diagnostic } from '../../../base/diagnostics/diagnostic.js';
import type { Source } from '../../../base/source/source.js';
import { EVENT_ID, getScalarValue, SCALAR_STYLE, type Event, type ScalarEvent } from './events.js';

const oldLineBreak = /[\x85\u2028\u2029]/;
const anyLineBreak = /\r\n|[\r\n\x85\u2028\u2029]/g;
const breakRun = /[ \t]*(?:\r\n|[\r\n\x85\u2028\u2029])[ \t\r\n\x85\u2028\u2029]*/g;
const escapeOrBreakRun =
  /\\(?:\r\n|[\r\n\x85\u2028\u2029])[ \t\r\n\x85\u2028\u2029]*|\\[^]|[ \t]*(?:\r\n|[\r\n\x85\u2028\u2029])[ \t\r\n\x85\u2028\u2029]*/g;

/** Whether `text` contains U+0085, U+2028 or U+2029. */
export function hasOldLineBreak(text: string): boolean {
  return oldLineBreak.test(text);
}

/** True if a double-quoted scalar has an escaped line break. */
export function hasEscapedLineBreak(rawText: string): boolean {
  return /\\[\r\n]/.test(rawText);
}

/** The value of a quoted scalar, with its line breaks folded as PyYAML folds them. */
export function foldedAsPyYaml(rawText: string, event: ScalarEvent): string {
  if (event.style === SCALAR_STYLE.SINGLE_QUOTED)
    return rawText.replace(breakRun, folded).replaceAll("''", "'");
  const escaped = rawText.replace(escapeOrBreakRun, (match) => {
    if (!match.startsWith('\\')) return inEscapes(folded(match));
    return breaksOf(match).length === 0 ? match : inEscapes(breaksOf(match).slice(1).join(''));
  });
  return getScalarValue(escaped, {
    ...event,
    valueStart: 0,
    valueEnd: escaped.length,
    fast: false,
  });
}

/**
 * Reports the first U+0085, U+2028 or U+2029 outside quotes. A lenient build has parsed them as line
 * feeds, which only changes the value if one of the last two is inside a scalar.
 */
export function findOldLineBreak({
  source,
  text,
  events,
  isLenient,
}: {
  readonly source: Source;
  readonly text: string;
  readonly events: readonly (Event | undefined)[];
  readonly isLenient: boolean;
}): Diagnostic | undefined {
  const scalars = events.filter((event) => event?.type === EVENT_ID.SCALAR);
  let index = 0;
  for (const match of (isLenient ? source.text : text).matchAll(/[\x85\u2028\u2029]/g)) {
    while ((scalars[index]?.valueEnd ?? Infinity) <= match.index) index++;
    const next = scalars[index];
    const scalar = next !== undefined && next.valueStart <= match.index ? next : undefined;
    if (scalar !== undefined && isQuoted(scalar)) continue;
    if (isLenient && (scalar === undefined || match[0] === '\x85')) continue;
    const name = `U+${match[0].charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}`;
    return diagnostic(
      'syntax/invalid',
      { source, start: match.index, end: match.index + 1 },
      `unexpected character ${name} outside quotes: Ansible reads it as a line break`,
      { help: `remove it, or write \`\\u${name.slice(2).toLowerCase()}\` inside double quotes` },
    );
  }
  return undefined;
}

function isQuoted(event: ScalarEvent): boolean {
  return event.style === SCALAR_STYLE.SINGLE_QUOTED || event.style === SCALAR_STYLE.DOUBLE_QUOTED;
}

/**
 * Folds a run of line breaks. A lone line feed becomes a space. If a longer run starts with a line
 * feed, that line feed is dropped.
 */
function folded(run: string): string {
  const breaks = breaksOf(run);
  if (breaks[0] !== '\n') return breaks.join('');
  return breaks.length === 1 ? ' ' : breaks.slice(1).join('');
}

function breaksOf(run: string): string[] {
  return (run.match(anyLineBreak) ?? []).map((lineBreak) =>
    /[\u2028\u2029]/.test(lineBreak) ? lineBreak : '\n',
  );
}

function inEscapes(text: string): string {
  return text
    .replaceAll(' ', '\\ ')
    .replaceAll('\n', '\\n')
    .replaceAll('\u2028', '\\L')
    .replaceAll('\u2029', '\\P');
}
