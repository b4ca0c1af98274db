/**
 * The section "Not known": the tasks that could not be read or evaluated, and the *doubts*, which are other things
 * that could not be checked. Each entry says what is not known, why, and what to type to find out:
 *
 *     ? the role nginx is not installed, and may use port  on web1  to find out: ansible-galaxy install -r requirements.yml
 */
import { plural } from '../../base/text/counted.js';
import { shorten } from '../../base/text/shorten.js';
import {
  namesOf,
  findUncertainty,
  type ShownDoubt,
  type ShownTask,
  splitBy,
  unite,
  type Group,
  lacksSource,
} from '../model/review.js';
import { wordAssumption } from './assumptions.js';
import { listUnexplainedEdits } from './edit-entries.js';
import { at, row, showLine, toFindOut, type Entry, type Sign } from './page.js';
import {
  describeScope,
  joinScopes,
  selectDoubts,
  type MergedReview,
  type WithInventories,
  listNames,
} from './merged-review.js';
import { countPlaces, titleOf } from './task-entries.js';
import { listUncomparedFiles } from './uncompared-entries.js';
import { listUnreadVersions } from './version-entries.js';
import { nameSome } from '../../base/text/some-names.js';

type Task = WithInventories<ShownTask>;

const checkOutSubmodules = 'git submodule update --init';

/** The kinds of doubts that are one sentence each in this section, and only with `-v`. In the order of the output. */
const assumptions = [
  'guessed-role',
  'private-source',
  'other-repository',
  'missing-code',
  'unread-reader',
  'assumed-undefined',
  'unread-vault',
  'other-playbook',
] as const;

/** The kinds that are under "Fails" or "Roles", or in the first or the closing line. */
type PrintedElsewhere =
  | 'left-out-source'
  | 'own-lookup'
  | 'lost-role'
  | 'regained-role'
  | 'other-file';

/**
 * Makes the entries for each remaining kind of doubt, in the order of the output. Its type makes the compiler check
 * that every kind is printed somewhere.
 */
const entriesByKind: Readonly<
  Record<
    Exclude<ShownDoubt['kind'], (typeof assumptions)[number] | PrintedElsewhere>,
    (merged: MergedReview) => readonly Entry[]
  >
> = {
  'version-change': listUnreadVersions,
  'uncompared-file': listUncomparedFiles,
  'unexplained-edit': listUnexplainedEdits,
  'unread-values': (merged) => listUnreadValues(merged, true),
  'left-out-guest': (merged) => listAssumption(merged, 'left-out-guest'),
  'unknown-hosts': listMissingSources,
};

export function listUnknowns(merged: MergedReview): readonly Entry[] {
  // With `-v`, each task has an entry of its own.
  const byCause = splitBy(merged.tasks.filter(isUnknown), (task) =>
    merged.isVerbose ? task : keyOfCause(task),
  );
  return [
    ...byCause.map((group) => describeUnknownTasks(merged, group)),
    ...listAddedRoles(merged),
    ...Object.values(entriesByKind).flatMap((listEntries) => listEntries(merged)),
  ];
}

/**
 * Tasks with equal keys share an entry. There is one for all roles with the same `absence`, such as "not installed",
 * one for all files that could not be read, and one for each `reason` of the other tasks.
 */
function keyOfCause(task: Task): string | undefined {
  const unreadPart = findUnreadPart(task);
  return unreadPart?.absence ?? (unreadPart && task.kind === 'unread' ? task.kind : task.reason);
}

/**
 * What could not be read of a task, if that is why it may change. The `absence` says why a role is missing, such as
 * "not installed", and `mayRead` names the changed variables and files that the part may use.
 */
function findUnreadPart(task: Task): ReturnType<typeof findUncertainty<'unread part'>> {
  return findUncertainty(task, 'unread part');
}

/** The entries for what every review of the project leaves unchecked, whatever the change. Only `-v` lists them. */
export function listAssumptions(merged: MergedReview): readonly Entry[] {
  return [
    ...assumptions.flatMap((kind) => listAssumption(merged, kind)),
    ...listOwnLookups(merged),
    ...listUnreadValues(merged, false),
    ...selectDoubts(merged, 'left-out-source').map(({ file, reason, help }) => [
      row('?', [
        reason.includes(file) ? reason : `${file} is not compared: ${reason}`,
        toFindOut(help),
      ]),
    ]),
  ];
}

/** One entry with the sentence for all doubts of a kind, if there are any. */
export function listAssumption(
  merged: MergedReview,
  kind: ShownDoubt['kind'],
  sign: Sign = '?',
): readonly Entry[] {
  const sentence = wordAssumption(merged, kind);
  return sentence === undefined ? [] : [[row(sign, [sentence])]];
}

/** The kinds of entries that stand for a missing role, a vault or another unread file, and not for a real task. */
const unreadKinds: ReadonlySet<ShownTask['kind']> = new Set(['role', 'vault', 'unread']);

