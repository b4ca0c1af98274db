/** The words for each kind of doubt: a section of the review, or a sentence at its end. */
import { adviseOnSettings } from '../../../ansible/playbooks/needed-setting.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { counted } from '../../../base/text/counted.js';
import { shorten } from '../../../base/text/shorten.js';
import { escapeControls } from '../../../base/text/terminal.js';
import { line, listSome, type DiffSection } from '../change-line.js';
import type { Review, RoleOffPath, ShownDoubt, ShownRemainder, UnreadSource } from '../review.js';
import { listEditSections } from './edit-lines.js';
import { listNamedTasks } from './file-sections.js';
import { listUncomparedSections } from './uncompared-lines.js';
import { listVersionSections } from './version-lines.js';

type Kind = ShownDoubt['kind'];
type DoubtOf<Wanted extends Kind> = Extract<ShownDoubt, { readonly kind: Wanted }>;
type Quote = (name: string) => string;

type Wording<Doubt> =
  | {
      readonly as: 'section';
      readonly list: (
        doubts: readonly Doubt[],
        review: ShownRemainder,
        isUnfolded: boolean,
      ) => readonly DiffSection[];
    }
  /** An `opening` follows the first line. JSON lists it among the assumptions, and has fields for what the notes say. */
  | {
      readonly as: 'opening' | 'assumption' | 'note';
      readonly word: (doubts: readonly Doubt[], quote: Quote) => string | undefined;
    }
  /** A terminal has these on standard error. A comment gets them from `listUnreadSections` and `listLeftOut`. */
  | { readonly as: 'warning' };

/** A sentence that ends with some of the names. */
function naming(
  sentence: string,
): (doubts: readonly { readonly name: string }[], quote: Quote) => string {
  return (doubts, quote) =>
    `${sentence}: ${listSome([...new Set(doubts.map(({ name }) => quote(name)))])}`;
}

/** A sentence about roles outside the search path, which ends with the settings that they need. */
function advising(
  describe: (roles: string) => string,
): (doubts: readonly RoleOffPath[], quote: Quote) => string {
  return (doubts, quote) => {
    const names = [...new Set(doubts.map(({ name }) => quote(name)))];
    const advice = adviseOnSettings(
      doubts.map(({ needs }) => needs),
      quote,
    );
    const roles = `the ${names.length === 1 ? 'role' : 'roles'} ${listSome(names)}`;
    return `${describe(roles)}: ${advice}`;
  };
}

/** Such as "`aws_ec2.yml` was not run". */
function describeUnreadSources(sources: readonly UnreadSource[], quote: Quote): string {
  const clauses = Array.from(
    groupedBy(sources, ({ cause }) => cause),
    ([cause, alike]) =>
      `${listSome(alike.map(({ file }) => quote(file)))} ${causeWords[cause][alike.length === 1 ? 0 : 1]}`,
  );
  return clauses.length === 0 ? 'The project has no inventory' : clauses.join(', and ');
}

/** For one source, and for several. */
const causeWords: Readonly<Record<UnreadSource['cause'], readonly [string, string]>> = {
  'not run': ['was not run', 'were not run'],
  missing: ['does not exist', 'do not exist'],
  private: ['is kept out of Git and was not read', 'are kept out of Git and were not read'],
};

