/** The section "Not known". Each entry says what is not known, why, and what to type if something helps. */
import { groupedBy } from '../../base/data/grouped-by.js';
import { plural } from '../../base/text/counted.js';
import { shorten } from '../../base/text/shorten.js';
import {
  areSourcesSkipped,
  findUncertainty,
  type ShownDoubt,
  type ShownTask,
} from '../model/review.js';
import { wordAssumption } from './assumptions.js';
import { listUnexplainedEdits } from './edit-entries.js';
import { at, nameSome, row, showLine, toFindOut, type Entry } from './page.js';
import {
  describeScope,
  joinScopes,
  selectDoubts,
  unite,
  type Group,
  type Pool,
  type Pooled,
} from './pool.js';
import { countPlaces, titleOf } from './task-entries.js';
import { listUncomparedFiles } from './uncompared-entries.js';
import { listUnreadVersions } from './version-entries.js';

type Task = Pooled<ShownTask>;

/**
 * Where each kind of doubt stands, in the order of the output. A function makes its entries in this section. Those that
 * stand `elsewhere` are under "Fails" or "Roles", or in the first or the closing line.
 */
const places: Readonly<
  Record<ShownDoubt['kind'], ((pool: Pool) => readonly Entry[]) | 'assumption' | 'elsewhere'>
> = {
  'version-change': listUnreadVersions,
  'uncompared-file': listUncomparedFiles,
  'unexplained-edit': listUnexplainedEdits,
  'left-out-source': 'elsewhere',
  'unread-values': (pool) => listUnreadValues(pool, true),
  'left-out-guest': (pool) => state(pool, 'left-out-guest'),
  'unknown-hosts': listMissingSources,
  'guessed-role': 'assumption',
  'private-source': 'assumption',
  'other-repository': 'assumption',
  'own-lookup': 'elsewhere',
  'missing-code': 'assumption',
  'unread-reader': 'assumption',
  'assumed-undefined': 'assumption',
  'unread-vault': 'assumption',
  'other-playbook': 'assumption',
  'lost-role': 'elsewhere',
  'regained-role': 'elsewhere',
  'other-file': 'elsewhere',
};

export function listUnknowns(pool: Pool): readonly Entry[] {
  const byCause = groupedBy(pool.tasks.filter(isUnknown), (task) => {
    if (pool.isUnfolded) return task;
    const part = findUncertainty(task, 'unread part');
    return part?.absence ?? (part && task.kind === 'unread' ? task.kind : task.reason);
  });
  return [
    ...Array.from(byCause.values(), (group) => describeUnknownTasks(pool, group)),
    ...listAddedRoles(pool),
    ...Object.values(places).flatMap((place) => (typeof place === 'function' ? place(pool) : [])),
  ];
}

/** They stand in every review of the project, so only `-v` lists them. */
export function listAssumptions(pool: Pool): readonly Entry[] {
  const kinds = Object.keys(places) as readonly ShownDoubt['kind'][];
  return [
    ...kinds.flatMap((kind) => (places[kind] === 'assumption' ? state(pool, kind) : [])),
    ...listOwnLookups(pool),
    ...listUnreadValues(pool, false),
    ...selectDoubts(pool, 'left-out-source').map(({ sentence, help }) => [
      row('?', [sentence, toFindOut(help)]),
    ]),
  ];
}

/** One sentence for all doubts of a kind. */
function state(pool: Pool, kind: ShownDoubt['kind']): readonly Entry[] {
  const sentence = wordAssumption(pool, kind);
  return sentence === undefined ? [] : [[row('?', [sentence])]];
}

const unreadKinds: ReadonlySet<ShownTask['kind']> = new Set(['role', 'vault', 'unread']);

/** Whether an entry only says that something could not be read, or not be evaluated. */
export function isUnknown(task: ShownTask): boolean {
  const isUnread = task.reason !== undefined && unreadKinds.has(task.kind);
  return task.status === 'may change' && (task.why.kind === 'unread part' || isUnread);
}

