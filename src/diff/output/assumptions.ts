/** What a review takes for granted, as the sentences that JSON lists under `assumptions`. */
import { adviseOnSettings } from '../../analysis/playbooks/needed-setting.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { listSome } from '../model/change-line.js';
import type { RoleOffPath, ShownDoubt, ShownRemainder, UnreadSource } from '../model/review.js';
import type { Quote } from '../model/host-words.js';
import { selectDoubts, unite } from './pool.js';

type Kind = ShownDoubt['kind'];
type Wording<Wanted extends Kind> = (
  doubts: readonly Extract<ShownDoubt, { readonly kind: Wanted }>[],
  quote: Quote,
) => string | undefined;

/** A sentence that ends with some of the names. */
function naming(sentence: string): (doubts: readonly { readonly name: string }[]) => string {
  return (doubts) => `${sentence}: ${listSome([...new Set(doubts.map(({ name }) => name))])}`;
}

/** A sentence about roles outside the search path, which ends with the settings that they need. */
function describeGuess(doubts: readonly RoleOffPath[], quote: Quote): string {
  const names = [...new Set(doubts.map(({ name }) => name))];
  const advice = adviseOnSettings(
    doubts.map(({ needs }) => needs),
    quote,
  );
  const roles = `the ${names.length === 1 ? 'role' : 'roles'} ${listSome(names.map(quote))}`;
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
      const files = unite(alike, ({ file }) => [quote(file)]);
      return `${listSome(files)} ${causeWords[cause][files.length === 1 ? 0 : 1]}`;
    },
  );
  return clauses.join(', and ') || 'There is no inventory in the usual places';
}

/** For one source, and for several. */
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

/** In the order of the JSON. */
const wordings: { readonly [Each in Kind]?: Wording<Each> } = {
  'unknown-hosts': (doubts) =>
    `${describeUnreadSources(doubts.flatMap(({ sources }) => sources))}, so this compares any host of each group, with the variables in Git`,
  'private-source': (doubts, quote) =>
    `Both sides read ${listSome(doubts.map(({ name }) => quote(name)))} from outside Git, so ${doubts.length === 1 ? 'its' : 'their'} own changes are not compared`,
  'other-repository': (doubts, quote) =>
    `The revisions are those of the Git repository ${listSome(doubts.map(({ name }) => quote(name)))}, so edits outside it are not compared`,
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
  return doubts.length === 0 ? undefined : wordingOf(kind)?.(doubts, quote);
}

function wordingOf<Each extends Kind>(kind: Each): Wording<Each> | undefined {
  return wordings[kind];
}

export function wordAssumptions(review: ShownRemainder): readonly string[] {
  return (Object.keys(wordings) as readonly Kind[]).flatMap(
    (kind) => wordAssumption(review, kind) ?? [],
  );
}
