/**
 * The signs that a variable is missing by mistake, and is not meant to come from `-e` or an encrypted file.
 * One is an unread twin on the host; a name of three or more words may also differ by one word. The other is
 * that another environment sets it in plain text. That does not count for the variable of a missing role, or if
 * an encrypted file is likely to have it: the name has the word `vault`, or the file has the same path in this
 * environment.
 */
import type { Definition } from '../../../ansible/analysis/definitions.js';
import { listNeeded } from '../../../ansible/templates/needed-variables.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { memo, once } from '../../../base/data/memo.js';
import type { Diagnostic } from '../../../base/diagnostics/diagnostic.js';
import { spanOf } from '../../../base/source/source.js';
import { didYouMean } from '../../../base/text/suggest.js';
import { findTwins } from '../../../base/text/twins.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import type { HostLayers } from '../play-views.js';
import { listVariables } from '../plays/inventory-variables.js';
import { missingRoleTester, unreadTester } from '../plays/unread-tests.js';
import type { OtherSetters } from './other-setters.js';
import { listTemplated, type TemplatedValue } from './templated-values.js';

export interface Sign {
  readonly help: string;
  readonly place: Diagnostic['related'][number];
}

interface Missing {
  readonly name: string;
  readonly value: TemplatedValue;
  readonly hosts: readonly HostLayers[];
  /** True if other hosts with this value have the variable. */
  readonly worksElsewhere: boolean;
}

export function openMistakeSigns(
  files: LintedFiles,
  linted: LintedHosts,
  { isElsewhere, mayBeHidden }: OtherSetters,
): (missing: Missing, definitions: readonly Definition[]) => Sign | undefined {
  const { values, findWinner } = listTemplated(linted);
  const isUnread = unreadTester(files);
  const isOfMissingRole = missingRoleTester(files.use.project);
  const listSimilar = similarFinder(
    () => listVariables(files, linted).map(({ name }) => name),
    () => new Set(values.flatMap(({ entry }) => listNeeded(entry.value)).map(({ name }) => name)),
  );
  const findSimilar = ({ name, value, hosts }: Missing): Sign | undefined => {
    for (const other of listSimilar(name))
      for (const host of other.name === value.name ? [] : hosts) {
        const entry = findWinner(host, other.name);
        if (entry === undefined || (!other.isClose && mayBeHidden(host))) continue;
        if (!isUnread({ name: other.name, entry })) break;
        const place = { span: spanOf(entry), message: `nothing reads \`${other.name}\`` };
        return { help: didYouMean(other.name), place };
      }
    return undefined;
  };
  // Another environment may just override the default of a role that is not installed.
  return (missing, definitions) =>
    findSimilar(missing) ??
    (missing.worksElsewhere || isOfMissingRole(missing.name)
      ? undefined
      : findElsewhere(missing, definitions.filter(isElsewhere)));
}

function findElsewhere({ name, hosts }: Missing, others: readonly Definition[]): Sign | undefined {
  const unread = hosts.flatMap(({ layers }) => layers.filter(({ isUnread }) => isUnread));
  const encrypted = new Set(unread.map(({ vars }) => placeInFolder(vars.source.path)));
  // An environment for development often has in plain text what the others encrypt.
  const isInVault =
    (encrypted.size > 0 && wordsOf(name).includes('vault')) ||
    others.some(({ span }) => encrypted.has(placeInFolder(span.source.path)));
  const [other] = isInVault ? [] : others;
  const place = other && { span: other.key ?? other.span, message: 'another environment sets it' };
  return place && { help: 'set it for these hosts too', place };
}

function placeInFolder(path: string): string {
  return path.replace(/^.*[/\\](?=(?:group|host)_vars[/\\])/, '');
}

function wordsOf(name: string): readonly string[] {
  return name.split('_');
}

interface Similar {
  readonly name: string;
  /** False if it has another word in one place, as `db_main_port` has beside `db_main_password`. */
  readonly isClose: boolean;
}

/** Shorter names are twins by chance. */
const minLength = 4;

/** Longer names are not compared word by word, and only so many with each other. */
const [maxWords, maxSimilar] = [12, 50];

/** Returns a function that lists the twins of a name, and the names that differ by one word other than `vault`. */
function similarFinder(
  listNames: () => readonly string[],
  listWanted: () => Iterable<string>,
): (name: string) => readonly Similar[] {
  const listRests = (
    name: string,
  ): readonly (readonly [rest: string, word: string, at: number])[] => {
    const words = wordsOf(name);
    return (words.length > maxWords || words.length < 3 ? [] : words)
      .map((word, at) => [words.toSpliced(at, 1).join('_'), word, at] as const)
      .filter(([, word]) => word !== 'vault');
  };
  const names = once(() => new Set(listNames()));
  const byRest = once(() =>
    groupedBy(
      [...names()].flatMap((name) =>
        listRests(name).map(([rest, word, at]) => ({ name, rest, word, at })),
      ),
      ({ rest }) => rest,
    ),
  );
  const twins = once(() => findTwins(listWanted(), names()));
  const answers = new Map<string, readonly Similar[]>();
  return (name) =>
    memo(answers, name, () => {
      const close = [
        ...((name.length < minLength ? undefined : twins().get(name)) ?? []),
        ...(byRest().get(name) ?? []).map((longer) => longer.name),
        ...listRests(name).flatMap(([rest]) => (names().has(rest) ? rest : [])),
      ];
      const replaced = listRests(name).flatMap(([rest, word, at]) =>
        (byRest().get(rest) ?? [])
          .slice(0, maxSimilar)
          .filter(
            (other) => other.at === at && other.word !== word && !/\d/.test(word + other.word),
          )
          .map((other) => ({
            name: other.name,
            isClose: other.word.startsWith(word) || word.startsWith(other.word),
          })),
      );
      return [
        ...close.slice(0, maxSimilar).map((own) => ({ name: own, isClose: true })),
        ...replaced,
      ];
    });
}