/** The tasks of a group are unknown for the same reason, such as roles that are not installed. */
function describeUnknownTasks(pool: Pool, group: Group<Task>): Entry {
  const [{ kind, reason = '', place, lines }] = group;
  const { absence, openSource } = findUncertainty(group[0], 'unread part') ?? {};
  const parts = group.flatMap((task) => findUncertainty(task, 'unread part') ?? []);
  const where = `on ${describeScope(pool, joinScopes(group))}`;
  const read = nameSome(unite(parts, ({ mayRead }) => mayRead));
  if (absence !== undefined) {
    const advice =
      absence === 'not installed' ? adviseToInstall(pool, group) : 'git submodule update --init';
    return [
      row('?', [
        `${describeMissingRoles(group, absence)}, and may use ${read}`,
        where,
        toFindOut(advice),
      ]),
    ];
  }
  if (unreadKinds.has(kind)) {
    const advice =
      kind === 'vault' ? 'add --vault-password-file FILE' : adviseToInstall(pool, group);
    const names = unite(group, ({ name = '' }) => [name]);
    const why =
      read && names.length > 1
        ? `${nameSome(names)} could not be read, and may use ${read}`
        : reason;
    return [row('?', [why, where, toFindOut(advice)]), ...lines.map(showLine)];
  }
  const why = openSource
    ? `its source is chosen during the run, and could ${openSource} ${read}`
    : reason;
  return [
    row('?', [
      `${nameSome(group.map(titleOf))} may change ${where}: ${why}`,
      countPlaces(group) === 1 ? at(place) : '',
    ]),
  ];
}

function describeMissingRoles(roles: readonly Task[], absence: string): string {
  const names = unite(roles, ({ name = '' }) => [name]);
  return `the ${plural(names.length, 'role')} ${nameSome(names)} ${plural(names.length, 'is', 'are')} ${absence}`;
}

/** The missing roles that the change adds or gives other settings. These settings stand under their hosts. */
function listAddedRoles(pool: Pool): readonly Entry[] {
  const roles = pool.tasks.filter(
    (task) => task.kind === 'role' && task.status !== 'no longer run' && !isUnknown(task),
  );
  if (roles.length === 0) return [];
  const advice = toFindOut(adviseToInstall(pool, roles));
  return [[row('?', [`${describeMissingRoles(roles, 'missing')}, so no tasks are shown`, advice])]];
}

function adviseToInstall(pool: Pool, roles: readonly Task[]): string {
  const names = new Set(roles.map(({ name }) => name));
  const files = unite(selectDoubts(pool, 'missing-code'), ({ name, requirements }) =>
    requirements !== undefined && names.has(name) ? [requirements] : [],
  );
  return files.map((file) => `ansible-galaxy install -r ${file}`).join('; ');
}

/** A file that the given password does not open is news. Other sources of values, such as plugins, are unread in every review. */
function listUnreadValues(pool: Pool, areEncrypted: boolean): readonly Entry[] {
  return selectDoubts(pool, 'unread-values')
    .filter(({ isEncrypted }) => isEncrypted === areEncrypted)
    .map(({ warning, help }) => [row('?', [shorten(warning, 400), toFindOut(help)])]);
}

function listOwnLookups(pool: Pool): readonly Entry[] {
  const names = unite(selectDoubts(pool, 'own-lookup'), ({ name }) => [name]);
  const subject = `the project's lookup ${plural(names.length, 'plugin')} ${nameSome(names)}`;
  return names.length === 0 ? [] : [[row('?', [`${subject} may read what changed`])]];
}

/** The first row that applies is printed. */
const adviceByCause = [
  ['private', 'leave out --markdown'],
  ['submodule', 'git submodule update --init'],
] as const;

/** The first line says why the hosts are not known. This is for a source whose lack gives the exit code 2. */
function listMissingSources(pool: Pool): readonly Entry[] {
  const open = selectDoubts(pool, 'unknown-hosts').filter(
    ({ isAccepted, sources }) => !isAccepted && !areSourcesSkipped(sources),
  );
  if (open.length === 0) return [];
  const causes = new Set(open.flatMap(({ sources }) => sources.map(({ cause }) => cause)));
  const advice =
    adviceByCause.find(([cause]) => causes.has(cause))?.[1] ?? 'name an inventory with -i';
  return [
    [
      row('?', [
        'this compares any host of each group, and exits with 2 unless --without-hosts accepts that',
        toFindOut(advice),
      ]),
    ],
  ];
}
