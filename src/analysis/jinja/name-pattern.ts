/**
 * Matches names against a template without evaluating it. The fixed text of `web_{{ stage }}.yml` gives the pattern
 * `['web_', '.yml']`, which fits `web_prod.yml` but not `db.yml`.
 */
import { spellName } from '../../formats/jinja/template-files.js';
import { posix } from 'node:path';
import { codeRanges } from '../../formats/jinja/scan-jinja.js';
import type { JinjaNode } from '../../formats/jinja/template-files.js';

/** The fixed parts of a name. Any text may stand between two parts, so a plain name has one. */
export type NamePattern = readonly string[];

export function isTemplated(text: string): boolean {
  return text.includes('{{') || text.includes('{%');
}

/**
 * Replaces each `{{ code }}` with `replace(code)`. All from the first `{%` to the last `%}` is replaced as one, with
 * `replace('')`. By default each template becomes a `wildcard`.
 */
export function replaceTemplates(
  text: string,
  replace: (code: string) => string = () => wildcard,
): string {
  const [open, close] = [text.indexOf('{%'), text.lastIndexOf('%}')];
  // The statements become one empty expression: `a{% if x %}b{% endif %}c` gives `a{{}}c`.
  const plain =
    open < 0 ? text : `${text.slice(0, open)}{{}}${text.slice(Math.max(open, close) + 2)}`;
  let result = '';
  let offset = 0;
  // A range has only the code, so the braces around it are searched.
  for (const { start, end } of codeRanges(plain, 'template')) {
    result += plain.slice(offset, plain.lastIndexOf('{{', start - 2));
    result += replace(plain.slice(start, end).trim());
    const closing = plain.indexOf('}}', end);
    offset = closing < 0 ? plain.length : closing + 2;
  }
  return result + plain.slice(offset);
}

/** Stands for a template in a name. No name contains it. */
export const wildcard = '\0';

export function toPattern(text: string): NamePattern {
  return replaceTemplates(text).split(wildcard);
}

/** Whether a pattern has a letter or digit. */
export function hasFixedText(pattern: NamePattern): boolean {
  return pattern.some((part) => /[\p{L}\p{N}]/u.test(part));
}

/** Whether a name as it is written is `name`, or is a template that may give it. */
export function mayBe(written: string, name: string): boolean {
  return written === name || (isTemplated(written) && fitsPattern(toPattern(written), name));
}

export function fitsPattern(pattern: NamePattern, name: string): boolean {
  const [first = '', last = ''] = [pattern[0], pattern.at(-1)];
  if (pattern.length === 1) return name === first;
  if (!name.startsWith(first)) return false;
  let offset = first.length;
  for (const part of pattern.slice(1, -1)) {
    const index = name.indexOf(part, offset);
    if (index < 0) return false;
    offset = index + part.length;
  }
  return name.length - last.length >= offset && name.endsWith(last);
}

/**
 * Whether the name of a file, in which each template stands for any text, may lead to a real path. A relative
 * name may start in any folder. `realPath` resolves the links in the folders that an absolute name starts with.
 */
export function mayNamePath(
  name: string,
  path: string,
  realPath: (folder: string) => string,
): boolean {
  const text = posix.normalize(replaceTemplates(name)).replace(/\/$/, '');
  if (!text.startsWith('/')) {
    // A leading `~`, `.` or `..` says nothing about the end of the path.
    const end = text.replace(/^(?:(?:~[^/]*|\.\.?)(?:\/|$))+/, '');
    return end === '' || fitsPattern(`${wildcard}/${end}`.split(wildcard), path);
  }
  // The folders before the first template, such as `/srv/app/` in `/srv/app/{{ stage }}/db.yml`.
  const folder = text.slice(0, (text.split(wildcard)[0] ?? '').lastIndexOf('/') + 1);
  return fitsPattern(posix.join(realPath(folder), text.slice(folder.length)).split(wildcard), path);
}

/** What the strings in `'port_' ~ stage`, `'%s_port' % kind` or `'{{ kind }}_port'` say about the result. */
export function patternOfNode(node: JinjaNode): NamePattern {
  return toPattern(spellName(node));
}

/** The pattern without fixed text, which fits every name. */
export const anyName: NamePattern = ['', ''];

/**
 * Patterns that fit at least all that a regular expression matches. Each alternative keeps its longest word, so
 * `^db_\d+|_port` gives `db_*` and `*_port*`.
 */
export function patternsOfRegex(parts: NamePattern): readonly NamePattern[] {
  // The regular expression may be computed itself. A space stands for each unknown part, and so ends a word.
  const expression = parts.join(' ');
  // With flags such as `(?i)`, a negation such as `(?!a)` or an optional group, no word is certain.
  if (/\(\?[a-z!<]|\)[?*{]/.test(expression)) return [anyName];
  return expression.split('|').map((alternative) => {
    // Drop escapes, character classes, and letters that are optional or repeated.
    const fixed = alternative.replaceAll(/\\+.|\[[^\]]{0,200}\]|\w?\{[\d,]*\}|\w[?*]/g, ' ');
    const words: readonly string[] = fixed.match(/\w+/g) ?? [];
    const longest = words.reduce((best, word) => (word.length > best.length ? word : best), '');
    return fixed.startsWith(`^${longest}`) ? [longest, ''] : ['', longest, ''];
  });
}
