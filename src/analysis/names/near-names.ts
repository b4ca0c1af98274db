/**
 * Lists the known names that are near a name which nothing sets, and says how each differs: by a letter, by case, or by
 * one of the words between its underscores. Each rule then chooses which differences it trusts for a suggestion.
 */
import { groupedBy } from '../../base/data/grouped-by.js';
import { once, oncePerKey } from '../../base/data/memo.js';
import { textAt } from '../../base/source/source.js';
import { differInLetters, findTwins } from '../../base/text/twins.js';
import { hasWord } from '../playbooks/word-search.js';
import type { Definition } from '../search/definitions.js';

/** A known name, and how it differs from the one that is read. The examples are for a read of `db_main_host`. */
export type NearName = { readonly name: string } & (
  | {
      /** In this order: `db_main_hots`, `db_main_host2` and `DB_main_host`. */
      readonly difference: 'letter' | 'digit' | 'case';
    }
  | {
      /** In this order: `db_main_host_name`, `shop_db_main_host`, `db_host`, `db_main_hostname` and `db_main_port`. */
      readonly difference:
        | 'last word'
        | 'added word'
        | 'dropped word'
        | 'word ending'
        | 'other word';
      /** The words that only one of the two names has. */
      readonly words: readonly string[];
    }
);

/** A name with more words than this is not compared word by word. */
const maxWords = 12;
/** The most known names that are tried for each word that may have been replaced. */
const maxAlike = 50;

/**
 * Returns a function that lists the near names of one of `names`, in the order of the differences above.
 * `knownNames` may have every word of a project.
 */
export function openNearNames(
  names: readonly string[],
  knownNames: ReadonlySet<string>,
): (name: string) => readonly NearName[] {
  const twins = once(() => findTwins(names, knownNames));
  const candidates = once(() => listCandidates(names, knownNames));
  const byCase = once(() => groupedBy(candidates(), (name) => name.toLowerCase()));
  const byRest = once(() => groupedBy(candidates().flatMap(listOmissions), ({ rest }) => rest));
  // The known names that have another word in the place of the omitted one: `db_main_host` and `db_main_port` both
  // have the rest `db_main`, with the word at index 2 omitted. Words with digits, as in `db1` and `db2`, do not count.
  const listReplaced = ({ rest, word, at }: Omission): readonly NearName[] =>
    (byRest().get(rest) ?? [])
      .slice(0, maxAlike)
      .filter((other) => other.at === at && other.word !== word && !/\d/.test(word + other.word))
      .map((other) => ({
        name: other.whole,
        difference:
          other.word.startsWith(word) || word.startsWith(other.word) ? 'word ending' : 'other word',
        words: [word, other.word],
      }));
  const list = (name: string): readonly NearName[] => [
    ...Array.from(twins().get(name) ?? [], (twin): NearName => ({
      name: twin,
      difference: differInLetters(name, twin) ? 'letter' : 'digit',
    })),
    ...(byCase().get(name.toLowerCase()) ?? [])
      .filter((other) => other !== name)
      .map((other): NearName => ({ name: other, difference: 'case' })),
    // The known names that become this name if one of their words is omitted.
    ...(byRest().get(name) ?? []).map(({ whole, word }): NearName => ({
      name: whole,
      difference: whole === `${name}_${word}` ? 'last word' : 'added word',
      words: [word],
    })),
    ...listOmissions(name)
      .filter(({ rest }) => knownNames.has(rest))
      .map(({ rest, word }): NearName => ({
        name: rest,
        difference: 'dropped word',
        words: [word],
      })),
    ...listOmissions(name).flatMap(listReplaced),
  ];
  return oncePerKey(list);
}

/**
 * The known names that share their first or last word with one of `names`. Only these can differ from one of them by
 * case or by one word.
 */
function listCandidates(
  names: readonly string[],
  knownNames: ReadonlySet<string>,
): readonly string[] {
  const first = (name: string): string => (name.split('_', 1)[0] ?? '').toLowerCase();
  const last = (name: string): string => name.slice(name.lastIndexOf('_') + 1);
  const firstWords = new Set(names.map(first));
  const lastWords = new Set(names.map(last));
  return [...knownNames].filter((name) => firstWords.has(first(name)) || lastWords.has(last(name)));
}

/**
 * A name without one of its words. For the `whole` name `db_main_host`, omitting the `word` `main` `at` index 1 leaves
 * the `rest` `db_host`.
 */
interface Omission {
  readonly whole: string;
  readonly rest: string;
  readonly word: string;
  readonly at: number;
}

function listOmissions(whole: string): readonly Omission[] {
  const words = whole.split('_');
  if (words.length < 2 || words.length > maxWords) return [];
  return words.map((word, at) => ({ whole, rest: words.toSpliced(at, 1).join('_'), word, at }));
}

/** The shortest name that can count as mistyped. Shorter names are one letter apart by chance. */
const minLength = 5;

/** Whether a slip of the fingers explains the difference. */
export function isMistyped(name: string, { difference }: NearName): boolean {
  return name.length >= minLength && (difference === 'letter' || difference === 'case');
}

/** Whether a definition of a near name hands on the name itself, as `email: "{{ mail }}"` does. Both are then meant. */
export function passesOn({ span }: Definition, name: string): boolean {
  return hasWord(textAt(span), name);
}
