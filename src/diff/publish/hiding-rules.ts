/**
 * The rules on which values a review hides when it prints the rendered files and the tasks of one inventory. If a
 * template has `password={{ db_password }}`, they decide whether the value of `db_password` may be shown. Every
 * function that prints a line or an argument gets the rules. Their tests take an *input*: a variable or file that a
 * template has read.
 */
import { resolve } from 'node:path';
import { once, oncePerObject } from '../../base/data/memo.js';
import { isSecretFile as namesSecretFile } from '../../base/secrecy/secret-files.js';
import type { Input } from '../../formats/jinja/template-files.js';
import type { Both } from '../model/both.js';
import type { Comparison } from '../model/comparison.js';
import type { SideKey } from '../model/model.js';
import { readInventory, type PlaySide, areHostsKnown } from '../plays/play-side.js';
import { pathOf } from './rendered-secrets.js';
import { createCopyHiders, type HideCopies } from './replaced-text.js';

export interface HidingRules {
  /** Whether a value is hidden because of its use or its origin. */
  readonly isSecret: (input: Input) => boolean;
  /**
   * Like `isSecret`, for text that is printed once for both sides, such as a destination. It is also true if
   * `hideCopies` of either side would hide a part of the value.
   */
  readonly isSecretInName: (input: Input) => boolean;
  /** The sides of the task being printed that may have, in plain text, what is a secret on the other side. */
  readonly redactedSides: ReadonlySet<SideKey>;
  /** If the change turns a plain text into a secret, or the reverse, this hides that text wherever it occurs. */
  readonly hideCopies: Both<HideCopies>;
  /** Records that a line of this side was hidden because it may be a secret, so that the review can say so. */
  readonly noteHidden: (key: SideKey) => void;

  /** True if the text is shell code. */
  readonly isCommand?: boolean;
  /** True to print the condition above changed lines that are inside an undecided `{% if %}`. */
  readonly namesBranches?: boolean;
}

/** The sides on which lines get hidden as possible secrets are added to `sidesWithHiddenLines`. */
export function createHidingRules(
  sides: Both<PlaySide>,
  { isSecret, replacedTexts }: Pick<Comparison, 'isSecret' | 'replacedTexts'>,
  sidesWithHiddenLines: Set<SideKey>,
): HidingRules {
  // The name of a host or group is never hidden, since the review prints it anyway.
  const hostsAndGroups = once(
    () =>
      new Set(
        [sides.old, sides.new]
          .map(readInventory)
          .flatMap(({ hosts, groups }) => [...hosts, ...groups.keys()]),
      ),
  );
  // `isSecret` takes the keys of a value, the value, and the file that sets it. With no keys and a null value, only the
  // file decides.
  const isSecretFile = (path: string): boolean =>
    namesSecretFile(path) || isSecret([], { kind: 'null' }, path);
  const isSecretInput = (input: Input): boolean => {
    const { kind, name, text, writtenIn } = input;
    if (kind === 'file') return isSecretFile(resolve(sides.new.root, name));
    if (kind !== 'string' && kind !== 'scalar') return false;
    const keys = name === '' ? [] : pathOf(input);
    // The kind `unsafe` says that the text is final, even if it has `{{ … }}`.
    return (
      isSecret(keys, { kind: 'unsafe', value: text }, writtenIn) && !hostsAndGroups().has(text)
    );
  };
  const hideCopies = createCopyHiders(replacedTexts);
  return {
    isSecret: oncePerObject(isSecretInput),
    isSecretInName: (input) =>
      isSecretInput(input) || hideCopies.new(hideCopies.old(input.text)) !== input.text,
    // A caller fills this in for each task or file.
    redactedSides: new Set(),
    hideCopies,
    noteHidden: (key) => sidesWithHiddenLines.add(key),

    namesBranches: !areHostsKnown(sides.new),
  };
}
