/**
 * A change that adds a secret may take its plain text out of a value or a line. This file tells which of the words that
 * are lost cannot be that text. For a change that removes a secret, the sides change places.
 */
import { secretHint } from '../../base/secrecy/secret-names.js';

/** The text that a value or a line has become. */
export interface Successor {
  readonly words: ReadonlySet<string>;
  /** The words after which it has a value that is not shown. The empty word stands for the start of a line. */
  readonly labels: Pick<ReadonlySet<string>, 'has'>;
  /** Its words that stand in changed lines. */
  readonly changedWords: ReadonlySet<string>;
}

/** `\n` is a line break in JSON. */
export function splitWords(text: string): readonly string[] {
  return text.split(/\\[n"]|[\s=:,;"'()[\]{}<>]/).filter((word) => word !== '');
}

/** For a value without templates and secrets. */
export function successorOf(text: string): Successor {
  const words = new Set(splitWords(text));
  return { words, changedWords: words, labels: new Set(words.size === 0 ? [''] : []) };
}

/** Whether each word of a text is a number, a boolean, or a word of its successor. */
export function losesNoSecret(text: string, successor: Successor): boolean {
  return listLostWords(text, successor).length === 0;
}

/** The words that may be a secret. Even a number may be one if a hidden value takes its place, as in `pin 1234` and `pin {{ vault_pin }}`. */
function listLostWords(
  text: string,
  { words, changedWords, labels }: Successor,
): readonly string[] {
  return splitWords(text).filter((word, index, all) => {
    const label = all[index - 1] ?? '';
    if (changedWords.has(word) || /^(?:true|false|yes|no|on|off)$/i.test(word)) return false;
    if (secretHint.test(label) || /licen[cs]e|pin$|code$|serial/i.test(label)) return true;
    return !quantity.test(word) && (labels.has(label) || !(words.has(word) || isPlainNumber(word)));
  });
}

/** A number that is too short for a secret, or one with a unit, such as `720h` or `512MiB`. */
const quantity = /^\d{1,3}$|^\d{1,6}(?:\.\d{1,3})?(?:[mun]?s|sec|min|[hdwy%]|[kmgt](?:i?b|i)?)$/i;

/** A long number may be a key, unless it is round. So `8080` and `1048576` are plain, and `738291` is not. */
function isPlainNumber(word: string): boolean {
  if (/^-?\d{1,5}(?:\.\d{1,3})?$/.test(word)) return true;
  return /^\d{6,12}$/.test(word) && (Number(word) % 100 === 0 || Number(word) % 1024 === 0);
}

/** Whether `rest` is `text` with something cut out that may be a secret. */
export function isCutFrom(rest: string, text: string): boolean {
  let matched = 0;
  for (const character of text)
    if (rest.startsWith(character, matched)) matched += character.length;
  return matched === rest.length && !losesNoSecret(text, successorOf(rest));
}
