/**
 * Finds, from the text of a template alone, which variables each `{{ … }}` (an *output*) may write:
 *
 *     key = {{ keys[stage] | default(fallback) }}
 *
 * This writes `keys` or `fallback`, but not `stage`, which only chooses the value. A variable is given as `ValueKeys`,
 * its path: `db.pass` is `['db', 'pass']`.
 */
import { openTemplates } from '../../formats/jinja/expressions.js';
import { scanJinja, type JinjaToken, type ValueKeys } from '../../formats/jinja/scan-jinja.js';
import { once } from '../../base/data/memo.js';
import type { OffsetRange } from '../../base/source/ranges.js';
import { namesFetchedSecret } from '../../base/secrecy/fetched-secrets.js';

export interface TemplateOutputs {
  /** The text without statements and comments, and with a plain word such as `Output0Z` for each output. */
  readonly filled: string;
  /** The variables that may be written in a range of `filled`, except those that only say which secret to fetch. */
  readonly listWritten: (range: OffsetRange) => readonly ValueKeys[];
  /** Whether the last word of a range has nothing but outputs, as in `Bearer {{ key }}`. */
  readonly endsWithOutputs: (range: OffsetRange) => boolean;
}

/** Maps the names that `for` and `set` bind to the variables that they stand for. */
type Locals = ReadonlyMap<string, readonly ValueKeys[]>;

/** Limits the locals, and the variables behind each, so that the work stays linear. */
const maxFollowed = 64;

