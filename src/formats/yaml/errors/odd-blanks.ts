/**
 * Detects invisible or space-like characters that YAML treats as ordinary text. For example, a
 * no-break space neither ends a key after a colon nor counts as indentation. They are reported by
 * name, and only if they are unquoted and YAML expects a space; between the words of a value they
 * are fine.
 */
import type { Advice } from '../../../base/diagnostics/suggestion.js';
import { pushAll } from '../../../base/data/arrays.js';
import type { Span } from '../../../base/source/source.js';
import { diagnostic, type Diagnostic } from '../../../base/diagnostics/diagnostic.js';
import { writeText } from '../advice.js';
import type { Document, Entry, Node } from '../node.js';
import type { Explanation, ErrorContext } from './error-context.js';
import { isPlain } from '../source-text.js';

const names: ReadonlyMap<number, string> = new Map([
  [0xa0, 'NO-BREAK SPACE'],
  [0x1680, 'OGHAM SPACE MARK'],
  [0x180e, 'MONGOLIAN VOWEL SEPARATOR'],
  [0x2000, 'EN QUAD'],
  [0x2001, 'EM QUAD'],
  [0x2002, 'EN SPACE'],
  [0x2003, 'EM SPACE'],
  [0x2004, 'THREE-PER-EM SPACE'],
  [0x2005, 'FOUR-PER-EM SPACE'],
  [0x2006, 'SIX-PER-EM SPACE'],
  [0x2007, 'FIGURE SPACE'],
  [0x2008, 'PUNCTUATION SPACE'],
  [0x2009, 'THIN SPACE'],
  [0x200a, 'HAIR SPACE'],
  [0x200b, 'ZERO WIDTH SPACE'],
  [0x202f, 'NARROW NO-BREAK SPACE'],
  [0x205f, 'MEDIUM MATHEMATICAL SPACE'],
  [0x2060, 'WORD JOINER'],
  [0x3000, 'IDEOGRAPHIC SPACE'],
  [0xfeff, 'ZERO WIDTH NO-BREAK SPACE (byte-order mark)'],
]);

const odd = '[\\xa0\\u1680\\u180e\\u2000-\\u200b\\u202f\\u205f\\u2060\\u3000\\ufeff]';
const anyOdd = new RegExp(odd);

/**
 * A position at which these characters are reported. `pattern` captures the preceding text and the
 * characters themselves; `where` describes the position in messages.
 */
type BlankPosition = readonly [pattern: RegExp, where: string];

const afterDash: BlankPosition = [
  new RegExp(`^(-)(${odd}+)`),
  'after `-`, where YAML expects a space',
];
const afterColon: BlankPosition = [
  new RegExp(`^([^\\s:#"'][^\\r\\n:#"']*:)(${odd}+)`),
  'after `:`, where YAML expects a space',
];
const atStart = (location: string): BlankPosition => [new RegExp(`^()(${odd}+)`), location];
const atEnd = (noun: string): BlankPosition => [
  new RegExp(`^(.*?)(${odd}+)$`, 's'),
  `at the end of an unquoted ${noun}`,
];
const beforeHash: BlankPosition = [
  new RegExp(`^([^#]*?)(${odd}+)(?=#)`, 's'),
  'before `#`, which starts a comment only after a space',
];
const inKey: BlankPosition = [/^(.*?)([\u200b\u2060\ufeff]+)/s, 'inside an unquoted key'];
const inIndentation = 'in the indentation, where YAML expects spaces';

/** An unquoted run of space-like characters. */
export interface OddBlank extends Span {
  /** The key or value that contains them, according to YAML. */
  readonly scalar: Span;
  readonly message: string;
}

/** Finds all runs in a document, in source order. Aliased values are visited once. */
export function findOddBlanks({ source, root }: Document): readonly OddBlank[] {
  if (root === undefined || !anyOdd.test(source.text)) return [];
  const blanksByStart = new Map<number, OddBlank>();
  const done = new Set<Node>();
  const stack: Node[] = [root];
  const add = (blank: OddBlank): void => void blanksByStart.set(blank.start, blank);
  for (let node = stack.pop(); node !== undefined; node = stack.pop()) {
    if (done.has(node)) continue;
    done.add(node);
    if (node.kind === 'map') {
      for (const entry of node.entries) {
        inPlainKey(entry).forEach(add);
        stack.push(entry.value);
      }
    } else if (node.kind === 'list') pushAll(stack, node.items);
    else if (isPlain(node)) inPlainValue(node).forEach(add);
  }
  return [...blanksByStart.values()].sort((left, right) => left.start - right.start);
}

/** Warns about a run that causes no error and may be intentional. */
export function warnOfOddBlank(blank: OddBlank): Diagnostic {
  return diagnostic('syntax/odd-space', blank, blank.message, { help });
}

/** Replaces errors caused by space-like characters with errors about the characters themselves. */
export function withoutOddBlanks(
  document: Document,
  faults: readonly Diagnostic[],
): readonly Diagnostic[] {
  if (faults.length === 0) return faults;
  const blanks = findOddBlanks(document);
  const causes = blanks.filter(({ scalar }) => faults.some(({ span }) => overlap(span, scalar)));
  if (causes.length === 0) return faults;
  return [
    ...causes.map((blank) => diagnostic('syntax/invalid-space', blank, blank.message, { help })),
    ...faults.filter(({ span }) => causes.every(({ scalar }) => !overlap(span, scalar))),
  ];
}

