/**
 * Finds the texts that a review must hide when a rendered file or an argument gains or loses a secret:
 *
 *     old:  pin {{ pin }}          renders as `pin 1234`
 *     new:  pin {{ vault_pin }}
 *
 * The old side lacks a secret that the new one reads, so its `1234` may be that secret in plain text. Such a side is
 * called *exposed*. A rendered text is a list of *segments*, and its *inputs* are the variables and files that it has
 * read.
 */
import { holdsSecret, type Input, type Segment } from '../../analysis/host-files/model.js';
import { inputsOf, listInputs, type Inputs } from '../../formats/jinja/template-files.js';
import { mapBoth, otherOf, sideKeys, type Both } from '../model/both.js';
import type { ReplacedText, SideKey } from '../model/model.js';
import { splitWords, suspectTexts } from './lost-words.js';

/** The sides that lack a secret which the other one reads. */
export function listExposedSides(inputs: Both<Inputs>): readonly SideKey[] {
  const lists = mapBoth(inputs, listInputs);
  return sideKeys.filter((key) => readsUnsharedSecret(lists[otherOf(key)], lists[key]));
}

/**
 * The texts of an exposed side that may be the secret: the values of the variables that it reads, and each word that
 * stands where the other side has a secret. Texts that the other side has too are left out.
 */
export function listReplacedTexts(contents: Both<readonly Segment[]>): readonly ReplacedText[] {
  const inputs = mapBoth(contents, inputsOf);
  return listExposedSides(inputs).flatMap((side) => {
    const otherContent = contents[otherOf(side)];
    const textsOfOtherSide = new Set([
      ...listInputs(inputs[otherOf(side)]).map(({ text }) => text),
      ...otherContent.flatMap(listWords),
    ]);
    // The words that stand right before a secret on the other side, such as `pin`.
    const labels = new Set(
      otherContent.flatMap((segment, index) =>
        'inputs' in segment && holdsSecret(segment.inputs)
          ? listWords(otherContent[index - 1]).slice(-1)
          : [],
      ),
    );
    const values = listInputs(inputs[side]).flatMap(({ kind, name, text }) =>
      kind === 'string' && name !== '' ? text : [],
    );
    const wordsAfterLabels = contents[side]
      .flatMap(listWords)
      .filter((_word, index, words) => labels.has(words[index - 1] ?? ''));
    const lost = [...values, ...wordsAfterLabels].filter((text) => !textsOfOtherSide.has(text));
    return suspectTexts(lost, side);
  });
}

function listWords(segment: Segment | undefined): readonly string[] {
  return segment && 'text' in segment ? splitWords(segment.text) : [];
}

/**
 * Whether one side (`here`) reads a secret that the other side (`there`) lacks. An input of the kind `string` or
 * `scalar` is a plain value, and one of the kind `unset` is a name that was looked up and is not defined.
 */
function readsUnsharedSecret(here: readonly Input[], there: readonly Input[]): boolean {
  const readHere = namesOf(here, 'string', 'scalar', 'secret');
  // If `vault_pin` is undefined there, `{{ vault_pin | default(pin) }}` reads `pin` instead, which may be the secret in
  // plain text. Such a plain variable, which is read only there, is a substitute.
  const hasSubstitute = [...namesOf(there, 'string', 'scalar')].some((name) => !readHere.has(name));
  // Without a substitute, a secret that is undefined there still counts as read there.
  const secretsThere = hasSubstitute ? namesOf(there, 'secret') : namesOf(there, 'secret', 'unset');
  // A name is both `secret` and `unset` if only an unread vault could set it. That does not count if the other side has
  // a number or another `scalar` under that name.
  const unsetHere = namesOf(here, 'unset');
  const scalarsThere = namesOf(there, 'scalar');
  return [...namesOf(here, 'secret')].some(
    (name) => !secretsThere.has(name) && !(unsetHere.has(name) && scalarsThere.has(name)),
  );
}

/** The names of the inputs of these kinds, without list indices, since items may move. Nameless inputs are left out. */
function namesOf(inputs: readonly Input[], ...kinds: Input['kind'][]): ReadonlySet<string> {
  return new Set(
    inputs
      .map(({ kind, name }) => (kinds.includes(kind) ? name.replaceAll(/\[\d+\]/g, '') : ''))
      .filter(Boolean),
  );
}
