/**
 * Explains parse errors caused by reserved first characters, tabs, unquoted templates and
 * directives.
 */
import { quoteValue } from '../advice.js';
import type { Explanation, ErrorContext } from './error-context.js';

/** Rules examine at most this much of a line, so that huge lines stay cheap. */
const maxScanLength = 400;

/** Explains a tab in the indentation. */
export function explainTab({
  text,
  refusal,
  yamlRefusal,
  lineStart,
  contentStart,
}: ErrorContext): Explanation | undefined {
  if (!refusal.reason.startsWith('tab characters') && yamlRefusal?.code !== 'TAB_AS_INDENT')
    return undefined;
  const from = refusal.reason.startsWith('tab characters')
    ? refusal.offset
    : (yamlRefusal?.offset ?? lineStart);
  const tab = text.indexOf('\t', Math.min(lineStart, from));
  if (tab < 0 || tab >= Math.max(contentStart, from + 1)) return undefined;
  const length = /^\t+/.exec(text.slice(tab))?.[0].length ?? 1;
  return {
    start: tab,
    end: tab + length,
    message: 'the indentation contains a tab',
    help: 'indent with spaces',
  };
}

/** `{{ … }}` or `{% … %}` without quotes, as the value of a key, an item of a list, or inside brackets. */
export function explainTemplate(context: ErrorContext): Explanation | undefined {
  const { text, refusal, lineStart } = context;
  const previousStart = text.lastIndexOf('\n', lineStart - 2) + 1;
  return (
    templateIn(text, lineStart, context.lineEnd, refusal.offset) ??
    templateIn(text, previousStart, lineStart, refusal.offset)
  );
}