function overlap(left: Span, right: Span): boolean {
  return left.start < right.end && right.start < left.end;
}

const help: Advice = {
  text: 'use ordinary spaces, or quote the text if the character is intended',
  suggestionsAt: (span) => writeText(' '.repeat(span.end - span.start)).suggestionsAt(span),
};

function inPlainKey(key: Entry): readonly OddBlank[] {
  const { source, start, end } = key;
  const text = source.text.slice(start, end);
  if (/^["']/.test(text) || !anyOdd.test(text)) return [];
  const location = isFirstOnLine(key) ? inIndentation : 'before a key, where YAML expects a space';
  return firstOf(key, text, [atStart(location), afterDash, afterColon, atEnd('key'), inKey]);
}

/**
 * Checks each line separately. If YAML does not recognize a line as a key, it appends the line to
 * the previous value.
 */
function inPlainValue(value: Span): readonly OddBlank[] {
  const { source, start, end } = value;
  const text = source.text.slice(start, end);
  if (!anyOdd.test(text)) return [];
  const isFirst = isFirstOnLine(value);
  const positions = [
    afterDash,
    ...(isFirst ? [afterColon] : []),
    atStart(isFirst ? inIndentation : 'at the start of an unquoted value'),
    beforeHash,
  ];
  let offset = 0;
  const lineBlanks = text.split(/(?<=\n)/).flatMap((line) => {
    const indent = /^[ \t]*/.exec(line)?.[0].length ?? 0;
    const lineSpan = { ...value, start: start + offset + indent };
    offset += line.length;
    return firstOf(lineSpan, line.slice(indent), positions);
  });
  const blanks = lineBlanks.length > 0 ? lineBlanks : firstOf(value, text, [atEnd('value')]);
  return blanks.map((blank) => ({ ...blank, scalar: { source, start, end } }));
}

function firstOf(
  scalar: Span,
  text: string,
  positions: readonly BlankPosition[],
): readonly OddBlank[] {
  for (const [pattern, location] of positions) {
    const match = pattern.exec(text);
    if (match?.[1] === undefined || match[2] === undefined) continue;
    const start = scalar.start + match[1].length;
    const { source } = scalar;
    return [
      {
        source,
        start,
        end: start + match[2].length,
        scalar,
        message: `unexpected character ${nameOf(match[2])} ${location}`,
      },
    ];
  }
  return [];
}

/** Whether only blanks and list dashes precede the span on its line. */
function isFirstOnLine({ source: { text }, start }: Span): boolean {
  const lineStart = start === 0 ? 0 : Math.max(text.lastIndexOf('\n', start - 1) + 1, start - 200);
  return /^[ \t]*(?:- +)*$/.test(text.slice(lineStart, start));
}

/** "U+00A0 NO-BREAK SPACE", and how many such characters there are. */
function nameOf(blanks: string): string {
  const code = blanks.charCodeAt(0);
  const name = `U+${code.toString(16).toUpperCase().padStart(4, '0')} ${names.get(code) ?? ''}`;
  return blanks.length === 1 ? name : `${name} (the first of ${blanks.length})`;
}

/**
 * Explains a parse error caused by a space-like character on the failing line or the lines directly
 * above it.
 */
export function explainOddBlank({
  text,
  refusal,
  lineStart,
}: ErrorContext): Explanation | undefined {
  const blankMatch = new RegExp(`^${odd}+`).exec(text.slice(refusal.offset, refusal.offset + 20));
  let earliest: Explanation | undefined;
  for (let start = lineStart; ; start = startOfPreviousLine(text, start)) {
    const line = text.slice(start, start + 400).split('\n', 1)[0] ?? '';
    const blank = oddBlankOfLine(line, start);
    if (blank === undefined && (start < lineStart || earliest !== undefined)) break;
    earliest = blank ?? earliest;
    if (start === 0) break;
  }
  if (earliest !== undefined || blankMatch === null) return earliest;
  const end = refusal.offset + blankMatch[0].length;
  return explanation(
    refusal.offset,
    end,
    `unexpected character ${nameOf(blankMatch[0])} where YAML expects a space`,
  );
}

function startOfPreviousLine(text: string, start: number): number {
  return start < 2 ? 0 : text.lastIndexOf('\n', start - 2) + 1;
}

function oddBlankOfLine(line: string, lineStart: number): Explanation | undefined {
  const indent = /^[ \t]*(?:- +)*/.exec(line)?.[0].length ?? 0;
  const quotedKey: BlankPosition = [
    new RegExp(`^((?:"[^"\\\\]*"|'[^']*') *:)(${odd}+)`),
    afterColon[1],
  ];
  const inBrackets: BlankPosition = [
    new RegExp(`^([^#"']*[,[{] *)(${odd}+)(?=[[{"'])`),
    'in brackets, where YAML expects a space',
  ];
  const positions = [atStart(inIndentation), afterDash, afterColon, quotedKey, inBrackets];
  for (const [pattern, location] of positions) {
    const match = pattern.exec(line.slice(indent));
    if (match?.[1] === undefined || match[2] === undefined) continue;
    const start = lineStart + indent + match[1].length;
    return explanation(
      start,
      start + match[2].length,
      `unexpected character ${nameOf(match[2])} ${location}`,
    );
  }
  return undefined;
}

function explanation(start: number, end: number, message: string): Explanation {
  return { start, end, message, help, code: 'syntax/invalid-space' };
}
