/**
 * Finds the wrong words in one call of a module: the name of the module, and for a builtin module its arguments and
 * their choices.
 *
 *     file: {path: /srv, onwer: app, state: dir}    # `onwer` is no argument, and `dir` no choice of `state`
 *
 * The right words come from our tables of the `oldest` and the `newest` supported ansible-core. If the installed
 * version is outside that range, or a collection may provide a module of this name, only likely typos and removed words
 * are wrong.
 */
import { shortPluginName } from '../../base/text/ansible-names.js';
import { findMisspelled, nearest } from '../../base/text/suggest.js';
import { isTaskKeyword } from '../playbooks/keywords.js';
import type { PlaybookFolder } from '../playbooks/model.js';
import { hasModule, mayBeAdded } from './added-names.js';
import { checkName, type Vocabulary } from './check-name.js';
import { newest, oldest, type Words } from './core-words.js';
import type { WrongArgument, WrongChoice, WrongWord } from './model.js';
import { removedWords } from './removed-words.js';

/** A value that is known. A number is given as its text. */
export type Literal = string | boolean;

export interface CheckedCall {
  /** As it is written, such as `ansible.builtin.copy`. */
  readonly module: string;
  readonly args: {
    /** A value without a key has the key `_raw_params`. */
    readonly keys: readonly string[];
    /** The known values of an argument: none if only a run knows it, and several for a list. */
    readonly listValues: (key: string) => readonly Literal[];
  };
  /** The collections that Ansible searches for a short name. They are asked for only if a word looks wrong. */
  readonly listSearched: () => readonly string[];
  /** The folder from which these are found. */
  readonly folder: PlaybookFolder;
}

/** The builtin names that collections give to modules of their own, such as `user` in that for AWX. */
const oftenInCollections: ReadonlySet<string> = new Set([
  'command',
  'group',
  'hostname',
  'ping',
  'service',
  'user',
]);

export function checkCall(vocabulary: Vocabulary, call: CheckedCall): readonly WrongWord[] {
  const { project, core } = vocabulary;
  const wrongName = checkName(vocabulary, 'module', call.module);
  const module = shortPluginName(call.module);
  const wrongArguments = wrongName ? [] : checkArguments(core, module, call.args);
  if (wrongName === undefined && wrongArguments.length === 0) return [];
  // A short name may mean the module of a searched collection. For each of these, `hasModule` says whether it has such
  // a module, or gives undefined if it is not installed.
  const inCollections = call.module.includes('.')
    ? []
    : call.listSearched().map((name) => hasModule(project, call.folder, name, module));
  if (inCollections.includes(true)) return [];
  const mayBeInCollection = inCollections.includes(undefined);
  if (wrongName) return mayBeInCollection ? [] : [wrongName];
  // A plugin of the project may replace the builtin module, and take other arguments.
  if (!call.module.startsWith('ansible.builtin.') && mayBeAdded(project, 'module', module))
    return [];
  const mayBeOtherModule = mayBeInCollection && oftenInCollections.has(module);
  // `tabled` means that our tables cover the installed version.
  if (core.age === 'tabled' && !mayBeOtherModule) return wrongArguments;
  // The module may take words that our tables lack. So only likely typos count, and removed words, unless the installed
  // version is `older` than the tables and may still have them.
  return wrongArguments.filter((wrong) =>
    wrong.history === 'removed' ? core.age !== 'older' : isNearMiss(wrong),
  );
}

function checkArguments(
  core: Words,
  module: string,
  args: CheckedCall['args'],
): readonly (WrongArgument | WrongChoice)[] {
  const choicesByArgument = core.arguments(module);
  if (choicesByArgument === undefined) return [];
  return args.keys.flatMap((argument): readonly (WrongArgument | WrongChoice)[] => {
    if (!choicesByArgument.has(argument)) {
      // Ansible's own arguments start with `_`.
      if (argument.startsWith('_')) return [];
      const existsIn = (words: Words): boolean => words.arguments(module)?.has(argument) === true;
      // A keyword such as `when` is indented too far, and not misspelled.
      const candidates = isTaskKeyword(argument) ? [] : [...choicesByArgument.keys()];
      const details = explain(argument, `${module} ${argument}`, candidates, existsIn);
      return [{ ...details, kind: 'argument', module }];
    }
    // An argument without choices takes any value.
    const choices = choicesByArgument.get(argument);
    if (choices === undefined) return [];
    return args
      .listValues(argument)
      .filter((value) => !isChoice(value, choices))
      .map((value) => {
        const word = spellChoice(value);
        const existsIn = (words: Words): boolean =>
          isChoice(value, words.arguments(module)?.get(argument) ?? []);
        const details = explain(word, `${module} ${argument}=${word}`, choices, existsIn);
        return { ...details, kind: 'choice', module, argument, choices };
      });
  });
}

/**
 * Says whether a wrong word belongs to another version, and what was probably meant. `removedKey` is its key in
 * `removedWords`, and `existsIn` says whether a version has the word.
 */
function explain(
  word: string,
  removedKey: string,
  candidates: readonly string[],
  existsIn: (words: Words) => boolean,
): Pick<WrongWord, 'word' | 'intended' | 'history'> {
  // An empty replacement marks a word that was removed without one.
  const replacement = removedWords.get(removedKey);
  if (replacement !== undefined || existsIn(oldest))
    return { word, intended: replacement === '' ? undefined : replacement, history: 'removed' };
  if (existsIn(newest)) return { word, intended: undefined, history: 'later' };
  const longer = candidates.filter((candidate) => isStartOf(word, candidate));
  const intended = longer.length === 1 ? longer[0] : nearest(word, candidates);
  return { word, intended, history: undefined };
}

/** Whether a word only lacks the ending of a candidate, as `restart` lacks that of `restarted`. */
function isStartOf(word: string, candidate: string): boolean {
  return word.length >= 4 && candidate.startsWith(word) && candidate.length - word.length <= 3;
}

function isNearMiss({ word, intended }: WrongWord): boolean {
  return (
    intended !== undefined &&
    (isStartOf(word, intended) || findMisspelled(word, [intended]) !== undefined)
  );
}

const spellingsOf = {
  yes: ['yes', 'True', 'true', 'on', '1'],
  no: ['no', 'False', 'false', 'off', '0'],
};

/** Ansible makes `True` of a boolean, and then takes that for the choice `yes`. */
function spellChoice(value: Literal): string {
  if (value === true || value === 'True') return 'yes';
  return value === false || value === 'False' ? 'no' : value;
}

/** An argument that takes a list also takes its items with commas between them. */
function isChoice(value: Literal, choices: readonly string[]): boolean {
  const word = spellChoice(value);
  // `spellChoice` changes only a boolean, into `yes` or `no`. Any spelling of that among the choices will do.
  if (word !== value)
    return spellingsOf[word as 'yes' | 'no'].some((spelling) => choices.includes(spelling));
  return choices.includes(word) || word.split(',').every((item) => choices.includes(item));
}
