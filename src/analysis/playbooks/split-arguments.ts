/** Splits arguments that are written on one line, such as `src=a.j2 dest="/etc/{{ name }}"`, as Ansible does. */
import { itemAt } from '../../base/data/arrays.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import { spanOf } from '../../base/source/source.js';
import type { Entry, Node } from '../../formats/yaml/node.js';
import { decodeEscapes } from '../../ansible/vars-files/extra-vars.js';

interface SplitLine {
  readonly entries: readonly Entry[];
  /** The text without the entries. */
  readonly rest: string;
}

/** In a command, only these words are arguments of the module. */
const optionOfCommand =
  /^(?:creates|removes|chdir|executable|warn|stdin|stdin_add_newline|strip_empty_ends)$/;

/**
 * `text` is the string of `node`, or what follows the module in `action: copy src=a`. With `isCommand`, most words with
 * `=` belong to the command.
 */
export function splitArguments(node: Node, text: string, isCommand: boolean): SplitLine {
  const entries: Entry[] = [];
  let rest = '';
  let offset = 0;
  for (const { start, end, equals } of listWords(text)) {
    const key = text.slice(start, equals ?? start);
    const isEntry = key !== '' && (!isCommand || optionOfCommand.test(key));
    // A backslash that stands alone continues the line.
    const isJoin = text.slice(start, end) === '\\';
    if (!isEntry && !isJoin) continue;
    rest += text.slice(offset, start);
    offset = end + Number(isJoin || text[end] === ' ');
    const value = unquote(decodeEscapes(text.slice(start + key.length + 1, end)).trim());
    if (isEntry) entries.push({ ...spanOf(node), key: unquote(key), value: withText(node, value) });
  }
  return {
    entries,
    rest: offset < text.length ? rest + text.slice(offset) : rest.replace(/ $/, ''),
  };
}

/** A node for a part of the text of `node`. It has the same span, and is as unsafe and as secret as the whole. */
export function withText(node: Node, value: string): Node {
  const kind = node.kind === 'unsafe' ? 'unsafe' : 'string';
  return { ...spanOf(node), kind, value, ...(isSensitive(node) && { sensitive: true }) };
}

export function unquote(text: string): string {
  return text.replace(/^(["'])(.*)\1$/s, '$2');
}

interface Word {
  readonly start: number;
  end: number;
  /** The offset of its first `=` outside quotes and templates. */
  equals?: number;
}

/** Spaces inside quotes and templates do not end a word. */
export function listWords(text: string): readonly Word[] {
  const words: Word[] = [];
  let quote: string | undefined;
  let depth = 0;
  // A token is an escaped sign, a Jinja delimiter, a run of letters, or any other character.
  for (const { 0: token, index } of text.matchAll(/\\["'=]|\{[{%#]|[}%#]\}|\w+|[^]/g)) {
    const isPlain = quote === undefined && depth === 0;
    if (isPlain && /\s/.test(token)) continue;
    if (words.at(-1)?.end !== index) words.push({ start: index, end: index });
    const word = itemAt(words, -1);
    word.end += token.length;
    if (isPlain && token === '=') word.equals ??= index;
    else if (/^\{./.test(token)) depth++;
    else if (/^.\}/.test(token)) depth = Math.max(0, depth - 1);
    else if (token === quote) quote = undefined;
    else if (token === '"' || token === "'") quote ??= token;
  }
  return words;
}
