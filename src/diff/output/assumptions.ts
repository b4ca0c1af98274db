/**
 * Words what a review takes for granted, such as "Encrypted files are assumed to override no visible value:
 * vault.yml". Each sentence covers all *doubts* of one kind; a doubt is something that could not be checked. JSON
 * lists the sentences under `assumptions`, and the page prints some of them.
 */
import { adviseOnSettings } from '../../analysis/playbooks/needed-setting.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import {
  type RoleOffPath,
  type ShownDoubt,
  type ShownRemainder,
  type UnreadSource,
  unite,
} from '../model/review.js';
import type { Quote } from '../model/host-words.js';
import { selectDoubts, listNames } from './merged-review.js';
import { plural } from '../../base/text/counted.js';
import { nameSome } from '../../base/text/some-names.js';

type Kind = ShownDoubt['kind'];
type Wording<Wanted extends Kind> = (
  doubts: readonly Extract<ShownDoubt, { readonly kind: Wanted }>[],
  quote: Quote,
) => string | undefined;

/** Returns a wording that appends the names of the doubts to a sentence. */
function naming(sentence: string): (doubts: readonly { readonly name: string }[]) => string {
  return (doubts) => `${sentence}: ${nameSome(listNames(doubts))}`;
}

/** A sentence about roles outside the search path, which ends with the settings that they need. */
function describeGuess(doubts: readonly RoleOffPath[], quote: Quote): string {
  const names = listNames(doubts);
  const advice = adviseOnSettings(
    doubts.map(({ needs }) => needs),
    quote,
  );
  const roles = `the ${plural(names.length, 'role')} ${nameSome(names.map(quote))}`;
  return `Ansible does not find ${roles}, so this review reads a guess: ${advice}`;
}

/** Such as "aws_ec2.yml was not run". */
export function describeUnreadSources(
  sources: readonly UnreadSource[],
  quote: Quote = String,
): string {
  const clauses = Array.from(
    groupedBy(sources, ({ cause }) => cause),
    ([cause, alike]) => {
      const files = unite(alike, ({ file }) => quote(file));
      return `${nameSome(files)} ${plural(files.length, ...causeWords[cause])}`;
    },
  );
  return clauses.join(', and ') || 'There is no inventory in the usual places';
}

/** The singular and the plural. */
const causeWords: Readonly<Record<UnreadSource['cause'], readonly [string, string]>> = {
  'not run': ['was not run', 'were not run'],
  ignored: ['is not in Git', 'are not in Git'],
  missing: ['does not exist', 'do not exist'],
  submodule: [
    'is in a submodule that is not checked out',
    'are in a submodule that is not checked out',
  ],
  private: ['is kept out of Git and was not read', 'are kept out of Git and were not read'],
};

/** In the order of the JSON. The other kinds of doubts are no assumptions. */
const wordings: { readonly [Each in Kind]?: Wording<Each> } = {
  'unknown-hosts': (doubts) =>
    `${describeUnreadSources(doubts.flatMap(({ sources }) => sources))}, so this compares any host of each group, with the variables in Git`,
  'private-source': (doubts, quote) =>
    `Both sides read ${nameSome(doubts.map(({ name }) => quote(name)))} from outside Git, so ${plural(doubts.length, 'its', 'their')} own changes are not compared`,
  'other-repository': (doubts, quote) =>
    `The revisions are those of the Git repository ${nameSome(doubts.map(({ name }) => quote(name)))}, so edits outside it are not compared`,
  'lost-role': (doubts, quote) => `After this change, ${describeGuess(doubts, quote)}`,
  'regained-role': naming(
    'Ansible now finds what was outside its search path, and was only guessed',
  ),
  'guessed-role': describeGuess,
  'missing-code': (doubts) =>
    doubts.some(({ weight }) => weight === 'assumption')
      ? naming(
          'What is not installed is assumed to read only the files that a variable names, and the templates/, files/ and vars/ of its playbook',
        )(doubts)
      : undefined,
  'unread-reader': naming(
    'What is missing or could not be read might also read the changed values or groups of other hosts',
  ),
  'assumed-undefined': naming(
    'What is missing or could not be read is assumed not to set the undefined variables of these tasks',
  ),
  'unread-vault': (doubts) =>
    `${naming('Encrypted files are assumed to override no visible value')(doubts)} (${doubts.every(({ isGitCrypt }) => isGitCrypt) ? 'those of git-crypt are not read' : '--vault-password-file reads them'})`,
  'other-playbook': naming(
    'These playbooks are assumed to run only with the inventory of their own folder',
  ),
  'left-out-guest': naming(
    'These groups and hosts may get other results, but were too many to compare',
  ),
};

/** Undefined if the review makes no assumption of this kind. */
export function wordAssumption(
  review: Pick<ShownRemainder, 'doubts'>,
  kind: Kind,
  quote: Quote = String,
): string | undefined {
  const doubts = selectDoubts(review, kind);
  const wording = wordings[kind] as Wording<Kind> | undefined;
  return doubts.length === 0 ? undefined : wording?.(doubts, quote);
}

export function wordAssumptions(review: ShownRemainder): readonly string[] {
  return (Object.keys(wordings) as readonly Kind[]).flatMap(
    (kind) => wordAssumption(review, kind) ?? [],
  );
}