function templateIn(
  text: string,
  start: number,
  end: number,
  offset: number,
): Explanation | undefined {
  const line = text.slice(start, Math.min(end, start + maxScanLength)).trimEnd();
  const value = /^(\s*(?:- +)*(?:[^\s#'"{}[\],][^#'"{}]*?:\s+)?)(\{[{%#].*)$/.exec(line);
  if (value?.[1] !== undefined && value[2] !== undefined && start + value[1].length <= offset) {
    return template(start + value[1].length, withoutComment(value[2]));
  }
  for (const match of line.matchAll(/(?<=[:,[]\s*)\{\{[^{}]*\}\}[^,\]}]*/g)) {
    const from = start + match.index;
    if (offset >= from && offset <= from + match[0].length)
      return template(from, match[0].trimEnd());
  }
  return undefined;
}

function template(start: number, value: string): Explanation {
  return {
    start,
    end: start + value.length,
    message: 'a value that starts with a template must be quoted',
    help: quoteValue(value, { isCertain: isWholeTemplate(value) }),
  };
}

/** False if the value ends inside a template, because a ` #` there was taken for a comment. */
function isWholeTemplate(value: string): boolean {
  return value.split('{').length === value.split('}').length;
}

/**
 * Explains a plain value that starts with `@`, a backtick, `%` or a comma, or with a lone `*` or
 * `&`.
 */
export function explainForbiddenStart({
  text,
  refusal,
  yamlRefusal,
  lineEnd,
}: ErrorContext): Explanation | undefined {
  const offset =
    yamlRefusal?.code === 'BAD_SCALAR_START' && yamlRefusal.offset > refusal.offset
      ? yamlRefusal.offset
      : refusal.offset;
  const first = text.charAt(offset);
  if (refusal.reason.startsWith('name of an a')) {
    const sign = text.charAt(offset - 1);
    return {
      start: offset - 1,
      end: offset,
      message: `\`${sign}\` starts an ${sign === '*' ? 'alias' : 'anchor'}, but no name follows`,
      help: 'quote the value if it is text',
    };
  }
  if (
    !'@`%,'.includes(first) ||
    first === '' ||
    (first === '%' && /[\r\n]|^$/.test(text.charAt(offset - 1)))
  )
    return undefined;
  if (first === ',' && !refusal.reason.startsWith('bad indentation')) return undefined;
  const value = withoutComment(text.slice(offset, Math.max(lineEnd, offset + 1)));
  const name = first === '`' ? 'a backtick' : `\`${first}\``;
  return {
    start: offset,
    end: offset + value.length,
    message: `a plain value cannot start with ${name}`,
    help: quoteValue(value),
  };
}

/** Explains an invalid `%` directive or an unknown YAML version. */
export function explainDirective({
  text,
  refusal,
  yamlRefusal,
}: ErrorContext): Explanation | undefined {
  if (!/directive|YAML version/.test(refusal.reason)) return undefined;
  const start =
    yamlRefusal?.code === 'BAD_DIRECTIVE'
      ? text.lastIndexOf('%', yamlRefusal.offset)
      : text.lastIndexOf('\n%', refusal.offset) + 1;
  const line = withoutComment(text.slice(Math.max(start, 0)).split(/[\r\n]/, 1)[0] ?? '');
  const span = { start: Math.max(start, 0), end: Math.max(start, 0) + line.length };
  if (refusal.reason.startsWith('unacceptable')) {
    return {
      ...span,
      message: 'the `%YAML` directive names a version that does not exist',
      help: 'remove the line',
    };
  }
  return {
    ...span,
    message: 'unknown YAML directive: YAML reads a line that starts with `%` as a directive',
    help: 'remove the line, or write `---` on the next line',
  };
}

const rewordings: readonly (readonly [RegExp, string, string])[] = [
  [
    /^a line break is expected/,
    'unexpected text after the header of a block scalar',
    'start the text on the next line',
  ],
  [
    /^bad explicit indentation|^repeat of/,
    'invalid header of a block scalar',
    'write `|` or `>`, then `-` or `+` if needed',
  ],
  [/^duplication of a tag/, 'a value has two tags', 'keep one of them'],
  [/^duplication of an anchor/, 'a value has two anchors', 'keep one of them'],
  [
    /^alias node should not/,
    'an alias cannot have a tag or an anchor',
    'set it on the value that the alias refers to',
  ],
  [/tag/, 'invalid tag', 'write `!` and a name, or quote the value if it is text'],
  [
    /^expected the node content/,
    'expected a value, got a comma',
    'remove the comma, or write the value before it',
  ],
];

/**
 * Explains a missing comma in brackets. If the parser stopped at a colon, points at the key before
 * it.
 */
export function explainComma({ text, refusal }: ErrorContext): Explanation | undefined {
  if (!refusal.reason.startsWith('missed comma')) return undefined;
  const bracketed = explainBracketInWord(text, refusal.offset);
  if (bracketed !== undefined) return bracketed;
  const key =
    text.charAt(refusal.offset) === ':'
      ? (/[^\s,[\]{}]+\s*$/.exec(
          text.slice(Math.max(0, refusal.offset - maxScanLength), refusal.offset),
        )?.[0].length ?? 0)
      : 0;
  return {
    start: refusal.offset - key,
    end: refusal.offset + 1,
    message: 'missing comma between two entries in brackets',
    help: 'put `,` between the entries, or quote the value',
  };
}

/** Explains a word such as `db[1:3]`, whose bracket opens a list inside other brackets. */
function explainBracketInWord(text: string, offset: number): Explanation | undefined {
  const before = /[^\s,[\]{}"']+$/.exec(text.slice(Math.max(0, offset - maxScanLength), offset));
  const after = /^(?:\[[^\s,[\]{}]*\][^\s,[\]{}]*)+/.exec(
    text.slice(offset, offset + maxScanLength),
  );
  if (before === null || after === null || before[0].endsWith(':')) return undefined;
  const start = offset - before[0].length;
  const word = before[0] + after[0];
  return {
    start,
    end: start + word.length,
    message: 'inside `{…}` or `[…]`, a value that contains `[` needs quotes',
    help: quoteValue(word),
  };
}

/** Cases that js-yaml identifies precisely enough for a message of our own. */
export function rewordParserError({ refusal }: ErrorContext): Explanation | undefined {
  for (const [pattern, message, help] of rewordings) {
    if (pattern.test(refusal.reason))
      return { start: refusal.offset, end: refusal.offset + 1, message, help };
  }
  return undefined;
}

/** Strips a trailing comment and whitespace. Very long values are truncated. */
export function withoutComment(value: string): string {
  return value
    .slice(0, maxScanLength)
    .replace(/\s+#.*$/, '')
    .trimEnd();
}
