/** The verdict in words: the first line of a review, the line of an environment, and the heading of a comment. */
import { groupedBy } from '../../../base/data/grouped-by.js';
import { counted } from '../../../base/text/counted.js';
import { joinWithAnd } from '../../../base/text/some-names.js';
import type { DiffSection } from '../change-line.js';
import type { Action, Review, ShownRemainder, ShownTask, Verdict } from '../review.js';
import { summarizeDerived } from './derived-lines.js';
import { selectDoubts } from './doubt-lines.js';
import { summarizeFiles } from './file-sections.js';
import { isCertain, nounOf } from './task-sections.js';
import { countVersions } from './version-lines.js';

/** The first line takes the first of its forms that is no longer than this. The sections have the rest. */
const maxLength = 90;

const unknownHosts = 'on hosts that are not known';
const moreBelow = 'more to check below';

/** One short sentence, such as "212 of 4000 hosts touched, 3 changes". A change that several hosts share counts once. */
export function summaryOf(review: Review, sections: readonly DiffSection[]): string {
  if (review.verdict.outcome === 'equal') return noDifferences(review.verdict);
  const inInventory = sections.some(({ count }) => count > 0)
    ? [countChanges(review, sections)]
    : [];
  const open = countOpen(review, [review]);
  const listForms = review.depth === 'tasks' ? listFormsForTasks : listFormsForValues;
  const ofRoles = countMovedRoles(review);
  // Ansible may fail now, so "no task changes" would mislead.
  const isAlone = ofRoles.length > 0 && review.tasks.length + review.files.length === 0;
  const others = isAlone
    ? [[...inInventory, ...open], [moreBelow]]
    : listForms(review, inInventory, open);
  const forms = others.map((parts) =>
    [...ofRoles, ...parts].filter((part) => part !== '').join('; '),
  );
  return forms.find(({ length }) => length <= maxLength) ?? forms.at(-1) ?? '';
}

/** The roles that leave Ansible's search path, or come into it. */
function countMovedRoles(review: Review): readonly string[] {
  const count = (kind: 'lost-role' | 'regained-role'): number =>
    new Set(selectDoubts(review, kind).map(({ name }) => name)).size;
  const [lost, regained] = [count('lost-role'), count('regained-role')];
  return [
    ...(lost === 0 ? [] : [`${counted(lost, 'role fails', 'roles fail')} to load`]),
    ...(regained === 0 ? [] : [`${counted(regained, 'role is', 'roles are')} now found`]),
  ];
}

/** The parts of each form of the first line, from the longest form to the shortest. */
type Forms = readonly (readonly string[])[];

/** It says what changes on the hosts, and then what is not known. */
function listFormsForTasks(
  review: Review,
  inInventory: readonly string[],
  open: readonly string[],
): Forms {
  const { verdict, tasks, files } = review;
  if (tasks.length + files.length > 0) {
    const withHosts = (text: string): string =>
      verdict.areHostsKnown ? `${countHosts(review)}: ${text}` : `${text}, ${unknownHosts}`;
    const unknown = [...countUnread(tasks), ...open].join(', ');
    const entries = { tasks: tasks.filter((task) => !isUnread(task)), files };
    if (entries.tasks.length + files.length === 0)
      return [
        [withHosts(unknown)],
        [withHosts(countUnread(tasks).join(', ')), open.length > 0 ? moreBelow : ''],
      ];
    const full = withHosts(countTasksAndFiles(entries));
    const brief = withHosts(countBriefly(entries));
    return [
      [full, unknown],
      [full, unknown && moreBelow],
      [brief, unknown],
      [brief, unknown && moreBelow],
    ];
  }
  const ofInventory = inInventory.map((text) =>
    verdict.areHostsKnown ? `in the inventory, ${text}` : text,
  );
  const same = verdict.areHostsKnown ? 'no task changes' : 'no task is known to change';
  if (open.length === 0) {
    const inPart = verdict.areHostsKnown
      ? 'the tasks and files that could be read are the same'
      : same;
    const text = verdict.isExhaustive ? 'no task or file changes' : inPart;
    return [
      [text, ...ofInventory],
      [
        text,
        ...ofInventory.map(() =>
          verdict.areHostsKnown ? 'the inventory changes' : 'variables change',
        ),
      ],
    ];
  }
  const hasOnlyEdits = ofInventory.length + selectDoubts(review, 'uncompared-file').length === 0;
  if (hasOnlyEdits) return [[`${same}, but ${open.join(', ')}`]];
  return [
    [...ofInventory, open.join(', ')],
    [...ofInventory, moreBelow],
  ];
}