/** In the order of the output. */
const wordings: { readonly [Each in Kind]: Wording<DoubtOf<Each>> } = {
  'unknown-hosts': {
    as: 'opening',
    word: (doubts, quote) =>
      `${describeUnreadSources(
        doubts.flatMap(({ sources }) => sources),
        quote,
      )}, so this compares any host of each group, with the variables in Git`,
  },
  'private-source': {
    as: 'opening',
    word: (doubts, quote) =>
      `Both sides read ${listSome(doubts.map(({ name }) => quote(name)))} from outside Git, so ${doubts.length === 1 ? 'its' : 'their'} own changes are not compared`,
  },
  'lost-role': {
    as: 'opening',
    word: advising(
      (roles) => `After this change, Ansible does not find ${roles}, so this review reads a guess`,
    ),
  },
  'regained-role': {
    as: 'opening',
    word: naming('Ansible now finds what was outside its search path, and was only guessed'),
  },
  'guessed-role': {
    as: 'assumption',
    word: advising((roles) => `Ansible does not find ${roles}, so this review reads a guess`),
  },
  'other-task': {
    as: 'section',
    // With `--tasks`, they are among the tasks.
    list: (tasks, { depth }) =>
      depth === 'tasks'
        ? []
        : listNamedTasks('Other tasks that were edited or read a changed value', tasks),
  },
  'version-change': { as: 'section', list: listVersionSections },
  'uncompared-file': {
    as: 'section',
    list: (doubts, review) =>
      listUncomparedSections(
        doubts.flatMap(({ uncompared }) => (uncompared.hasOnlyBumps ? [] : uncompared)),
        review,
      ),
  },
  'unexplained-edit': {
    as: 'section',
    list: (edits, _review, isUnfolded) =>
      listEditSections('Edited, but no effect was found. Check these by hand', edits, isUnfolded),
  },
  'missing-code': {
    as: 'assumption',
    word: (doubts, quote) =>
      doubts.some(({ weight }) => weight === 'assumption')
        ? naming(
            'What is not installed is assumed to read only the files that a variable names, and the templates/, files/ and vars/ of its playbook',
          )(doubts, quote)
        : undefined,
  },
  'unread-reader': {
    as: 'assumption',
    word: naming(
      'What is missing or could not be read might also read the changed values or groups of other hosts',
    ),
  },
  'assumed-undefined': {
    as: 'assumption',
    word: naming(
      'What is missing or could not be read is assumed not to set the undefined variables of these tasks',
    ),
  },
  'unread-vault': {
    as: 'assumption',
    word: (doubts, quote) =>
      `${naming('Encrypted files are assumed to override no visible value')(doubts, quote)} (${doubts.every(({ isGitCrypt }) => isGitCrypt) ? 'those of git-crypt are not read' : `${quote('--vault-password-file')} reads them`})`,
  },
  'other-playbook': {
    as: 'assumption',
    word: naming('These playbooks are assumed to run only with the inventory of their own folder'),
  },
  'left-out-guest': {
    as: 'assumption',
    word: naming('These groups and hosts may get other results, but were too many to compare'),
  },
  'own-lookup': {
    as: 'note',
    word: (doubts, quote) =>
      `The project's lookup ${doubts.length === 1 ? 'plugin' : 'plugins'} ${listSome(
        doubts.map(({ name }) => quote(name)),
        3,
      )} may read what changed`,
  },
  'other-file': {
    as: 'note',
    word: (doubts, quote) =>
      `${counted(doubts.length, 'other file')} changed: ${listSome(
        doubts.map(({ file }) => quote(file)),
        3,
      )}`,
  },
  'left-out-source': { as: 'warning' },
  'unread-values': { as: 'warning' },
};

const kinds = Object.keys(wordings) as readonly Kind[];

export function selectDoubts<Wanted extends Kind>(
  { doubts }: Pick<ShownRemainder, 'doubts'>,
  kind: Wanted,
): readonly DoubtOf<Wanted>[] {
  return doubts.filter((doubt): doubt is DoubtOf<Wanted> => doubt.kind === kind);
}

/** With `isUnfolded`, the idle edits follow. */
export function listDoubtSections(
  review: ShownRemainder,
  isUnfolded: boolean,
): readonly DiffSection[] {
  const list = (kind: Kind): readonly DiffSection[] => {
    const wording = wordingOf(kind);
    return wording.as === 'section'
      ? wording.list(selectDoubts(review, kind), review, isUnfolded)
      : [];
  };
  return [
    ...kinds.flatMap(list),
    ...listEditSections('Edits that reach no host', isUnfolded ? review.idleEdits : [], true),
  ];
}

export function listSentences(
  review: ShownRemainder,
  form: 'opening' | 'assumption' | 'note',
  quote: Quote,
): readonly string[] {
  const word = (kind: Kind): string | undefined => {
    const wording = wordingOf(kind);
    const doubts = selectDoubts(review, kind);
    return wording.as === form && 'word' in wording && doubts.length > 0
      ? wording.word(doubts, quote)
      : undefined;
  };
  return kinds.flatMap((kind) => word(kind) ?? []);
}

