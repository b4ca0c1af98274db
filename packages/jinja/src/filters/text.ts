/** Filters for text. Other values are converted with `str()` first, if Jinja2 does so. */
import type { BoundArguments, Definition, Definitions } from '../bind.js';
import { fail } from '../error.js';
import { formatPercent } from '../format/percent.js';
import { checkText } from '../limits.js';
import * as text from '../methods/text.js';
import { ownEntry } from '../own-entry.js';
import { str } from '../repr.js';
import { characters, textLength, requireDefined, type Run } from '../run.js';
import { dictOf, isDict, isInt, isObject, list, tuple, typeName, type Value } from '../values.js';
import { expectedType } from '../problems.js';

function coercingFilter(
  signature: string,
  description: string,
  change: (self: string, args: BoundArguments, run: Run) => Value,
): Definition {
  return { signature, description, run: (run, value, args) => change(str(run, value), args, run) };
}

/** Defines a filter that calls a str method, and therefore fails on other types. */
function stringFilter(
  signature: string,
  description: string,
  change: (self: string, args: BoundArguments, run: Run) => Value,
): Definition {
  return {
    signature,
    description,
    run: (run, value, args) =>
      typeof value === 'string'
        ? change(value, args, run)
        : fail('type', `the value must be a str, not ${typeName(value)}`, {
            problem: expectedType('a string', value),
          }),
  };
}

function optional(args: BoundArguments, name: string): string | undefined {
  const argument = args.passed(name);
  return argument === undefined || requireDefined(argument) === null ? undefined : args.text(name);
}