export function readOutputs(text: string): TemplateOutputs {
  const outputs: (() => readonly ValueKeys[])[] = [];
  let locals: Locals = new Map();
  let filled = '';
  let offset = 0;
  for (const { start, end } of listTags(text)) {
    // The inside of the tag, without the signs that control whitespace, as in `{{- name -}}`.
    const code = text.slice(start + 2, end - 2).replaceAll(/^[-+]|-$/g, '');
    // An output is read only when it is asked for, so it keeps the locals that are bound at this point.
    const localsHere = locals;
    filled += text.slice(offset, start);
    offset = end;
    // The second character tells `{% statement %}` and `{{ output }}` from `{# comment #}`.
    if (text[start + 1] === '%') locals = bind(code, locals);
    if (text[start + 1] !== '{') continue;
    filled += `Output${outputs.length}Z`;
    outputs.push(once(() => listResultVariables(code, localsHere)));
  }
  filled += text.slice(offset);
  return {
    filled,
    endsWithOutputs: ({ start, end }) =>
      /(?<![^\s"'])(?:Output\d+Z)+[\s"']*$/.test(filled.slice(start, end)),
    listWritten: ({ start, end }) =>
      [...filled.slice(start, end).matchAll(/Output(\d+)Z/g)].flatMap((match) => {
        const place = { start: start + match.index, end: start + match.index + match[0].length };
        return namesFetchedSecret(filled, place) ? [] : (outputs[Number(match[1])]?.() ?? []);
      }),
  };
}

/**
 * The ranges of Jinja's tags. `openTemplates` gives the end `Infinity` for a tag that is never closed, such as a `{{`
 * in a comment of YAML. From there on, a regular expression finds just the tags that open and close on one line.
 */
export function listTags(text: string): readonly OffsetRange[] {
  return openTemplates(text).flatMap(({ start, end }) =>
    end < Infinity
      ? { start, end }
      : [...text.slice(start).matchAll(/\{[{%](?:(?!\{[{%]).){0,1000}?[}%]\}/g)].map(
          ({ 0: tag, index }) => ({ start: start + index, end: start + index + tag.length }),
        ),
  );
}

/** Matches `for user in` and `for key, user in` (first group), or `set name =` and `with name =` (second group). */
const binding = /^\s*(?:for[\s(]+(?:\w+\s*,\s*)?(\w+)[\s)]+in\b|(?:set|with)\s+(\w+)\s*=)/;

/** Adds the name that a statement binds, if any, to the locals. */
function bind(statement: string, locals: Locals): Locals {
  // `name` is the variable of the `set` or `with`, or else that of the `for`. The bound expression follows the `head`.
  const [head, loopVariable, name = loopVariable] = binding.exec(statement) ?? [];
  if (head === undefined || name === undefined) return locals;
  const sources = listResultVariables(statement.slice(head.length), locals).slice(0, maxFollowed);
  // The variable of a `for` stands for any item of its list, which the key `null` says.
  const paths = loopVariable === undefined ? sources : sources.map((keys) => [...keys, null]);
  return new Map([...locals].slice(-maxFollowed)).set(name, paths);
}

/** The calls whose arguments can become their result. */
const passesArguments = /^(?:default|d|ternary|format|combine|union)$/;

/**
 * The variables whose values can become the result of an expression. Those that only choose it are
 * left out, such as `stage` in `keys[stage]`, in a condition, and in the arguments of a lookup.
 *
 * The tokens are read from left to right, and each bracket opens a `Level`. For `urls[stage] | default(db.url)`:
 *
 *     urls      adds the path ['urls']
 *     [stage    opens a level that gives no result, so `stage` is skipped
 *     ]         closes it, and replaces the path by ['urls', null], where null is any key
 *     (db       opens a level that gives a result, since it follows `default`, and adds ['db']
 *     .url      replaces that by ['db', 'url']
 */
function listResultVariables(code: string, locals: Locals): readonly ValueKeys[] {
  const tokens = scanJinja(code, 'expression');
  const paths: ValueKeys[] = [];
  const outermost: Level = { gives: true, isCondition: false };
  const openLevels = [outermost];
  for (const [index, { kind, text, keys }] of tokens.entries()) {
    if (/^[)\]}]$/.test(text)) openLevels.pop();
    const level = openLevels.at(-1) ?? outermost;
    if (text === 'if' || text === 'else') level.isCondition = text === 'if';
    if (/^[([{]$/.test(text))
      openLevels.push({
        gives: mayBecomeResult(level) && passesOn(tokens[index - 1]),
        isCondition: false,
      });
    // `keys` is the path of the variable up to this token. A string has one if it names a variable or a part of one, as
    // in `db['pass']` or `lookup('vars', 'name')`, so it is judged by the level outside its brackets.
    const decidingLevel = kind === 'string' ? (openLevels.at(-2) ?? outermost) : level;
    if (keys === undefined || !mayBecomeResult(decidingLevel)) continue;
    // In `db.pass`, the token `db` has added ['db']. The token `pass` removes that path, to add ['db', 'pass'] below.
    if (kind !== 'variable' && paths.at(-1)?.[0] === keys[0]) paths.pop();
    // A variable that is only compared or tested is not written.
    if (!/^(?:[=!]=|is|in)$/.test(tokens[index + 1]?.text ?? '')) paths.push(keys);
  }
  // A local is replaced by the variables behind it. After `{% for user in users %}`, `user.key` is the `key` of any
  // item of `users`.
  return paths.flatMap(
    (keys) => locals.get(keys[0] ?? '')?.map((bound) => [...bound, ...keys.slice(1)]) ?? [keys],
  );
}

/** The inside of one pair of brackets, or the whole expression. */
interface Level {
  /** True if the values on this level can become the result. */
  readonly gives: boolean;
  /** True between `if` and `else`. */
  isCondition: boolean;
}

function mayBecomeResult({ gives, isCondition }: Level): boolean {
  return gives && !isCondition;
}

/**
 * Whether the bracket after a token holds values that can become the result. It does in `a ~ (b)` and `default(b)`, but
 * not in `keys[b]` or `lookup(b)`.
 */
function passesOn(previous: JinjaToken | undefined): boolean {
  if (previous === undefined || previous.kind === 'keyword') return true;
  return previous.kind === 'operator'
    ? !/^[)\]]$/.test(previous.text)
    : passesArguments.test(previous.text);
}
