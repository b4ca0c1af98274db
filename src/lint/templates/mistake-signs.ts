/**
 * Looks for a sign that a variable is missing by mistake, and is not meant to come from `-e` or an encrypted file.
 * `undefined-variables.ts` warns only with such a sign. There are two:
 *
 * - The host has a similar variable that nothing reads, such as `db_hots` for `db_host`. A name of three or more words
 *   may also differ by one word.
 * - Another environment sets the variable in plain text. That is no sign for the variable of a missing role, or if an
 *   encrypted file of this environment is likely to have it.
 */
import { isOfMissingRole } from '../../analysis/names/unseen-setters.js';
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
import { unreadTester } from '../plays/possible-readers.js';
import { listTemplated, type TemplatedValue } from './templated-values.js';

/** What a sign adds to the finding: its help, and a second place. */
export interface Sign {
  readonly help: string;
  readonly place: Diagnostic['related'][number];
}

/** A variable `name` that a `value` needs, and that these `hosts` lack. */
interface MissingVariable {
  readonly name: string;
  readonly value: TemplatedValue;
  readonly hosts: readonly HostLayers[];
  /** True if other hosts with this value have the variable. */
  readonly worksElsewhere: boolean;
}

/**
 * Returns a function that finds a sign, given a missing variable and its definitions in other environments.
 * `mayBeHidden` says whether a file that could not be read may set variables for a host.
 */
export function openMistakeSigns(
  files: LintedFiles,
  linted: LintedHosts,
  mayBeHidden: (host: HostLayers) => boolean,
): (missing: MissingVariable, ofOtherEnvironments: readonly Definition[]) => Sign | undefined {
  const { values, findWinner } = listTemplated(linted);
  const isReadByNothing = unreadTester(files);
  // Maps each name that a template needs to the similar names that the inventory sets.
  const nearNames = once(() =>
    openNearNames(
      [...new Set(values.flatMap(({ entry }) => listNeeded(entry.value)).map(({ name }) => name))],
      new Set(listVariables(files, linted).map(({ name }) => name)),
    ),
  );
  // The first sign: a similar variable that one of the hosts has, and that nothing reads.
  const findSimilar = ({ name, value, hosts }: MissingVariable): Sign | undefined => {
    const similar = nearNames()(name).filter((near) => isSimilar(name, near));
    for (const candidate of similar.slice(0, maxSimilar)) {
      // The variable whose template needs the missing one is no misspelling of it.
      if (candidate.name === value.name) continue;
      for (const host of hosts) {
        const entry = findWinner(host, candidate.name);
        // Another word, as in `db_main_port` for `db_main_host`, is too weak a sign if a file could not be read.
        if (entry === undefined || (candidate.difference === 'other word' && mayBeHidden(host)))
          continue;
        // A variable that something reads is no misspelling, so the search goes on with the next candidate.
        if (!isReadByNothing({ name: candidate.name, entry })) break;
        const place = { span: spanOf(entry), message: `nothing reads \`${candidate.name}\`` };
        return { help: didYouMean(candidate.name), place };
      }
    }
    return undefined;
  };
  // The second sign does not count if other hosts of this environment have the variable. Nor does it count for the
  // variable of a role that is not installed, since the other environment may just override the role's default.
  return (missing, ofOtherEnvironments) =>
    findSimilar(missing) ??
    (missing.worksElsewhere || isOfMissingRole(files.project, missing.name)
      ? undefined
      : findElsewhere(missing, ofOtherEnvironments));
}

/** The second sign: another environment sets the variable. `others` are those definitions. */
function findElsewhere(
  { name, hosts }: MissingVariable,
  others: readonly Definition[],
): Sign | undefined {
  const unreadFiles = hosts.flatMap(({ layers }) => layers.filter(({ isUnread }) => isUnread));
  const encrypted = new Set(unreadFiles.map(({ vars }) => placeInFolder(vars.source.path)));
  // An environment for development often has in plain text what the others encrypt. So an encrypted file here is likely
  // to set the variable if its name has the word `vault`, or if the file that sets it in the other environment is
  // encrypted in this one.
  const isInVault =
    (encrypted.size > 0 && wordsOf(name).includes('vault')) ||
    others.some(({ span }) => encrypted.has(placeInFolder(span.source.path)));
  const [other] = others;
  if (isInVault || other === undefined) return undefined;
  const place = { span: other.key ?? other.span, message: 'another environment sets it' };
  return { help: 'set it for these hosts too', place };
}

/** The part of a path from `group_vars` or `host_vars` on, which is equal for the same file in two environments. */
function placeInFolder(path: string): string {
  return path.replace(/^.*[/\\](?=(?:group|host)_vars[/\\])/, '');
}

function wordsOf(name: string): readonly string[] {
  return name.split('_');
}

/** Shorter names are one letter apart by chance. */
const minLength = 4;

/** Only names of at least so many words may differ by a word. */
const minWords = 3;

const maxSimilar = 50;

/**
 * Whether a near name may be a slip. The word `vault` makes another name on purpose, as in
 * `db_password: "{{ vault_db_password }}"`.
 */
function isSimilar(name: string, near: NearName): boolean {
  // A near name without `words` differs by a letter, a digit or its case. Any other differs by those words.
  if (!('words' in near)) return near.difference !== 'case' && name.length >= minLength;
  const wordCount = Math.max(wordsOf(name).length, wordsOf(near.name).length);
  return wordCount >= minWords && !near.words.includes('vault');
}
