/** What the files and tasks of a diff may show, given what the change has edited. */
import { once, memo, oncePerObject } from '../../../base/data/memo.js';
import { listInputs, type Inputs } from '../../../inventory/expr/template-files.js';
import type { ChangedFile } from '../plays/changed-files.js';
import { mapBoth, otherOf, type Both } from '../both.js';
import { readInventory, type PlaySide } from '../plays/play-side.js';
import type { Diff, SideKey } from '../model.js';
import { isSecretInput } from './rendered-secrets.js';
import { hidePlainText } from './hide-plain-text.js';
import { createNewValueTest } from './new-values.js';
import { createSecretTest, type SecretPath } from '../secret-paths.js';
import { createWithheldTest } from './withheld-inputs.js';
import type { Publicity } from './publish-lines.js';

export function openPublicity(
  sides: Both<PlaySide>,
  { diff, secrets }: { readonly diff: Diff; readonly secrets: readonly SecretPath[] | undefined },
  files: readonly ChangedFile[],
  exposed: readonly SideKey[],
): Publicity {
  const texts = mapBoth(sides, ({ inventory }, key) =>
    once(() =>
      files.flatMap((file) => {
        const source = inventory.files.read(file[key], maxSearched);
        return source.ok ? source.value.text : [];
      }),
    ),
  );
  const count = mapBoth(texts, (list) => {
    const answers = new Map<string, number>();
    return (text: string): number =>
      memo(answers, text, () => list().reduce((sum, source) => sum + countWords(source, text), 0));
  });
  const names = once(
    () =>
      new Set(
        [sides.old, sides.new]
          .map(readInventory)
          .flatMap(({ hosts, groups }) => [...hosts, ...groups.keys()]),
      ),
  );
  const isSecret = createSecretTest(secrets ?? []);
  const newValueTest = once(() => createNewValueTest(diff.changes));
  const hidden = diff.exposedSides.length === 0 ? undefined : hidePlainText(diff);
  const isWithheld = hidden && createWithheldTest(diff.changes, hidden.changes);
  return {
    isSecret: oncePerObject(
      (input) => isSecretInput(input, isSecret) || isWithheld?.(input) === true,
    ),
    hiddenSides: new Set([...(hidden?.hiddenSides ?? []), ...exposed]),
    isEdited: (text, key) => count[key](text) > count[otherOf(key)](text),
    // A host that joins a group gets new variables too, but no changed file has their values.
    isNewValue: (input) => newValueTest()(input) && count.new(input.text) > 0,
    isForPeople: secrets !== undefined,
    isName: (text) => names().has(text),
    namesBranches: sides.new.inventory.unknownHosts !== undefined,
  };
}

/** How often a text has another one, other than inside a word. */
function countWords(whole: string, text: string): number {
  let count = 0;
  for (
    let index = text === '' ? -1 : whole.indexOf(text);
    index >= 0;
    index = whole.indexOf(text, index + text.length)
  )
    if (!/\w/.test(whole.charAt(index - 1) + whole.charAt(index + text.length))) count++;
  return count;
}

/** A longer file is not searched for the strings that a change has touched. */
const maxSearched = 1024 * 1024;

/** A side that lacks a secret of the other one may have its plain text. The places of secrets in lists do not count. */
export function listExposedSides(inputs: Both<Inputs>): readonly SideKey[] {
  const secrets = mapBoth(
    inputs,
    (ofSide) =>
      new Set(
        listInputs(ofSide).flatMap(({ kind, name }) =>
          kind === 'secret' && name !== '' ? name.replaceAll(/\[\d+\]/g, '') : [],
        ),
      ),
  );
  return (['old', 'new'] as const).filter((key) =>
    [...secrets[otherOf(key)]].some((name) => !secrets[key].has(name)),
  );
}
