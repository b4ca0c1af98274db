/**
 * Decides whether a text that a change removes may be the plain text of a secret. When `pin 1234` becomes `pin {{
 * vault_pin }}`, the word `1234` is *lost*, and must not be shown. Words that the new text still has, booleans and
 * quantities such as `720h` are harmless. For a change that removes a secret, the sides change places.
 */
import { secretHint } from '../../base/secrecy/secret-names.js';
import type { ReplacedText, SideKey } from '../model/model.js';

/**
 * The *successor* of a removed text is what its value or line has become. A *label* is the word right before another,
 * as `pin` is in `pin 1234`.
 */
export interface Successor {
  readonly words: ReadonlySet<string>;
  /** The labels that stand before a hidden value. The empty word stands for the start of a line. */
  readonly labels: Pick<ReadonlySet<string>, 'has'>;
  /** Its words that stand in changed lines. */
  readonly changedWords: ReadonlySet<string>;
}

/** Splits at spaces and punctuation, and at the escapes `\n` and `\"` of JSON. */
export function splitWords(text: string): readonly string[] {
  return text.split(/\\[n"]|[\s=:,;"'()[\]{}<>]/).filter((word) => word !== '');
}

/**
 * The successor for a plain text, which has no hidden value. An empty text counts as a hidden value at the start of a
 * line, so that a lost first word is suspected even if it is a plain number such as `8080`.
 */
function successorOf(text: string): Successor {
  const words = new Set(splitWords(text));
  return { words, changedWords: words, labels: new Set(words.size === 0 ? [''] : []) };
}

/** Whether a text that the other side lacks altogether may be a secret. */
export function mayBePlainSecret(text: string): boolean {
  return losesSecret(text, successorOf(''));
}

/** Keeps the texts of one side that may be the plain text of a secret, and marks them to be hidden there. */
export function suspectTexts(texts: readonly string[], side: SideKey): readonly ReplacedText[] {
  return texts.filter(mayBePlainSecret).map((text) => ({ text, side, isSuspected: true }));
}

/** Whether a word of `text` may be a secret that its successor has replaced. */
export function losesSecret(text: string, { words, changedWords, labels }: Successor): boolean {
  return splitWords(text).some((word, index, wordsOfText) => {
    const label = wordsOfText[index - 1] ?? '';
    // A word that the new lines show anyway is harmless, and so is a boolean.
    if (changedWords.has(word) || /^(?:true|false|yes|no|on|off)$/i.test(word)) return false;
    // After a label such as `password` or `pin`, any other word is suspect.
    if (secretHint.test(label) || /licen[cs]e|pin$|code$|serial/i.test(label)) return true;
    if (quantity.test(word)) return false;
    // Any word may be a secret if a hidden value takes its place. Otherwise, a word is harmless if the successor still
    // has it, or if it is a plain number.
    return labels.has(label) || !(words.has(word) || isPlainNumber(word));
  });
}

/** A number that is too short for a secret, or one with a unit, such as `720h` or `512MiB`. */
const quantity = /^\d{1,3}$|^\d{1,6}(?:\.\d{1,3})?(?:[mun]?s|sec|min|[hdwy%]|[kmgt](?:i?b|i)?)$/i;

/** A long number may be a key, unless it is round. So `8080` and `1048576` are plain, and `738291` is not. */
function isPlainNumber(word: string): boolean {
  if (/^-?\d{1,5}(?:\.\d{1,3})?$/.test(word)) return true;
  return /^\d{6,12}$/.test(word) && (Number(word) % 100 === 0 || Number(word) % 1024 === 0);
}

/** Whether `rest` is `text` with something cut out that may be a secret, as `login bob` is of `login bob s3cret`. */
export function isCutFrom(rest: string, text: string): boolean {
  // Counts how much of `rest` is found in `text` in the same order, with any gaps.
  let matched = 0;
  for (const character of text)
    if (rest.startsWith(character, matched)) matched += character.length;
  return matched === rest.length && losesSecret(text, successorOf(rest));
}