function listFormsForValues(
  review: Review,
  inInventory: readonly string[],
  open: readonly string[],
): Forms {
  const onHosts = summarizeFiles(review);
  if (inInventory.length + onHosts.length === 0)
    return [[...open, 'the compared values are the same']];
  const { derived } = review.changes;
  const effects = [
    ...(review.verdict.sparesFiles && inInventory.length > 0 ? ['no file on a host changes'] : []),
    ...onHosts,
    ...open,
  ];
  const ofTemplates = inInventory.length > 0 ? summarizeDerived(derived) : '';
  // A connection that moves matters more than anything else.
  const [first = '', ...others] =
    derived.connections.length > 0 ? [ofTemplates, ...effects] : effects;
  return [
    [...inInventory, ofTemplates, ...effects],
    [...inInventory, first, others.join(', ')],
    [...inInventory, first, others.length > 0 ? moreBelow : ''],
  ];
}

export function noDifferences({ restsOnAssumption }: Verdict): string {
  return restsOnAssumption ? 'no differences in what could be read' : 'no differences';
}

/** What is left for the reader to check: the versions and files that `parts` have not compared, and the unexplained edits. */
export function countOpen(
  review: ShownRemainder,
  parts: readonly ShownRemainder[],
): readonly string[] {
  const all = { doubts: parts.flatMap(({ doubts }) => doubts) };
  const versions = selectDoubts(all, 'version-change').filter(({ isCompared }) => !isCompared);
  const { size: files } = new Set(
    selectDoubts(all, 'uncompared-file').flatMap(({ uncompared }) =>
      uncompared.hasOnlyBumps ? [] : uncompared.file,
    ),
  );
  const { length: edits } = selectDoubts(review, 'unexplained-edit');
  return [
    ...countVersions(versions),
    ...(files === 0 ? [] : [`${counted(files, 'changed file')} not compared`]),
    ...(edits === 0 ? [] : [`${counted(edits, 'edit is', 'edits are')} not accounted for`]),
  ];
}

function isUnread({ status, module }: ShownTask): boolean {
  return status === 'may change' && (module === 'role' || module === 'unknown');
}

/** Such as "2 roles and 1 part could not be read". */
function countUnread(tasks: readonly ShownTask[]): readonly string[] {
  const counts = Array.from(
    groupedBy(tasks.filter(isUnread), ({ module }) => module),
    ([module, group]) =>
      counted(new Set(group.map(({ name }) => name)).size, module === 'role' ? 'role' : 'part'),
  );
  return counts.length === 0 ? [] : [`${counts.join(' and ')} could not be read`];
}

type Entries = Pick<Review, 'tasks' | 'files'>;

/** An entry as it is counted. Those with the same key count once. */
interface Countable {
  readonly status: string;
  readonly key: string;
}

function sortByNoun({ tasks, files }: Entries): readonly [noun: string, readonly Countable[]][] {
  const byPlace = ({ status, place }: ShownTask): Countable => ({ status, key: place.text });
  const byPlaybook = ({ status, playbooks }: ShownTask): readonly Countable[] =>
    playbooks.map((key) => ({ status, key }));
  const byNoun = groupedBy(tasks, nounOf);
  return [
    ['playbook', byNoun.get('playbook')?.flatMap(byPlaybook) ?? []],
    ['task', byNoun.get('task')?.map(byPlace) ?? []],
    ['play', byNoun.get('play')?.map(byPlace) ?? []],
    ['file', files.map(({ status, path }) => ({ status, key: path }))],
  ];
}

/** Such as "1 task changed, 1 added, 1 file changed". */
function countTasksAndFiles(entries: Entries): string {
  return sortByNoun(entries)
    .flatMap(([noun, items]) => countByStatus(items, noun, ({ key }) => key))
    .join(', ');
}

