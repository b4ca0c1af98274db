/** The section "Not known". Each entry says what is not known, why, and what to type if something helps. */
import { countEncryptedFiles } from '../../analysis/questions/missing-values.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { counted, plural } from '../../base/text/counted.js';
import { shorten } from '../../base/text/shorten.js';
import { areNotRun, findUncertainty, type ShownDoubt, type ShownTask } from '../model/review.js';
import { describeUnreadSources, wordAssumption } from './assumptions.js';
import { listUnexplainedEdits } from './edit-entries.js';
import { at, nameSome, remark, row, showLine, toFindOut, type Entry } from './page.js';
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
 * stand `elsewhere` are under "Fails" or "Roles", or in the closing line.
 */
const places: Readonly<
  Record<ShownDoubt['kind'], ((pool: Pool) => readonly Entry[]) | 'assumption' | 'elsewhere'>
> = {
  'version-change': listUnreadVersions,
  'uncompared-file': listUncomparedFiles,
  'unexplained-edit': listUnexplainedEdits,
  'left-out-source': (pool) =>
    selectDoubts(pool, 'left-out-source').map(({ sentence, help }) => [
      row('?', [sentence]),
      ...toFindOut(help),
    ]),
  'unread-values': listUnreadValues,
  'left-out-guest': (pool) => state(pool, 'left-out-guest'),
  'guessed-role': (pool) => state(pool, 'guessed-role'),
  'private-source': (pool) => state(pool, 'private-source'),
  'other-repository': (pool) => state(pool, 'other-repository'),
  'own-lookup': listOwnLookups,
  'unknown-hosts': listUnknownHosts,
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
    return findUncertainty(task, 'unread part')?.absence ?? task.reason;
  });
  return [
    ...Array.from(byCause.values(), (group) => describeUnknownTasks(pool, group)),
    ...listAddedRoles(pool),
    ...Object.values(places).flatMap((place) => (typeof place === 'function' ? place(pool) : [])),
  ];
}

/** Without `-v`, they are only counted. */
export function listAssumptions(pool: Pool): readonly Entry[] {
  const kinds = Object.keys(places) as readonly ShownDoubt['kind'][];
  return kinds.flatMap((kind) => (places[kind] === 'assumption' ? state(pool, kind) : []));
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
  const variables = unite(parts, ({ handedBy }) => handedBy);
  const handover =
    variables.length === 0
      ? []
      : [
          remark(
            `the ${plural(variables.length, 'variable')} ${nameSome(variables)} ${plural(variables.length, 'names', 'name')} a changed file`,
          ),
        ];
  if (absence === 'not installed')
    return [
      row('?', [`${describeMissingRoles(group)}, and may use ${read}`, where]),
      ...handover,
      ...adviseToInstall(pool, group),
    ];
  if (absence === 'not checked out')
    return [
      row('?', [`${describeMissingRoles(group, 'checked out')}, and may use ${read}`, where]),
      ...handover,
      ...toFindOut('git submodule update --init'),
    ];
  if (unreadKinds.has(kind))
    return [
      row('?', [reason, where]),
      ...lines.map(showLine),
      ...adviseToInstall(pool, group),
      ...toFindOut(kind === 'vault' ? 'add --vault-password-file FILE' : undefined),
    ];
  const count = countPlaces(group);
  const titles = nameSome(group.map(titleOf));
  return [
    row('?', [
      `${count > 3 ? counted(count, 'task') : titles} may change ${where}`,
      count === 1 ? at(place) : '',
    ]),
    remark(
      openSource ? `its source is chosen during the run, and could ${openSource} ${read}` : reason,
    ),
    ...(count > 3 ? [remark(titles)] : []),
  ];
}

function describeMissingRoles(roles: readonly Task[], lack = 'installed'): string {
  const names = unite(roles, ({ name = '' }) => [name]);
  return `the ${plural(names.length, 'role')} ${nameSome(names)} ${plural(names.length, 'is', 'are')} not ${lack}`;
}

/** The missing roles that the change adds, removes or gives other settings. These settings stand under their hosts. */
function listAddedRoles(pool: Pool): readonly Entry[] {
  const roles = pool.tasks.filter((task) => task.kind === 'role' && !isUnknown(task));
  if (roles.length === 0) return [];
  return [
    [
      row('?', [`${describeMissingRoles(roles)}, so no tasks are shown`]),
      ...adviseToInstall(pool, roles),
    ],
  ];
}

function adviseToInstall(pool: Pool, roles: readonly Task[]): Entry {
  const names = new Set(roles.map(({ name }) => name));
  const files = unite(selectDoubts(pool, 'missing-code'), ({ name, requirements }) =>
    requirements !== undefined && names.has(name) ? [requirements] : [],
  );
  return files.flatMap((file) => toFindOut(`ansible-galaxy install -r ${file}`));
}

/** The encrypted files that need the same help share an entry. */
function listUnreadValues(pool: Pool): readonly Entry[] {
  const byCause = groupedBy(selectDoubts(pool, 'unread-values'), (doubt) =>
    pool.isUnfolded || doubt.encryptedFile === undefined ? doubt : doubt.help,
  );
  return Array.from(byCause.values(), (group) => {
    const [{ warning, help }] = group;
    const files = unite(group, ({ encryptedFile = '' }) => [encryptedFile]);
    const ofSeveral = `${countEncryptedFiles(files.length)}: ${nameSome(files)}`;
    return [row('?', [files.length > 1 ? ofSeveral : shorten(warning, 400)]), ...toFindOut(help)];
  });
}

function listOwnLookups(pool: Pool): readonly Entry[] {
  const names = unite(selectDoubts(pool, 'own-lookup'), ({ name }) => [name]);
  const subject = `the project's lookup ${plural(names.length, 'plugin')} ${nameSome(names)}`;
  return names.length === 0 ? [] : [[row('?', [`${subject} may read what changed`])]];
}

/** The first row that applies is printed. */
const adviceByCause = [
  ['not run', 'add --run-sources, if you trust the sources'],
  ['private', 'leave out --markdown'],
  ['submodule', 'git submodule update --init'],
] as const;

/** If the user has accepted them with `--without-hosts`, the closing line is enough. */
function listUnknownHosts(pool: Pool): readonly Entry[] {
  const open = selectDoubts(pool, 'unknown-hosts').filter(({ isAccepted }) => !isAccepted);
  if (open.length === 0) return [];
  const sources = open.flatMap((doubt) => doubt.sources);
  const causes = new Set(sources.map(({ cause }) => cause));
  const advice = adviceByCause.find(([cause]) => causes.has(cause))?.[1];
  return [
    [
      row('?', [`${describeUnreadSources(sources)}, so this compares any host of each group`]),
      ...toFindOut(advice ?? 'name an inventory with -i'),
      ...(open.every((doubt) => areNotRun(doubt.sources))
        ? []
        : [remark('the exit code is 2 unless --without-hosts accepts this review')]),
    ],
  ];
}
