/**
 * When `pin 1234` becomes `pin {{ vault_pin }}`, or the reverse, `1234` is the plain text of a secret. This file
 * hides each copy of such texts, wherever the review would print one.
 */
import { textRedactor } from '../../base/secrecy/redact-text.js';
import { redacted } from '../../base/secrecy/secrecy.js';
import type { Both } from '../model/both.js';
import type { ReplacedText, SideKey } from '../model/model.js';

/** Replaces the copies in a text. Returns the same text if it has none. */
export type HideCopies = (text: string) => string;

/** Returns the function for each side. A short text, such as `12`, counts only as a whole word. */
export function createCopyHiders(texts: readonly ReplacedText[]): Both<HideCopies> {
  const forSide = (key: SideKey): HideCopies => {
    // A text that is only suspected is hidden only on the side that has it.
    const hidden = new Set(
      texts.filter(({ side, isSuspected }) => !isSuspected || side === key).map(({ text }) => text),
    );
    if (hidden.size === 0) return (text) => text;
    // `textRedactor` finds the longer texts itself, as `matches`. The callback adds the words of up to three
    // characters, such as `12` in `pin 12`, but not in `1234` or `10.0.0.12`.
    const redact = textRedactor(hidden, (text, matches) => [
      ...matches,
      ...[...text.matchAll(/(?<![\w.])\w{1,3}(?![\w.])/g)].flatMap(({ 0: word, index }) =>
        hidden.has(word) ? { start: index, end: index + word.length } : [],
      ),
    ]);
    return (text) => (hidden.has(text) ? redacted : redact(text));
  };
  return { old: forSide('old'), new: forSide('new') };
}
