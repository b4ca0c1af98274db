/**
 * Parses a regular expression in the syntax of Python's `re`. Patterns that Python rejects cause
 * errors of kind `value`. The few unsupported features (`\N{…}`, the `L` flag) cause errors of kind
 * `unsupported`.
 */
import { fail } from '../error.js';
import { parseClass, parseEscape } from './escapes.js';
import { literal, type Flags, type Pattern } from './pattern.js';
import { failSyntax, groupIndex, next, reference, type RegexReader } from './reader.js';
import { fixedWidth } from './width.js';

export interface Syntax {
  readonly pattern: Pattern;
  readonly groups: number;
  readonly names: ReadonlyMap<string, number>;
}

export function parseRegex(text: string, flags: Flags): Syntax {
  if (text.length > 5_000) fail('limit', 'the regular expression has more than 5000 characters');
  const reader: RegexReader = {
    chars: Array.from(text),
    index: 0,
    flags,
    groups: 0,
    open: new Set(),
    names: new Map(),
    depth: 0,
    conditions: [],
  };
  const global = /^\(\?([aiLmsux]+)\)/.exec(text);
  if (global !== null) {
    reader.index = global[0].length;
    reader.flags = withFlags(reader.flags, global[1] ?? '', true);
  }
  const pattern = parseChoice(reader);
  if (reader.index < reader.chars.length) failSyntax(reader, 'unbalanced parenthesis');
  const absent = reader.conditions.find((index) => index > reader.groups);
  if (absent !== undefined) failSyntax(reader, `invalid group reference ${absent}`);
  return { pattern, groups: reader.groups, names: reader.names };
}

function withFlags(flags: Flags, letters: string, on: boolean): Flags {
  if (letters.includes('L'))
    fail('unsupported', 'the regular-expression flag `L` is not supported');
  const changed = { ...flags };
  for (const letter of letters) {
    if (letter === 'u') changed.a = false;
    else if (letter === 'i' || letter === 'm' || letter === 's' || letter === 'x' || letter === 'a')
      changed[letter] = on;
  }
  return changed;
}

function parseChoice(reader: RegexReader): Pattern {
  reader.depth += 1;
  if (reader.depth > 50) fail('limit', 'the regular expression is nested more than 50 levels deep');
  const options = [parseSequence(reader)];
  while (next(reader) === '|') {
    reader.index += 1;
    options.push(parseSequence(reader));
  }
  reader.depth -= 1;
  const only = options[0];
  return options.length === 1 && only !== undefined ? only : { type: 'choice', options };
}

function parseSequence(reader: RegexReader): Pattern {
  const parts: Pattern[] = [];
  for (
    let char = next(reader);
    char !== undefined && char !== '|' && char !== ')';
    char = next(reader)
  ) {
    if (reader.flags.x && skipVerbose(reader, char)) continue;
    const part = parseAtom(reader, char);
    if (part !== undefined) parts.push(parseRepeats(reader, part));
  }
  const only = parts[0];
  return parts.length === 1 && only !== undefined ? only : { type: 'sequence', parts };
}

/** In verbose mode, whitespace and comments are ignored. */
function skipVerbose(reader: RegexReader, char: string): boolean {
  if (/\s/.test(char)) {
    reader.index += 1;
    return true;
  }
  if (char !== '#') return false;
  while (reader.index < reader.chars.length && next(reader) !== '\n') reader.index += 1;
  return true;
}

function parseAtom(reader: RegexReader, char: string): Pattern | undefined {
  const { flags } = reader;
  if (char === '(') return parseGroup(reader);
  if (char === '[') return parseClass(reader);
  if (char === '\\') return parseEscape(reader);
  if (char === '*' || char === '+' || char === '?') return failSyntax(reader, 'nothing to repeat');
  if (char === '{' && quantifier(reader) !== undefined)
    return failSyntax(reader, 'nothing to repeat');
  reader.index += 1;
  switch (char) {
    case '.':
      return { type: 'character', test: flags.s ? () => true : (code) => code !== 10 };
    case '^':
      return { type: 'edge', edge: flags.m ? 'line start' : 'start', ascii: false };
    case '$':
      return { type: 'edge', edge: flags.m ? 'line end' : 'end', ascii: false };
    default:
      return literal(char.codePointAt(0) ?? 0, flags);
  }
}

function quantifier(reader: RegexReader): { min: number; max: number; length: number } | undefined {
  const text = reader.chars.slice(reader.index, reader.index + 24).join('');
  const match = /^(?:([*+?])|\{(?:(\d+)|(\d*),(\d*))\})/.exec(text);
  if (match === null) return undefined;
  const [fullMatch, sign, exact, from, to] = match;
  const length = fullMatch.length;
  if (sign !== undefined)
    return { min: sign === '+' ? 1 : 0, max: sign === '?' ? 1 : Infinity, length };
  if (exact !== undefined) return { min: Number(exact), max: Number(exact), length };
  const min = from === undefined || from === '' ? 0 : Number(from);
  const max = to === undefined || to === '' ? Infinity : Number(to);
  if (max < min) return failSyntax(reader, 'min repeat greater than max repeat');
  return { min, max, length };
}