/** The last lines of a review. `quote` marks a name. */
export function listClosingLines(
  review: ShownRemainder & Partial<Review>,
  quote: Quote = escapeControls,
): readonly string[] {
  const { depth, tasks = [], files = [] } = review;
  const hasTemplates =
    depth === 'tasks' &&
    [...tasks, ...files].some(({ lines }) => lines.some(({ text }) => text.includes('{{')));
  return [
    ...(hasTemplates
      ? [
          `${quote('{{ … }}')} is not filled in where it reads text that the change did not touch, since that may be a secret`,
        ]
      : []),
    ...explainValues(review),
    ...listSentences(review, 'assumption', quote),
    ...adviseToInstall(review, tasks, quote),
    ...listSentences(review, 'note', quote),
    ...adviseOnHosts(review, quote),
  ];
}

/** The ways out of the exit code 2. */
function adviseOnHosts(review: ShownRemainder, quote: Quote): readonly string[] {
  const open = selectDoubts(review, 'unknown-hosts').filter(({ isAccepted }) => !isAccepted);
  const causes = new Set(open.flatMap(({ sources }) => sources).map(({ cause }) => cause));
  const ofNames = causes.has('private')
    ? `text and JSON read an inventory that ${quote('-i')} or ${quote('ansible.cfg')} names`
    : `${quote('-i')} names an inventory`;
  const other = causes.has('not run')
    ? `${quote('--run-sources')} runs the sources, if you trust them`
    : ofNames;
  return open.length === 0
    ? []
    : [`The exit code is 2 unless ${quote('--without-hosts')} accepts this review; ${other}`];
}

const secretChanges = { old: 'a secret was added', new: 'a secret was removed' };

/** Why the values of a side are hidden, and why the results of templates may be others. */
function explainValues({ changes, hiddenSides = [] }: Partial<Review>): readonly string[] {
  // Such an edit may have added or removed a secret.
  const hasUnreadEdit = changes?.others.some(
    ({ subject, action }) => subject === 'file' && action === 'changed',
  );
  const reasons = hiddenSides.map((side) =>
    hasUnreadEdit ? 'a file that cannot be read has changed' : secretChanges[side],
  );
  const note = changes?.derived.count ? changes.derived.note : undefined;
  return [
    ...(hiddenSides.length === 0
      ? []
      : [
          `Some ${hiddenSides.join(' and ')} values are hidden because ${[...new Set(reasons)].join(' and ')}`,
        ]),
    ...(note === undefined ? [] : [`Note: ${note}`]),
  ];
}

/** For the missing roles among the tasks, if the project has a file that would install them. */
function adviseToInstall(
  review: ShownRemainder,
  tasks: Review['tasks'],
  quote: Quote,
): readonly string[] {
  const roles = new Set(tasks.flatMap(({ module, name }) => (module === 'role' ? name : [])));
  const commands = selectDoubts(review, 'missing-code').flatMap(({ name, requirements }) =>
    requirements !== undefined && roles.has(name)
      ? quote(`ansible-galaxy install -r ${requirements}`)
      : [],
  );
  return commands.length === 0
    ? []
    : [`To compare the tasks of the missing roles, run ${[...new Set(commands)].join(' and ')}`];
}

const maxUnread = 12;

/** The warnings on what could not be read, for a reviewer who does not see standard error. */
export function listUnreadSections(reviews: readonly ShownRemainder[]): readonly DiffSection[] {
  const warnings = [
    ...new Set(
      reviews.flatMap((review) =>
        selectDoubts(review, 'unread-values').map(({ warning }) => warning),
      ),
    ),
  ];
  const rest = warnings.length > maxUnread ? [`… and ${warnings.length - maxUnread} more`] : [];
  const blocks = [...warnings.slice(0, maxUnread), ...rest].map((text) => [
    line(' ', [shorten(text, 400)]),
  ]);
  const label = counted(warnings.length, 'warning');
  return warnings.length === 0 ? [] : [{ title: 'Could not be read', count: 0, label, blocks }];
}

export function listLeftOut(
  review: ShownRemainder,
): readonly { readonly file: string; readonly reason: string }[] {
  return selectDoubts(review, 'left-out-source').map(({ file, reason }) => ({ file, reason }));
}

function wordingOf<Each extends Kind>(kind: Each): Wording<DoubtOf<Each>> {
  return wordings[kind];
}
