/**
 * Shell globs as in Python's `fnmatch`, which Ansible uses for names of hosts and groups: `*`, `?`, `[abc]`, `[a-z]`,
 * `[!abc]`. A bracket that is not closed is literal. Case-sensitive; `*` matches every character. The time is linear in
 * the length of the text, regardless of the number of `*`.
 */
import { compilePattern } from '../types/pattern/pattern.js';

const anything = '[^]*';

/** Whether the whole string matches the glob. */
export type Matches = (text: string) => boolean;

/** Compiles a glob into a matching function. */
export function compileGlob(glob: string): Matches {
  const characters = Array.from(glob);
  if (!characters.some((character) => character === '*' || character === '?' || character === '['))
    return (text) => text === glob;
  const lastClosing = characters.lastIndexOf(']');
  let pattern = '';
  for (let index = 0; index < characters.length; index++) {
    const character = characters[index] ?? '';
    const end =
      character === '[' && index < lastClosing ? endOfClass(characters, index + 1) : undefined;
    if (character === '*') pattern += characters[index - 1] === '*' ? '' : anything;
    else if (character === '?') pattern += '[^]';
    else if (end === undefined) pattern += escaped(character);
    else {
      pattern += classPattern(characters.slice(index + 1, end));
      index = end;
    }
  }
  const compiled = compilePattern(`^${pattern}$`);
  return (text) => compiled.test(text);
}

/** The index of the closing bracket. A `]` at the start, or after `!` at the start, is a member of the class. */
function endOfClass(characters: readonly string[], start: number): number | undefined {
  let index = start;
  if (characters[index] === '!') index++;
  if (characters[index] === ']') index++;
  const end = characters.indexOf(']', index);
  return end < 0 ? undefined : end;
}

/** Translates the characters between the brackets into a regular expression class. */
function classPattern(characters: readonly string[]): string {
  const isNegated = characters[0] === '!';
  const members = rangesOf(isNegated ? characters.slice(1) : characters);
  return `[${isNegated ? '^' : ''}${members.map(([from, to]) => (from === to ? escaped(from) : `${escaped(from)}-${escaped(to)}`)).join('')}]`;
}

/** Single characters and ranges. A range in reverse order is empty. */
function rangesOf(characters: readonly string[]): (readonly [string, string])[] {
  const ranges: (readonly [string, string])[] = [];
  for (let index = 0; index < characters.length; index++) {
    const from = characters[index] ?? '';
    const to = characters[index + 2];
    if (characters[index + 1] !== '-' || to === undefined) {
      ranges.push([from, from]);
      continue;
    }
    if ((from.codePointAt(0) ?? 0) <= (to.codePointAt(0) ?? 0)) ranges.push([from, to]);
    index += 2;
  }
  return ranges;
}

function escaped(character: string): string {
  if (/^[\p{L}\p{N}_]$/u.test(character)) return character;
  return `\\u{${(character.codePointAt(0) ?? 0).toString(16)}}`;
}
