/**
 * Classifies the words of an expression or template without parsing it. This also works for text
 * that is still being typed, and for templates that only Ansible can evaluate, such as those with
 * lookups or collection filters.
 */
import { appendKey, keysOfString, type ValueKeys } from './string-keys.js';

export type { ValueKeys };

export interface TextRange {
  readonly start: number;
  readonly end: number;
}

export interface JinjaToken extends TextRange {
  /** `local` is a name that the template binds itself, or the name of an argument. */
  readonly kind:
    | 'variable'
    | 'property'
    | 'local'
    | 'function'
    | 'filter'
    | 'test'
    | 'keyword'
    | 'string'
    | 'number'
    | 'operator';
  readonly text: string;
  /**
   * The variable path up to this token, such as `['db', 'host']` for the last word of `db.host`.
   */
  readonly keys: ValueKeys | undefined;
}

/** An expression is bare code; a template has its code inside `{{ }}` and `{% %}`. */
export type JinjaForm = 'expression' | 'template';

interface CodeRange extends TextRange {
  /** The keyword of a `{% %}` statement. The range starts just after it. */
  readonly statement: string | undefined;
}

const keywords = new Set('and or not in is if else true false none True False None'.split(' '));
const string = String.raw`'[^'\\]*(?:\\[^][^'\\]*)*'?|"[^"\\]*(?:\\[^][^"\\]*)*"?`;
const tokenPattern = new RegExp(String.raw`${string}|[\p{L}\p{N}_]+|[=!<>]=|\S`, 'gu');
const closingPattern = new RegExp(String.raw`${string}|%\}|[{}]`, 'g');
const blockStatements = new Set(['for', 'with', 'macro']);
/** Deeper blocks are not followed, so that the work stays linear. */
const maxDepth = 32;

export function isJinjaKeyword(word: string): boolean {
  return keywords.has(word);
}

/**
 * Finds the code in a string, skipping comments and raw blocks. Unclosed code extends to the end.
 */
