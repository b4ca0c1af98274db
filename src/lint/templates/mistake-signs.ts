/**
 * The signs that a variable is missing by mistake, and is not meant to come from `-e` or an encrypted file.
 * One is an unread twin on the host; a name of three or more words may also differ by one word. The other is
 * that another environment sets it in plain text. That does not count for the variable of a missing role, or if
 * an encrypted file is likely to have it: the name has the word `vault`, or the file has the same path in this
 * environment.
 */
import { compareWithMissingRoles } from '../../analysis/names/unseen-setters.js';
import type { Definition } from '../../analysis/search/definitions.js';
import { openNearNames, type NearName } from '../../analysis/names/near-names.js';
import { listNeeded } from '../../analysis/names/needed-variables.js';
import { once } from '../../base/data/memo.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { spanOf } from '../../base/source/source.js';
import { didYouMean } from '../../base/text/suggest.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import type { HostLayers } from '../play-views.js';
import { listVariables } from '../plays/inventory-variables.js';
import { unreadTester } from '../plays/unread-tests.js';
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
  mayBeHidden: (host: HostLayers) => boolean,
): (missing: Missing, ofOtherEnvironments: readonly Definition[]) => Sign | undefined {
  const { values, findWinner } = listTemplated(linted);
  const isUnread = unreadTester(files);
  const isOfMissingRole = (name: string): boolean =>
    compareWithMissingRoles(files.use.project, name) !== undefined;
  const nearNames = once(() =>
    openNearNames(
      [...new Set(values.flatMap(({ entry }) => listNeeded(entry.value)).map(({ name }) => name))],
      new Set(listVariables(files, linted).map(({ name }) => name)),
    ),
  );
  const listSimilar = (name: string): readonly NearName[] =>
    nearNames()(name)
      .filter((near) => isSimilar(name, near))
      .slice(0, maxSimilar);
  const findSimilar = ({ name, value, hosts }: Missing): Sign | undefined => {
    for (const other of listSimilar(name))
      for (const host of other.name === value.name ? [] : hosts) {
        const entry = findWinner(host, other.name);
        if (entry === undefined || (other.difference === 'other word' && mayBeHidden(host)))
          continue;
        if (!isUnread({ name: other.name, entry })) break;
        const place = { span: spanOf(entry), message: `nothing reads \`${other.name}\`` };
        return { help: didYouMean(other.name), place };
      }
    return undefined;
  };
  // Another environment may just override the default of a role that is not installed.
  return (missing, ofOtherEnvironments) =>
    findSimilar(missing) ??
    (missing.worksElsewhere || isOfMissingRole(missing.name)
      ? undefined
      : findElsewhere(missing, ofOtherEnvironments));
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

/** Shorter names are twins by chance. */
const minLength = 4;

/** Only names of at least so many words may differ by a word. */
const minWords = 3;

const maxSimilar = 50;

/** The word `vault` makes another name on purpose, as in `db_password: "{{ vault_db_password }}"`. */
function isSimilar(name: string, near: NearName): boolean {
  if (!('words' in near)) return near.difference !== 'case' && name.length >= minLength;
  const wordCount = Math.max(wordsOf(name).length, wordsOf(near.name).length);
  return wordCount >= minWords && !near.words.includes('vault');
}
