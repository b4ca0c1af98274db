/** Finds the files and arguments that gain or lose a secret, since their other side may have its plain text. */
import { holdsSecret, type Input, type Segment } from '../../analysis/host-files/model.js';
import { inputsOf, listInputs, type Inputs } from '../../formats/jinja/template-files.js';
import { mapBoth, otherOf, sideKeys, type Both } from '../model/both.js';
import type { ReplacedText, SideKey } from '../model/model.js';
import { losesNoSecret, splitWords, successorOf } from './lost-words.js';

/** The sides that lack a secret which the other one reads. */
export function listExposedSides(inputs: Both<Inputs>): readonly SideKey[] {
  return sideKeys.filter((key) => listOwnSecrets(inputs, otherOf(key)).size > 0);
}

/** What a secret replaces in a file or in the arguments of a task: the values that only the exposed side reads, and the word in the secret's place. */
export function listReplacedTexts(contents: Both<readonly Segment[]>): readonly ReplacedText[] {
  const inputs = mapBoth(contents, inputsOf);
  return listExposedSides(inputs).flatMap((side) => {
    const other = contents[otherOf(side)];
    const kept = new Set([
      ...listInputs(inputs[otherOf(side)]).map(({ text }) => text),
      ...other.flatMap(listWords),
    ]);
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
    return [...values, ...words]
      .filter((text) => !kept.has(text) && !losesNoSecret(text, successorOf('')))
      .map((text) => ({ text, side, isSuspected: true }));
  });
}

function listWords(segment: Segment | undefined): readonly string[] {
  return segment && 'text' in segment ? splitWords(segment.text) : [];
}

/** The names of the secrets that one side reads and the other does not. The places of secrets in lists do not count. */
function listOwnSecrets(inputs: Both<Inputs>, key: SideKey): ReadonlySet<string> {
  const { old, new: current } = mapBoth(inputs, listInputs);
  const [ofSide, others] = key === 'old' ? [old, current] : [current, old];
  const namesOf = (list: readonly Input[], ...kinds: Input['kind'][]): ReadonlySet<string> =>
    new Set(list.flatMap(({ kind, name }) => (kinds.includes(kind) ? nameOfSecret(name) : [])));
  // A secret that has become undefined is still read, unless another variable may take its place, as with `default`.
  const written = namesOf(ofSide, 'string', 'scalar', 'secret');
  const hasSubstitute = [...namesOf(others, 'string', 'scalar')].some(
    (name) => name !== '' && !written.has(name),
  );
  const stillRead = hasSubstitute ? namesOf(others, 'secret') : namesOf(others, 'secret', 'unset');
  // An unread vault may set any name that nothing else sets, but that makes no number a secret.
  const unset = namesOf(ofSide, 'unset');
  const scalars = namesOf(others, 'scalar');
  return new Set(
    [...namesOf(ofSide, 'secret')].filter(
      (name) => name !== '' && !stillRead.has(name) && !(unset.has(name) && scalars.has(name)),
    ),
  );
}

function nameOfSecret(name: string): string {
  return name.replaceAll(/\[\d+\]/g, '');
}
