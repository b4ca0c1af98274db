/** What the files and tasks of a diff may show, given what the change has edited. */
import { once, memo, oncePerObject } from '../../base/data/memo.js';
import { isVaultText } from '../../base/secrecy/vault-text.js';
import type { Inputs } from '../../formats/jinja/template-files.js';
import type { ChangedFile } from '../plays/changed-files.js';
import { mapBoth, otherOf, type Both } from '../model/both.js';
import { readInventory, type PlaySide } from '../plays/play-side.js';
import type { Diff, SideKey } from '../model/model.js';
import { isSecretInput } from './rendered-secrets.js';
import { hidePlainText } from './hide-plain-text.js';
import { createNewValueTest } from './new-values.js';
import { createSecretTest, type SecretPath } from '../model/secret-paths.js';
import { createWithheldTest } from './withheld-inputs.js';
import type { Publicity } from './publish-lines.js';
import { listOwnSecrets } from './replaced-lines.js';
import { createCopyHiders } from './replaced-text.js';

/** `exposed` counts only if the change edits encrypted text. `noted` gets the sides of the lines that are hidden as possible secrets. */
export function openPublicity(
  sides: Both<PlaySide>,
  { diff, secrets }: { readonly diff: Diff; readonly secrets: readonly SecretPath[] | undefined },
  files: readonly ChangedFile[],
  {
    exposed = [],
    noted = new Set(),
  }: { readonly exposed?: readonly SideKey[]; readonly noted?: Set<SideKey> } = {},
): Publicity {
  const texts = mapBoth(sides, ({ inventory }, key) =>
    once(() =>
      files.flatMap((file) => {
        const source = inventory.files.read(file[key], maxSearched);
        return source.ok ? source.value.text : [];
      }),
    ),
  );
  const count = mapBoth(texts, (list) => createCounter(list));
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
  const hidden =
    diff.exposedSides.length === 0 ? undefined : hidePlainText({ ...diff, replacedTexts: [] });
  const editsEncrypted =
    hidden !== undefined || listEncrypted(texts.old()) !== listEncrypted(texts.new());
  const isWithheld = hidden && createWithheldTest(diff.changes, hidden.changes);
  const isInstalled = mapBoth(sides, createInstalledTest);
  return {
    isInstalled: ({ writtenIn }, key) => Boolean(writtenIn && isInstalled[key](writtenIn)),
    isSecret: oncePerObject(
      (input) => isSecretInput(input, isSecret) || isWithheld?.(input) === true,
    ),
    hiddenSides: new Set([...(hidden?.hiddenSides ?? []), ...(editsEncrypted ? exposed : [])]),
    editsEncrypted,
    hideCopies: createCopyHiders(diff.replacedTexts),
    noteHidden: (key) => noted.add(key),
    isEdited: (text, key) => isMoreOften(count[key](text), count[otherOf(key)](text)),
    // A host that joins a group gets new variables too, but no changed file has their values.
    isNewValue: (input) => newValueTest()(input) && count.new(input.text).asWords > 0,
    isForPeople: secrets !== undefined,
    isName: (text) => names().has(text),
    namesBranches: sides.new.inventory.unknownHosts !== undefined,
  };
}

function createInstalledTest(side: PlaySide): (path: string) => boolean {
  const answers = new Map<string, boolean>();
  const test = (path: string): boolean => {
    const { files } = side.plays().project;
    // An inventory may lie outside the project, so a foreign file counts only if the plays may load it.
    return side.isInstalled(path) || (files.admits(path) && files.isInstalled(path));
  };
  return (path) => memo(answers, path, test);
}

/** The encrypted parts of some files, whatever their order and indentation: those of Ansible Vault, git-crypt, SOPS and eyaml. */
function listEncrypted(texts: readonly string[]): string {
  const parts = texts.flatMap((text) =>
    isVaultText(text)
      ? text
      : (text.match(/\$ANSIBLE_VAULT;.*(?:\s+[\da-f]{2,}\b)*|ENC\[\w+,[^[\]\n]*\]/g) ?? []),
  );
  return parts
    .map((part) => part.replaceAll(/\s/g, ''))
    .sort()
    .join('\n');
}

/** How often some files have a text. */
interface Count {
  /** Other than inside a word. */
  asWords: number;
  /** Nor inside a path or a longer name, so that `/srv/mail` is new although `/srv/mail/data` was there. */
  asValue: number;
}

function isMoreOften(count: Count, other: Count): boolean {
  return count.asWords > other.asWords || count.asValue > other.asValue;
}

function createCounter(listTexts: () => readonly string[]): (text: string) => Count {
  const answers = new Map<string, Count>();
  const countText = (text: string): Count => {
    const count = { asWords: 0, asValue: 0 };
    for (const whole of text === '' ? [] : listTexts())
      for (
        let index = whole.indexOf(text);
        index >= 0;
        index = whole.indexOf(text, index + text.length)
      ) {
        const around = whole.charAt(index - 1) + whole.charAt(index + text.length);
        if (!/\w/.test(around)) count.asWords++;
        if (!/[\w./-]/.test(around)) count.asValue++;
      }
    return count;
  };
  return (text) => memo(answers, text, countText);
}

/** A longer file is not searched for the strings that a change has touched. */
const maxSearched = 1024 * 1024;

/** A side that lacks a secret of the other one may have its plain text. */
export function listExposedSides(inputs: Both<Inputs>): readonly SideKey[] {
  return (['old', 'new'] as const).filter((key) => listOwnSecrets(inputs, otherOf(key)).size > 0);
}
