/**
 * Finds the plain text of secrets in files and arguments that gain or lose a secret. If `pin {{ pin }}` becomes `pin
 * {{ vault_pin }}`, the old side lacks a secret that the new one reads. It is then *exposed*, and its value of `pin`
 * may be that secret. The *inputs* of a content are the variables and files that it has read.
 */
import { holdsSecret, type Input, type Segment } from '../../analysis/host-files/model.js';
import { inputsOf, listInputs, type Inputs } from '../../formats/jinja/template-files.js';
import { mapBoth, otherOf, sideKeys, type Both } from '../model/both.js';
import type { ReplacedText, SideKey } from '../model/model.js';
import { splitWords, suspectTexts } from './lost-words.js';

/** The sides that lack a secret which the other one reads. */
export function listExposedSides(inputs: Both<Inputs>): readonly SideKey[] {
  const lists = mapBoth(inputs, listInputs);
  return sideKeys.filter((key) => readsOtherSecret(lists[otherOf(key)], lists[key]));
}

/**
 * The texts that may be such a secret: the values that only an exposed side reads, and its word in the secret's
 * place.
 */
export function listReplacedTexts(contents: Both<readonly Segment[]>): readonly ReplacedText[] {
  const inputs = mapBoth(contents, inputsOf);
  return listExposedSides(inputs).flatMap((side) => {
    const other = contents[otherOf(side)];
    const kept = new Set([
      ...listInputs(inputs[otherOf(side)]).map(({ text }) => text),
      ...other.flatMap(listWords),
    ]);
    // The words that stand right before a secret on the other side.
    const labels = new Set(
      other.flatMap((segment, index) =>
        'inputs' in segment && holdsSecret(segment.inputs)
          ? listWords(other[index - 1]).slice(-1)
          : [],
      ),
    );
    const values = listInputs(inputs[side]).flatMap(({ kind, name, text }) =>
      kind === 'string' && name !== '' ? text : [],
    );
    const words = contents[side]
      .flatMap(listWords)
      .filter((_word, index, all) => labels.has(all[index - 1] ?? ''));
    const lost = [...values, ...words].filter((text) => !kept.has(text));
    return suspectTexts(lost, side);
  });
}

function listWords(segment: Segment | undefined): readonly string[] {
  return segment && 'text' in segment ? splitWords(segment.text) : [];
}

/**
 * Whether `inputs` have a secret that the `others` lack. An input of the kind `string` or `scalar` is a plain value,
 * and one of the kind `unset` is a name that was looked up and is not defined.
 */
function readsOtherSecret(inputs: readonly Input[], others: readonly Input[]): boolean {
  const read = namesOf(inputs, 'string', 'scalar', 'secret');
  // Whether the other side reads a plain variable that this side does not.
  const hasSubstitute = [...namesOf(others, 'string', 'scalar')].some(
    (name) => name !== '' && !read.has(name),
  );
  // A secret that has become undefined is still read, unless another variable may take its place, as with `default`.
  const stillRead = hasSubstitute ? namesOf(others, 'secret') : namesOf(others, 'secret', 'unset');
  // A name is both `secret` and `unset` if only an unread vault could set it. That does not count if the other side has
  // a number or another `scalar` under that name.
  const unset = namesOf(inputs, 'unset');
  const scalars = namesOf(others, 'scalar');
  return [...namesOf(inputs, 'secret')].some(
    (name) => name !== '' && !stillRead.has(name) && !(unset.has(name) && scalars.has(name)),
  );
}

/** The names of the inputs of these kinds, without list indices, since items may move. */
function namesOf(inputs: readonly Input[], ...kinds: Input['kind'][]): ReadonlySet<string> {
  return new Set(
    inputs.flatMap(({ kind, name }) =>
      kinds.includes(kind) ? name.replaceAll(/\[\d+\]/g, '') : [],
    ),
  );
}