/** Such as "14 tasks and 3 files affected, 1 fails". */
function countBriefly(entries: Entries): string {
  const byNoun = sortByNoun(entries);
  const count = (items: readonly Countable[]): number => new Set(items.map(({ key }) => key)).size;
  const counts = byNoun.flatMap(([noun, items]) =>
    items.length === 0 ? [] : counted(count(items), noun),
  );
  const failing = count(
    byNoun
      .flatMap(([noun, items]) => (noun === 'play' ? [] : items))
      .filter(({ status }) => status === 'fails'),
  );
  return `${joinWithAnd(counts)} affected${failing === 0 ? '' : `, ${counted(failing, 'fails', 'fail')}`}`;
}

/** Such as "3 of 48 hosts, possibly 2 more". The hosts that the inventory lacks are counted apart. */
function countHosts({ tasks, files, hosts, outsideHosts }: Review): string {
  const all = [...tasks, ...files];
  const outside = new Set(outsideHosts);
  const count = (entries: typeof all): number =>
    new Set(entries.flatMap((entry) => entry.hosts).filter((host) => !outside.has(host))).size;
  const certain = count(all.filter(isCertain));
  const possible = count(all) - certain;
  const total = counted(Math.max(hosts.old, hosts.new, certain + possible), 'host');
  const reached =
    certain === 0
      ? `possibly ${possible} of ${total}`
      : `${certain} of ${total}${possible === 0 ? '' : `, possibly ${possible} more`}`;
  if (outside.size === 0) return certain + possible === 0 ? 'no host of this inventory' : reached;
  const isSure = all.some(
    (entry) => isCertain(entry) && entry.hosts.some((host) => outside.has(host)),
  );
  const others = `${isSure ? '' : 'possibly '}${describeOutside(outsideHosts)}`;
  return certain + possible === 0 ? others : `${reached}, and ${others}`;
}

function describeOutside(hosts: readonly string[]): string {
  const isLocal = hosts.every((host) => host === 'localhost');
  return isLocal ? 'localhost' : `${counted(hosts.length, 'host')} outside the inventory`;
}

const statuses = [
  'fails',
  'works again',
  'changed',
  'added',
  'no longer run',
  'no longer written',
  'moved',
  'may change',
];

function countByStatus<T extends { readonly status: string }>(
  items: readonly T[],
  noun: string,
  keyOf: (item: T) => string,
): readonly string[] {
  const counts = statuses
    .map((status) => ({
      status,
      count: new Set(items.filter((one) => one.status === status).map(keyOf)).size,
    }))
    .filter(({ count }) => count > 0);
  const texts = counts.map(
    ({ status, count }, index) =>
      `${index === 0 ? counted(count, noun) : count} ${count > 1 ? status.replace(/^(fail|work)s/, '$1') : status}`,
  );
  return texts.length === 0 ? [] : [texts.join(', ')];
}

function countChanges(
  { changes, hosts, verdict }: Review,
  sections: readonly DiffSection[],
): string {
  const count = (word: Action | 'enabled' | 'disabled'): number =>
    changes.hosts
      .flatMap((group) => group.changes)
      .filter(({ action, switched }) => (switched?.to ?? action) === word).length;
  const total = sections.reduce((sum, section) => sum + section.count, 0);
  if (!verdict.areHostsKnown) return `${counted(total, 'change')}, ${unknownHosts}`;
  const moves = (['added', 'enabled', 'removed', 'disabled', 'renamed'] as const).filter(
    (action) => count(action) > 0,
  );
  const others = Math.max(0, hosts.touched - count('added') - count('enabled') - count('renamed'));
  const touched =
    moves.length === 0
      ? [`${others === 0 ? 'no hosts' : `${others} of ${counted(hosts.new, 'host')}`} touched`]
      : moves.map(
          (action, index) =>
            `${index === 0 ? counted(count(action), 'host') : count(action)} ${action}`,
        );
  if (moves.length > 0 && others > 0) touched.push(`${counted(others, 'other')} touched`);
  return [...touched, counted(total, 'change')].join(', ');
}