const wordStart = /([-\s({[<]+)/u;

function titleWords(self: string): string {
  return self
    .split(wordStart)
    .map((part) => {
      const [first = '', ...rest] = characters(part);
      return first.toUpperCase() + rest.join('').toLowerCase();
    })
    .join('');
}

function indent(self: string, args: BoundArguments): string {
  const indentation = indentationOf(args.or('width', 4n));
  const lines = text.splitLines(`${self}\n`);
  checkText(self.length + lines.length * indentation.length);
  const blank = args.flag('blank');
  const body = lines
    .map((line, index) => (index > 0 && (blank || line !== '') ? indentation + line : line))
    .join('\n');
  return args.flag('first') ? indentation + body : body;
}

function indentationOf(width: Value): string {
  if (typeof width === 'string') return width;
  return isInt(width)
    ? ' '.repeat(checkWidth(Number(width)))
    : fail('type', 'argument `width` must be an int or a str');
}

function checkWidth(width: number): number {
  checkText(width);
  return Math.max(0, width);
}

function truncate(_run: Run, value: Value, args: BoundArguments): Value {
  const length = Number(args.int('length', 255n));
  const end = args.text('end', '...');
  const leeway =
    args.passed('leeway') === undefined || args.passed('leeway') === null
      ? 5
      : Number(args.int('leeway'));
  if (length < textLength(end))
    return fail('value', `expected length >= ${textLength(end)}, got ${length}`);
  if (leeway < 0) return fail('value', `expected leeway >= 0, got ${leeway}`);
  const size = itemCount(value);
  if (size !== undefined && size <= length + leeway) return value;
  if (typeof value !== 'string')
    return fail('type', `the value must be a str, not ${typeName(value)}`, {
      problem: expectedType('a string', value),
    });
  const chars = characters(value);
  if (chars.length <= length + leeway) return value;
  const cut = chars.slice(0, length - textLength(end)).join('');
  if (args.flag('killwords')) return cut + end;
  const space = cut.lastIndexOf(' ');
  return (space < 0 ? cut : cut.slice(0, space)) + end;
}

function itemCount(value: Value): number | undefined {
  if (isObject(value) && 'items' in value) return value.items.length;
  return isDict(value) ? value.entries.size : undefined;
}

function wordWrap(self: string, args: BoundArguments): string {
  const width = Number(args.int('width', 79n));
  if (width <= 0) return fail('value', `invalid width ${width} (must be > 0)`);
  const breakWords = args.flag('break_long_words', true);
  const hyphens = args.flag('break_on_hyphens', true);
  const joiner = optional(args, 'wrapstring') ?? '\n';
  const lines = text.splitLines(self).flatMap((line) => {
    const wrapped = wrapLine(line, width, breakWords, hyphens);
    return wrapped.length === 0 ? '' : wrapped;
  });
  checkText(lines.reduce((sum, line) => sum + line.length + joiner.length, -joiner.length));
  return lines.join(joiner);
}

/** Python's textwrap for one line: words and spaces are packed greedily. */
function wrapLine(line: string, width: number, breakWords: boolean, hyphens: boolean): string[] {
  const chunks = chunksOf(line, hyphens).reverse();
  const lines: string[] = [];
  while (chunks.length > 0) {
    if (lines.length > 0 && chunks.at(-1)?.trim() === '') chunks.pop();
    const current: string[] = [];
    let length = 0;
    for (
      let chunk = chunks.at(-1);
      chunk !== undefined && fits(chunk, width - length);
      chunk = chunks.at(-1)
    ) {
      current.push(chunk);
      length += textLength(chunk);
      chunks.pop();
    }
    const long = chunks.at(-1);
    if (long !== undefined && !fits(long, width)) {
      if (breakWords) {
        const start = startOf(long, width - length, hyphens);
        current.push(start);
        chunks[chunks.length - 1] = long.slice(start.length);
      } else if (current.length === 0) {
        current.push(long);
        chunks.pop();
      }
    }
    if (current.at(-1)?.trim() === '') current.pop();
    if (current.length > 0) lines.push(current.join(''));
  }
  return lines;
}

/** Whether a word has at most `room` characters. Avoids scanning very long words. */
function fits(word: string, room: number): boolean {
  return word.length <= 2 * room && textLength(word) <= room;
}

/** The part of a word that fits into the line, or the part up to the last hyphen in it. */
function startOf(word: string, room: number, hyphens: boolean): string {
  const start = characters(word.slice(0, 2 * room)).slice(0, room);
  const hyphen = hyphens && !fits(word, room) ? start.lastIndexOf('-') : -1;
  return hyphen > 0 && start.slice(0, hyphen).some((char) => char !== '-')
    ? start.slice(0, hyphen + 1).join('')
    : start.join('');
}

/**
 * Matches the points at which Python's `textwrap` splits a line. The lookbehinds skip positions
 * inside a word, where no match can start.
 */
const hyphenated =
  /(\s+|(?:(?<![^\s\w])[^\s\w]+|(?<!\w))\w+[^0-9\W]-(?=\w+[^0-9\W])|(?<=[\w!"'&.,?])-{2,}(?=\w))/u;

function chunksOf(line: string, hyphens: boolean): string[] {
  const chunks = hyphens ? line.split(hyphenated) : line.split(/(\s+)/u);
  return chunks.filter((chunk) => chunk !== '');
}

function format(run: Run, value: Value, args: BoundArguments): Value {
  if (args.rest.length > 0 && args.named.size > 0)
    return fail('value', "can't handle positional and keyword arguments at the same time");
  const values = args.named.size > 0 ? dictOf(args.named) : tuple(args.rest);
  return formatPercent(run, str(run, value), values);
}

function replace(self: string, args: BoundArguments): string {
  const count = args.or('count', null);
  return text.replace(
    self,
    args.asText('old'),
    args.asText('new'),
    count === null ? -1 : Number(args.int('count')),
  );
}

function center(self: string, args: BoundArguments): string {
  const width = Number(args.int('width', 80n));
  checkText(width);
  return text.center(self, width, ' ');
}

function split(self: string, args: BoundArguments): Value {
  return list(text.split(self, optional(args, 'sep'), Number(args.int('maxsplit', -1n))));
}

const styles: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  plain: { decoration: '# ' },
  erlang: { decoration: '% ' },
  c: { decoration: '// ' },
  cblock: { beginning: '/*', decoration: ' * ', end: ' */' },
  xml: { beginning: '<!--', decoration: ' - ', end: '-->' },
};

function comment(self: string, args: BoundArguments): string {
  const name = args.text('style', 'plain');
  const style =
    ownEntry(styles, name) ??
    fail(
      'value',
      `unknown comment style \`${name}\``,
      `expected one of ${Object.keys(styles).join(', ')}`,
    );
  const option = (key: string, missing: string): string =>
    args.passed(key) === undefined ? (style[key] ?? missing) : args.text(key);
  const decoration = option('decoration', '');
  const newline = option('newline', '\n');
  const bare = text.strip(decoration, undefined, 'right');
  const edge = (key: 'prefix' | 'postfix'): { text: string; count: number } => ({
    text: option(key, bare),
    count: Math.max(0, Number(args.int(`${key}_count`, 1n))),
  });
  const prefix = edge('prefix');
  const postfix = edge('postfix');
  checkText(
    prefix.count * (prefix.text.length + newline.length) +
      postfix.count * (postfix.text.length + newline.length),
  );
  const beginning = option('beginning', '');
  const end = option('end', '');
  const line = ['', newline].includes(prefix.text) ? prefix.text : prefix.text + newline;
  const lines = newline === '' ? self : text.replace(self, newline, newline + decoration, -1);
  const body = text.replace(decoration + lines, decoration + newline, bare + newline, -1);
  return [
    beginning === '' ? '' : beginning + newline,
    line.repeat(prefix.count),
    body,
    `${newline}${postfix.text}`.repeat(postfix.count),
    end === '' ? '' : newline + end,
  ].join('');
}

function quote(run: Run, value: Value): Value {
  if (value === null) return "''";
  const words = str(run, value);
  if (words === '') return "''";
  return /[^\w@%+=:,./-]/.test(words) ? `'${words.replaceAll("'", "'\"'\"'")}'` : words;
}

export const textFilters: Definitions = {
  upper: coercingFilter('', 'upper case', (self) => self.toUpperCase()),
  lower: coercingFilter('', 'lower case', (self) => self.toLowerCase()),
  capitalize: coercingFilter('', 'first character upper case, the rest lower', text.capitalize),
  title: coercingFilter('', 'every word capitalized', titleWords),
  trim: coercingFilter('chars?', 'without leading and trailing whitespace', (self, args) =>
    text.strip(self, optional(args, 'chars')),
  ),
  string: coercingFilter('', 'as text', (self) => self),
  replace: coercingFilter('old new count?', 'with a substring replaced', replace),
  center: coercingFilter('width?', 'centred in a width', center),
  wordcount: coercingFilter('', 'the number of words', (self) =>
    BigInt(self.match(/[\p{L}\p{N}_]+/gu)?.length ?? 0),
  ),
  indent: stringFilter('width? first? blank?', 'with indented lines', indent),
  truncate: {
    signature: 'length? killwords? end? leeway?',
    description: 'truncated to a length',
    run: truncate,
  },
  wordwrap: stringFilter(
    'width? break_long_words? wrapstring? break_on_hyphens?',
    'wrapped to a width',
    wordWrap,
  ),
  format: { signature: '* **', description: 'values in a printf-style format', run: format },
  split: stringFilter('sep? maxsplit?', 'the parts between separators', split),
  comment: stringFilter(
    'style? newline? beginning? prefix? prefix_count? decoration? postfix? postfix_count? end?',
    'as a comment',
    comment,
  ),
  quote: { signature: '', description: 'quoted for a shell', run: quote },
};