/** The modes selected by a quantifier's suffix. */
const repeatModes: Readonly<Record<string, 'lazy' | 'possessive'>> = {
  '?': 'lazy',
  '+': 'possessive',
};

function parseRepeats(reader: RegexReader, body: Pattern): Pattern {
  while (reader.flags.x && skipVerbose(reader, next(reader) ?? '')) continue;
  const bounds = quantifier(reader);
  if (bounds === undefined) return body;
  if (body.type === 'edge') return failSyntax(reader, 'nothing to repeat');
  reader.index += bounds.length;
  const mode = repeatModes[next(reader) ?? ''] ?? 'greedy';
  if (mode !== 'greedy') reader.index += 1;
  if (quantifier(reader) !== undefined) return failSyntax(reader, 'multiple repeat');
  const repeat: Pattern = {
    type: 'repeat',
    body,
    min: bounds.min,
    max: bounds.max,
    mode: mode === 'possessive' ? 'greedy' : mode,
  };
  return mode === 'possessive' ? { type: 'atomic', body: repeat } : repeat;
}

function parseGroup(reader: RegexReader): Pattern | undefined {
  const rest = reader.chars.slice(reader.index, reader.index + 300).join('');
  const start = reader.index;
  const named = /^\(\?P<([^>)]*)>/.exec(rest);
  if (named !== null) return capture(reader, named[0].length, named[1]);
  const backreference = /^\(\?P=([^)]*)\)/.exec(rest);
  if (backreference !== null) {
    reader.index += backreference[0].length;
    return reference(reader, backreference[1] ?? '');
  }
  const condition = /^\(\?\(([^)]*)\)/.exec(rest);
  if (condition !== null) return parseCondition(reader, condition[0].length, condition[1] ?? '');
  const look = /^\(\?(<?)([=!])/.exec(rest);
  if (look !== null) {
    reader.index += look[0].length;
    const body = parseGroupBody(reader, start);
    const ahead = look[1] === '';
    return {
      type: 'look',
      ahead,
      negative: look[2] === '!',
      width: ahead
        ? 0
        : (fixedWidth(body) ?? failSyntax(reader, 'look-behind requires fixed-width pattern')),
      body,
    };
  }
  if (rest.startsWith('(?#')) {
    while (next(reader) !== undefined && next(reader) !== ')') reader.index += 1;
    if (next(reader) === undefined) return failSyntax(reader, 'missing ), unterminated comment');
    reader.index += 1;
    return undefined;
  }
  const scoped = /^\(\?([aiLmsux]*)(?:-([imsx]+))?:/.exec(rest);
  if (scoped !== null) {
    const outer = reader.flags;
    reader.flags = withFlags(withFlags(outer, scoped[1] ?? '', true), scoped[2] ?? '', false);
    reader.index += scoped[0].length;
    const body = parseGroupBody(reader, start);
    reader.flags = outer;
    return { type: 'sequence', parts: [body] };
  }
  if (rest.startsWith('(?>')) {
    reader.index += 3;
    return { type: 'atomic', body: parseGroupBody(reader, start) };
  }
  if (/^\(\?[aiLmsux]+\)/.test(rest))
    return failSyntax(reader, 'global flags not at the start of the expression');
  if (rest.startsWith('(?')) return failSyntax(reader, `unknown extension ?${rest[2] ?? ''}`);
  return capture(reader, 1, undefined);
}

function capture(reader: RegexReader, length: number, name: string | undefined): Pattern {
  const start = reader.index;
  if (name !== undefined && !/^[\p{L}_][\p{L}\p{N}_]*$/u.test(name))
    return failSyntax(reader, `bad character in group name '${name}'`);
  reader.index += length;
  reader.groups += 1;
  const index = reader.groups;
  if (name !== undefined) {
    if (reader.names.has(name)) return failSyntax(reader, `redefinition of group name '${name}'`);
    reader.names.set(name, index);
  }
  reader.open.add(index);
  const body = parseGroupBody(reader, start);
  reader.open.delete(index);
  return { type: 'group', index, body };
}

function parseGroupBody(reader: RegexReader, start: number): Pattern {
  const body = parseChoice(reader);
  if (next(reader) !== ')') {
    reader.index = start;
    return failSyntax(reader, 'missing ), unterminated subpattern');
  }
  reader.index += 1;
  return body;
}

function parseCondition(reader: RegexReader, length: number, name: string): Pattern {
  const start = reader.index;
  const index = /^[1-9]\d{0,2}$/.test(name) ? Number(name) : groupIndex(reader, name);
  reader.conditions.push(index);
  reader.index += length;
  const body = parseGroupBody(reader, start);
  const options = body.type === 'choice' ? body.options : [body];
  const [yes, no] = options;
  if (yes === undefined || options.length > 2)
    return failSyntax(reader, 'conditional backref with more than two branches');
  return { type: 'condition', index, yes, no: no ?? { type: 'sequence', parts: [] } };
}