/** Whether an entry only says that something could not be read, or not be evaluated. */
export function isUnknown(task: ShownTask): boolean {
  const isUnread = task.reason !== undefined && unreadKinds.has(task.kind);
  return task.status === 'may change' && (task.why.kind === 'unread part' || isUnread);
}

/**
 * One entry for tasks that are unknown for the same reason. There are three cases: a role that is absent, something
 * else that could not be read, and a task of which a part could not be evaluated.
 */
function describeUnknownTasks(merged: MergedReview, group: Group<Task>): Entry {
  const [{ kind, reason = '', place, lines }] = group;
  const { absence, openSource } = findUnreadPart(group[0]) ?? {};
  const unreadParts = group.flatMap((task) => findUnreadPart(task) ?? []);
  const where = `on ${describeScope(merged, joinScopes(group))}`;
  const mayBeRead = nameSome(unite(unreadParts, ({ mayRead }) => mayRead));
  if (absence !== undefined) {
    const advice =
      absence === 'not installed' ? adviseToInstall(merged, group) : checkOutSubmodules;
    return [
      row('?', [
        `${describeMissingRoles(group, absence)}, and may use ${mayBeRead}`,
        where,
        toFindOut(advice),
      ]),
    ];
  }
  if (unreadKinds.has(kind)) {
    const advice =
      kind === 'vault' ? 'add --vault-password-file FILE' : adviseToInstall(merged, group);
    const names = listNames(group);
    const why =
      mayBeRead && names.length > 1
        ? `${nameSome(names)} could not be read, and may use ${mayBeRead}`
        : reason;
    return [row('?', [why, where, toFindOut(advice)]), ...lines.map(showLine)];
  }
  // `openSource` is the verb `be` or `read`, and is set if only a run decides the `src` of the task.
  const why = openSource
    ? `its source is chosen during the run, and could ${openSource} ${mayBeRead}`
    : reason;
  return [
    row('?', [
      `${nameSome(group.map(titleOf))} may change ${where}: ${why}`,
      countPlaces(group) === 1 ? at(place) : '',
    ]),
  ];
}

function describeMissingRoles(roles: readonly Task[], absence: string): string {
  const names = listNames(roles);
  return `the ${plural(names.length, 'role')} ${nameSome(names)} ${plural(names.length, 'is', 'are')} ${absence}`;
}

/**
 * One entry for the missing roles that the change adds or gives other parameters. The parameters are listed with
 * their hosts.
 */
function listAddedRoles(merged: MergedReview): readonly Entry[] {
  const roles = merged.tasks.filter(
    (task) => task.kind === 'role' && task.status !== 'no longer run' && !isUnknown(task),
  );
  if (roles.length === 0) return [];
  const advice = toFindOut(adviseToInstall(merged, roles));
  return [[row('?', [`${describeMissingRoles(roles, 'missing')}, so no tasks are shown`, advice])]];
}

function adviseToInstall(merged: MergedReview, roles: readonly Task[]): string {
  const names = new Set(namesOf(roles));
  const files = unite(selectDoubts(merged, 'missing-code'), ({ name, requirements }) =>
    requirements !== undefined && names.has(name) ? requirements : [],
  );
  return files.map((file) => `ansible-galaxy install -r ${file}`).join('; ');
}

/** The sources of values that could not be read: either the encrypted files, or the others, such as plugins. */
function listUnreadValues(merged: MergedReview, areEncrypted: boolean): readonly Entry[] {
  return selectDoubts(merged, 'unread-values')
    .filter(({ isEncrypted }) => isEncrypted === areEncrypted)
    .map(({ warning, help }) => [row('?', [shorten(warning, 400), toFindOut(help)])]);
}

function listOwnLookups(merged: MergedReview): readonly Entry[] {
  const names = listNames(selectDoubts(merged, 'own-lookup'));
  const subject = `the project's lookup ${plural(names.length, 'plugin')} ${nameSome(names)}`;
  return names.length === 0 ? [] : [[row('?', [`${subject} may read what changed`])]];
}

/**
 * An entry that explains the exit code 2 if a source of hosts is missing. The first line of the review names that
 * source.
 */
function listMissingSources(merged: MergedReview): readonly Entry[] {
  const unaccepted = selectDoubts(merged, 'unknown-hosts').filter(lacksSource);
  if (unaccepted.length === 0) return [];
  const causes = unaccepted.flatMap(({ sources }) => sources.map(({ cause }) => cause));
  const forMissing = causes.includes('submodule')
    ? checkOutSubmodules
    : 'name an inventory with -i';
  // A `private` source is on this machine but outside Git, and is withheld from a review that may be published.
  const advice = causes.includes('private') ? 'leave out --markdown' : forMissing;
  return [
    [
      row('?', [
        'this compares any host of each group, and exits with 2 unless --without-hosts accepts that',
        toFindOut(advice),
      ]),
    ],
  ];
}