export function codeRanges(text: string, form: JinjaForm): readonly CodeRange[] {
  if (form === 'expression') return [{ start: 0, end: text.length, statement: undefined }];
  const opening =
    /\{#[^]*?(?:#\}|$)|\{%[-+]?\s*raw\b[^]*?(?:\bendraw\b|$)|(\{\{[-+]?|\{%[-+]?\s*(\w+))/g;
  const ranges: CodeRange[] = [];
  for (let match = opening.exec(text); match !== null; match = opening.exec(text)) {
    if (match[1] === undefined) continue;
    const start = opening.lastIndex;
    const end = (opening.lastIndex = endOfCode(text, start));
    ranges.push({
      start,
      end: end > start && text[end - 1] === '-' ? end - 1 : end,
      statement: match[2],
    });
  }
  return ranges;
}

function endOfCode(text: string, start: number): number {
  let depth = 0;
  closingPattern.lastIndex = start;
  for (let match = closingPattern.exec(text); match !== null; match = closingPattern.exec(text)) {
    if (match[0] === '{') depth++;
    else if (match[0] === '%}' || (match[0] === '}' && depth-- === 0)) return match.index;
  }
  return text.length;
}

/** The names that a block binds, each with the path that it refers to, if known. */
type Locals = Map<string, ValueKeys | undefined>;

/** Returns the tokens of all code in a string, in order. */
export function scanJinja(text: string, form: JinjaForm): readonly JinjaToken[] {
  const blocks: Locals[] = [new Map<string, undefined>()];
  return codeRanges(text, form).flatMap((range) => {
    const { statement, start } = range;
    if (statement === undefined) return scanCode(text, range, blocks);
    if (blockStatements.has(statement) && blocks.length < maxDepth)
      blocks.push(new Map([['loop', undefined]]));
    else if (blockStatements.has(statement.replace(/^end/, '')) && blocks.length > 1) blocks.pop();
    const keyword = {
      text: statement,
      start: start - statement.length,
      end: start,
      keys: undefined,
    };
    return [{ ...keyword, kind: 'keyword' as const }, ...scanCode(text, range, blocks)];
  });
}

function scanCode(
  text: string,
  { start, end, statement = '' }: CodeRange,
  blocks: readonly Locals[],
): JinjaToken[] {
  const words = [...text.slice(start, end).matchAll(tokenPattern)];
  const tokens: JinjaToken[] = [];
  const keysOf = keyFollower(tokens, blocks);
  const targets: string[] = [];
  let isTarget = statement === 'set' || blockStatements.has(statement);
  const bindTargets = (): void => {
    const keys = targets.length === 1 ? tokens.at(-1)?.keys : undefined;
    for (const name of targets.splice(0))
      blocks.at(-1)?.set(name, keys && statement === 'for' ? [...keys, null] : keys);
  };
  for (const [index, { 0: word, index: offset }] of words.entries()) {
    if (word === 'in' || (word === '=' && statement !== 'macro')) isTarget = false;
    if (word === 'if' && statement === 'for') bindTargets();
    const nextWord = words[index + 1]?.[0];
    let kind = kindOf(word, tokens, nextWord);
    if (isTarget && (kind === 'variable' || kind === 'local')) targets.push(word);
    if (kind === 'variable' && (isTarget || blocks.some((locals) => locals.has(word))))
      kind = 'local';
    const keys = keysOf(kind, word, nextWord);
    tokens.push({
      kind,
      text: word,
      start: start + offset,
      end: start + offset + word.length,
      keys,
    });
  }
  bindTargets();
  return tokens;
}

function kindOf(
  word: string,
  tokens: readonly JinjaToken[],
  nextWord: string | undefined,
): JinjaToken['kind'] {
  if (/^["']/.test(word)) return 'string';
  if (/^\d/.test(word)) return 'number';
  if (!/^[\p{L}_]/u.test(word)) return 'operator';
  const previous = tokens.at(-1)?.text;
  const earlier = tokens.at(-2);
  if (previous === '|') return 'filter';
  if (previous === 'is' ? word !== 'not' : previous === 'not' && earlier?.text === 'is')
    return 'test';
  if (previous === '.') return memberKind(earlier, nextWord);
  if (keywords.has(word)) return 'keyword';
  if (nextWord === '(') return 'function';
  return nextWord === '=' ? 'local' : 'variable';
}

/** The kind of a word after a dot, which may continue a name such as `ansible.utils.ipaddr`. */
function memberKind(
  owner: JinjaToken | undefined,
  nextWord: string | undefined,
): JinjaToken['kind'] {
  if (owner?.kind === 'filter' || owner?.kind === 'test') return owner.kind;
  return nextWord === '(' ? 'function' : 'property';
}

/**
 * Returns a function that computes a token's keys. Call it for every token, before adding the token
 * to `tokens`.
 */
function keyFollower(
  tokens: readonly JinjaToken[],
  blocks: readonly Locals[],
): (kind: JinjaToken['kind'], word: string, nextWord: string | undefined) => ValueKeys | undefined {
  /** The value that each open square bracket indexes. */
  const owners: (ValueKeys | undefined)[] = [];
  return (kind, word, nextWord) => {
    const previous = tokens.at(-1);
    if (kind === 'variable') return word === 'vars' ? [] : [word];
    if (kind === 'local') return blocks.findLast((locals) => locals.has(word))?.get(word);
    if (kind === 'string') return keysOfString(word.slice(1, -1), tokens, nextWord);
    if (previous?.text === '.' && kind !== 'function')
      return appendKey(tokens.at(-2)?.keys, kind === 'property' ? word : null);
    if (word === '[') owners.push(previous?.keys);
    if (word !== ']') return undefined;
    const owner = owners.pop();
    return (previous?.kind === 'string' ? previous.keys : undefined) ?? appendKey(owner, null);
  };
}
