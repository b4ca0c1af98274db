/**
 * Checks the name of a module, filter or test against those of ansible-core. A name that starts with `ansible.builtin.`
 * must exist. A short name may come from any plugin, so it is wrong only in three cases:
 * - it is one typo away from a builtin name, as `lineinflie` is;
 * - it is a builtin test that is used as a filter, or the reverse;
 * - only another version of ansible-core has it.
 */
import { memo, oncePerObject } from '../../base/data/memo.js';
import { shortPluginName } from '../../base/text/ansible-names.js';
import { nearest } from '../../base/text/suggest.js';
import { areTwins } from '../../base/text/twins.js';
import type { Project } from '../playbooks/model.js';
import { mayBeAdded } from './added-names.js';
import { findCoreWords, isRedirected, newest, oldest, type CoreWords } from './core-words.js';
import type { NameKind, WrongName } from './model.js';

/** The words that a project can use. */
export interface Vocabulary {
  readonly project: Project;
  readonly core: CoreWords;
}

const builtin = 'ansible.builtin';

/** Among shorter names, too many are one typo apart. */
const minLength = 4;

const otherKinds = { filter: 'test', test: 'filter', module: undefined } as const;

/** `version` is that of ansible-core, and empty if it is not known. */
export function openVocabulary(project: Project, version: string | undefined): Vocabulary {
  return { project, core: findCoreWords(version) };
}

export function checkName(
  vocabulary: Vocabulary,
  kind: NameKind,
  word: string,
): WrongName | undefined {
  const wrong = checkBuiltin(vocabulary, kind, word);
  const isAdded = wrong?.isShort && mayBeAdded(vocabulary.project, kind, shortPluginName(word));
  return isAdded ? undefined : wrong;
}

const verdictsOf = oncePerObject(
  (_vocabulary: Vocabulary) => new Map<string, WrongName | undefined>(),
);

/** Like `checkName`, without the costly look at the plugins of the project. */
export function checkBuiltin(
  vocabulary: Vocabulary,
  kind: NameKind,
  word: string,
): WrongName | undefined {
  return memo(verdictsOf(vocabulary), `${kind} ${word}`, () => judge(vocabulary.core, kind, word));
}

function judge(core: CoreWords, kind: NameKind, word: string): WrongName | undefined {
  const names = core.names(kind);
  const name = shortPluginName(word);
  if (names.has(name)) return undefined;
  // `shortPluginName` has dropped nothing, so the name is that of another collection.
  if (name === word && word.includes('.')) return checkCollection(core, kind, word);
  const isShort = !word.startsWith(`${builtin}.`);
  const otherKind = otherKinds[kind];
  const isOfOtherKind = otherKind !== undefined && core.names(otherKind).has(name);
  const history = findHistory(kind, name);
  // The name is real, but of the other kind or of another version. It is then no typo, and gets no suggestion.
  const existsElsewhere = isOfOtherKind || history !== undefined;
  // A twin is a name that is one edit away.
  const twin = [...names].find((candidate) => areTwins(name, candidate));
  const isLikelyMistake = existsElsewhere || twin !== undefined;
  if (isShort && name.length < minLength) return undefined;
  // Without a sign of a mistake, a short name passes, since a plugin may provide it. So does a full name if the
  // installed version is older or newer than our tables of names.
  if (!isLikelyMistake && (isShort || core.age !== 'tabled')) return undefined;
  // ansible-core hands some names on to a collection, as it does with `ini_file`.
  if (isRedirected(kind, name)) return undefined;
  // `ansible.builtin.builtin.copy` has the right name at its end.
  const last = name.slice(name.lastIndexOf('.') + 1);
  const near = twin ?? (names.has(last) ? last : nearest(name, names));
  const intended =
    existsElsewhere || near === undefined ? undefined : word.slice(0, -name.length) + near;
  return { kind, word, intended, history, isOfOtherKind, isShort };
}

/** Whether an older or a newer version has a name that the installed one lacks. */
function findHistory(kind: NameKind, name: string): WrongName['history'] {
  if (oldest.names(kind).has(name)) return 'removed';
  return newest.names(kind).has(name) ? 'later' : undefined;
}

/** Finds a typo in the words `ansible.builtin`. The names of other collections are not checked. */
function checkCollection(core: CoreWords, kind: NameKind, word: string): WrongName | undefined {
  const end = word.lastIndexOf('.');
  const name = word.slice(end + 1);
  if (!areTwins(word.slice(0, end), builtin) || !core.names(kind).has(name)) return undefined;
  const intended = `${builtin}.${name}`;
  return { kind, word, intended, history: undefined, isOfOtherKind: false, isShort: false };
}
