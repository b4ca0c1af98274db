/** The verdict in words. It says what fails, what changes and how much is not known, and agrees with the exit code. */
import { maxOf } from '../../base/data/arrays.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { counted, plural } from '../../base/text/counted.js';
import { joinWithAnd } from '../../base/text/some-names.js';
import type { ChangeHead, Review, ShownFile, ShownTask, Verdict } from '../model/review.js';
import { findUncertainty, isCertain, isNewFailure } from '../model/review.js';
import { isFailing, listFailing } from './failures.js';
import { selectDoubts, unite, type Pool } from './pool.js';
import { countPlaces, joinTasks, nounOf } from './task-entries.js';
import { isUnknown } from './unknowns.js';
import { listVariables } from './variable-entries.js';
import { createPlayTest } from './notice-entries.js';
import { groupWarnings } from './warning-entries.js';

type OnHosts = ShownTask | ShownFile;

/** `unknowns` is the number of entries under "Not known". */
export function describeVerdict(pool: Pool, verdict: Verdict, unknowns: number): string {
  const lacksHosts = selectDoubts(pool, 'unknown-hosts').some(({ isAccepted }) => !isAccepted);
  const same = verdict.restsOnAssumption
    ? 'no differences in what could be read'
    : 'no differences';
  const hosts = pool.reviews.some(
    (review) => review.verdict.areHostsKnown || review.names.new.otherSources,
  )
    ? 'Some hosts'
    : 'The hosts';
  const passes = verdict.gate === 'passes' && verdict.exitCode !== 2;
  const warnings = groupWarnings(pool).length;
  if (verdict.outcome === 'equal' && !passes && warnings === 0)
    return lacksHosts ? `${hosts} are not known; ${same}.` : same;
  const failures = describeFailures(pool);
  const changes = [
    ...describeHostMoves(pool),
    ...describeChanges(pool, verdict, failures.length === 0),
    ...describeSideEffects(pool),
  ];
  const sought = verdict.failOn === 'warning' ? 'failure or warning' : 'failure';
  const unseen = describeUnseenHosts(pool);
  const others = unknowns - Number(lacksHosts);
  const sentences = [
    ...(passes
      ? [`The gate passes: no new ${sought} was found${unseen && `, but ${unseen}`}`]
      : []),
    ...failures,
    ...(warnings > 0
      ? [`${counted(warnings, 'new warning stops', 'new warnings stop')} the gate`]
      : []),
    ...(failures.length + changes.length === 0 ? [describeCalm(pool, verdict)] : changes),
    ...describeNotices(pool),
    ...(unseen && !passes ? [unseen] : []),
    ...(lacksHosts
      ? [`${hosts}${others > 0 ? ` and ${counted(others, 'other thing')}` : ''} are not known`]
      : []),
    ...(!lacksHosts && others > 0
      ? [`${counted(others, 'thing is', 'things are')} not known`]
      : []),
  ];
  return sentences.map((sentence) => `${sentence}.`).join(' ');
}

/** Empty unless a limit on the work has stopped the comparison. */
function describeUnseenHosts(pool: Pool): string {
  const count = countHosts(pool, ({ tasks }) =>
    unite(tasks, (task) => {
      const limit = findUncertainty(task, 'over limit');
      return limit && limit.gate !== 'checked' ? task.hosts : [];
    }),
  );
  const nouns = pool.areHostsKnown
    ? (['host was', 'hosts were'] as const)
    : (['group or host was', 'groups or hosts were'] as const);
  return count === 0 ? '' : `${counted(count, nouns[0], nouns[1])} not compared in full`;
}

function describeFailures(pool: Pool): readonly string[] {
  const failing = listFailing(pool);
  const isSure = failing.some(isNewFailure);
  const unloaded = [
    ...selectDoubts(pool, 'lost-role').map(({ name }) => ({ name, isRole: true })),
    ...pool.loadFailures,
  ];
  const byNoun = groupedBy(unloaded, ({ isRole }) => (isRole ? 'role' : 'file'));
  return [
    ...Array.from(byNoun, ([noun, alike]) => {
      const count = unite(alike, ({ name }) => [name]).length;
      return `${counted(count, `${noun} fails`, `${noun}s fail`)} to load`;
    }),
    ...(failing.length > 0
      ? [`${isSure ? 'Fails' : 'May fail'}${onHosts(pool, isFailing, isSure)}`]
      : []),
  ];
}

/** What can be said if the review has found no change. */
function describeCalm(pool: Pool, { outcome, isExhaustive, exitCode }: Verdict): string {
  const { reviews } = pool;
  if (outcome === 'different' || exitCode === 2 || (outcome !== 'equal' && reviews.length === 0))
    return 'Cannot tell what changes';
  if (!comparesAllTasks(pool)) return 'The compared values are the same';
  return isExhaustive ? 'No task or file changes' : 'No task is known to change';
}

function comparesAllTasks({ comparesTasks, reviews }: Pool): boolean {
  return comparesTasks && reviews.every((review) => review.comparesTasks);
}

function describeHostMoves({ reviews }: Pool): readonly string[] {
  const changes = reviews.flatMap((review) =>
    review.changes.hosts.flatMap((group) => group.changes),
  );
  const byWord = groupedBy(changes, ({ action, switched }) => switched?.to ?? action);
  const counts = (['added', 'enabled', 'removed', 'disabled', 'renamed'] as const)
    .filter((word) => byWord.has(word))
    .map((word, index) => {
      const count = unite(byWord.get(word) ?? [], ({ name }) => [name]).length;
      return `${index === 0 ? counted(count, 'host is', 'hosts are') : count} ${word}`;
    });
  return [
    ...(counts.length > 0 ? [joinWithAnd(counts)] : []),
    ...(byWord.has('moved') ? ['The order of hosts changes'] : []),
  ];
}

/** Something that changes. Those with the same noun and key count once. */
interface Countable {
  readonly noun: string;
  readonly key: string;
  readonly course: 'added' | 'removed' | 'no longer applied' | 'other';
}

function countOnHosts(entry: OnHosts & { readonly movedFrom?: unknown }): Countable {
  const isGone = entry.status === 'no longer run' || entry.status === 'no longer written';
  // Ansible removes nothing from the hosts.
  const ofOld = isGone ? 'no longer applied' : 'other';
  const course = entry.status === 'added' && !entry.movedFrom ? 'added' : ofOld;
  return 'path' in entry
    ? {
        noun: 'file',
        key: entry.path + (entry.path.includes('⟦') ? (entry.source ?? '') : ''),
        course,
      }
    : { noun: nounOf(entry), key: entry.place.text + (entry.name ?? ''), course };
}

function countInInventory({ subject, name, action, keys }: ChangeHead): Countable {
  const isWhole = subject === 'variable' || keys.length === 0;
  const course = isWhole && (action === 'added' || action === 'removed') ? action : 'other';
  return {
    noun: subject === 'file' ? 'unreadable file' : subject.replace('_', ' '),
    key: name,
    course,
  };
}

/** Such as "2 tasks and 1 file change". */
function countWithVerb(items: readonly Countable[], verb?: string): string {
  const counts = Array.from(
    groupedBy(items, ({ noun }) => noun),
    ([noun, alike]) => ({ noun, count: new Set(alike.map(({ key }) => key)).size }),
  );
  const total = counts.reduce((sum, { count }) => sum + count, 0);
  const [course = 'other', otherCourse] = new Set(items.map((item) => item.course));
  const ofCourse =
    course === 'other' || otherCourse
      ? plural(total, 'changes', 'change')
      : `${plural(total, 'is', 'are')} ${course}`;
  return `${joinWithAnd(counts.map(({ noun, count }) => counted(count, noun)))} ${verb ?? ofCourse}`;
}

const isPossible = (entry: OnHosts): boolean =>
  entry.status === 'may change'
    ? 'path' in entry || !isUnknown(entry)
    : entry.status === 'fails' && !isFailing(entry);
const isChanged = ({ status }: OnHosts): boolean => status !== 'may change' && status !== 'fails';

function describeChanges(pool: Pool, verdict: Verdict, namesHosts: boolean): readonly string[] {
  const onlyGetsOtherHosts = createPlayTest(pool, (play) => Boolean(play.old && play.new));
  const tasks = joinTasks(pool.tasks);
  const plays = tasks.filter(onlyGetsOtherHosts);
  const entries = [...tasks.filter((task) => !onlyGetsOtherHosts(task)), ...pool.files];
  const changed = entries.filter(isChanged).map(countOnHosts);
  const countsPlays = plays.length > 0 || changed.some(({ noun }) => noun === 'play');
  const possible = entries.filter(isPossible).map(countOnHosts);
  const others = pool.reviews.flatMap(({ changes }) => changes.others);
  const inInventory = [
    ...others.filter(({ subject }) => subject !== 'play' || !countsPlays),
    ...listVariables(pool).map(({ change }) => change),
  ].map(countInInventory);
  // The pool lacks the plays that only get a new address.
  const isSpared = pool.reviews.every(({ tasks, files }) => tasks.length + files.length === 0);
  const ofInventory =
    (namesHosts ? onTouchedHosts(pool) : '') + (isSpared ? describeSpared(pool, verdict) : '');
  const isCounted = (entry: OnHosts): boolean =>
    isChanged(entry) && ('path' in entry || !onlyGetsOtherHosts(entry));
  const ofEntries = namesHosts ? onHosts(pool, isCounted, true) : '';
  const all = [...changed, ...inInventory];
  return [
    ...describeOtherHosts(plays),
    ...(all.length > 0
      ? [countWithVerb(all) + (changed.length > 0 ? ofEntries : ofInventory)]
      : []),
    ...(possible.length > 0
      ? [
          countWithVerb(possible, 'may change') +
            (all.length > 0 ? '' : onHosts(pool, isPossible, false)),
        ]
      : []),
  ];
}

/** `plays` start or stop on some hosts, and both sides have them. */
function describeOtherHosts(plays: readonly ShownTask[]): readonly string[] {
  const [status, otherStatus] = new Set(plays.map((play) => play.status));
  if (status === undefined) return [];
  if (otherStatus !== undefined) return ['Plays gain and lose hosts'];
  const verb = status === 'added' ? 'gain' : 'lose';
  return [`${counted(countPlaces(plays), `play ${verb}s`, `plays ${verb}`)} hosts`];
}

/** Continues a sentence about changes of the inventory that change no task or file. */
function describeSpared(pool: Pool, { isExhaustive }: Verdict): string {
  if (!comparesAllTasks(pool)) return '';
  return isExhaustive ? ', but no task or file changes' : ', and no task is known to change';
}

function describeSideEffects(pool: Pool): readonly string[] {
  const { reviews, comparesTasks } = pool;
  const versions = selectDoubts(pool, 'version-change').map(({ type, name }): Countable => ({
    noun: type,
    key: name,
    course: 'other',
  }));
  const regained = unite(selectDoubts(pool, 'regained-role'), ({ name }) => [name]).length;
  const derived = comparesTasks
    ? 0
    : maxOf(
        reviews.map(({ changes }) => changes.derived.count),
        0,
      );
  const connections = unite(reviews, ({ changes }) => changes.derived.connections);
  const among = connections.length === 0 ? '' : `, including ${joinWithAnd(connections)}`;
  return [
    versions.length > 0 && `${countWithVerb(versions)} version`,
    regained > 0 && `${counted(regained, 'role is', 'roles are')} now found`,
    derived > 0 && `Templates pass it on to ${counted(derived, 'value')}${among}`,
  ].filter((sentence) => sentence !== false);
}

/** What does not count as a difference. Beside a difference, only the skipped edits are worth the room. */
function describeNotices({ reviews, taskNotices, tasks, files }: Pool): readonly string[] {
  const skipped = countPlaces(taskNotices.filter(({ edit, isDormant }) => edit && !isDormant));
  const dormant = countPlaces(taskNotices.filter(({ isDormant }) => isDormant));
  const where = reviews.length > 1 ? 'some inventories' : 'this inventory';
  const ofSkipped = [
    skipped > 0 && `${counted(skipped, 'edited task is', 'edited tasks are')} skipped in ${where}`,
    dormant > 0 &&
      `${counted(dormant, 'task')} would change, but ${plural(dormant, 'is', 'are')} skipped in ${where}`,
  ].filter((sentence) => sentence !== false);
  if (tasks.length + files.length > 0) return ofSkipped;
  const relabelled = countPlaces(taskNotices.filter(({ edit }) => !edit));
  // The plays of a host that comes or goes need no mention.
  const hasSameHosts = reviews.every(({ changes }) => changes.hosts.length === 0);
  const count = (subject: ChangeHead['subject']): number =>
    unite(reviews, ({ changes }) =>
      changes.notices.flatMap((notice) => (notice.subject === subject ? notice.name : [])),
    ).length;
  return [
    ...ofSkipped,
    relabelled > 0 && `${counted(relabelled, 'task gets', 'tasks get')} another name or other tags`,
    hasSameHosts &&
      count('play') > 0 &&
      `${counted(count('play'), 'play gets', 'plays get')} other hosts`,
    count('definition') > 0 &&
      `${counted(count('definition'), 'variable is', 'variables are')} no longer set or read`,
  ].filter((sentence) => sentence !== false);
}

/** A host that several inventories have counts once. */
function countHosts({ reviews }: Pool, list: (review: Review) => readonly string[]): number {
  return unite(reviews, list).length;
}

/** Such as "3 of 48 hosts". Of several inventories, not all are read, so there is no total. */
function ofTotal({ reviews: [review] }: Pool, count: number): string {
  if (review === undefined || review.inventories.length > 0) return counted(count, 'host');
  return `${count} of ${counted(Math.max(review.hosts.old, review.hosts.new, count), 'host')}`;
}

/** If hosts come or go, they are among the touched ones, whose number then says nothing about the other changes. */
function onTouchedHosts(pool: Pool): string {
  if (!pool.areHostsKnown || pool.reviews.some(({ changes }) => changes.hosts.length > 0))
    return '';
  const count = countHosts(pool, ({ changes, hosts: { touched } }) => {
    const listed = unite([...changes.variables, ...changes.others], ({ hosts = [] }) => hosts);
    // The entries may also name an implicit `localhost`, and the touched hosts include those of unread files.
    return listed.length > touched
      ? listed.filter((host) => host !== 'localhost').slice(0, touched)
      : listed;
  });
  return count === 0 ? ', on no host' : ` on ${ofTotal(pool, count)}`;
}

/** Such as " on up to 3 of 48 hosts", for the entries that pass the test. Hosts that the inventory lacks are counted apart. */
function onHosts(pool: Pool, test: (entry: OnHosts) => boolean, marksDoubt: boolean): string {
  if (!pool.areHostsKnown) return '';
  const listHosts = (
    review: Review,
    isWanted: typeof test,
    isOutside: boolean,
  ): readonly string[] => {
    const outside = new Set(review.outsideHosts);
    const entries = [...review.tasks, ...review.files].filter(isWanted);
    return unite(entries, ({ hosts }) => hosts).filter((host) => outside.has(host) === isOutside);
  };
  const count = countHosts(pool, (review) => listHosts(review, test, false));
  const certain = countHosts(pool, (review) =>
    listHosts(review, (entry) => test(entry) && isCertain(entry), false),
  );
  const outside = unite(pool.reviews, (review) => listHosts(review, test, true));
  const ofOutside =
    outside.join() === 'localhost'
      ? 'localhost'
      : `${counted(outside.length, 'host')} outside the inventory`;
  const parts = [
    ...(count > 0 ? [(marksDoubt && certain < count ? 'up to ' : '') + ofTotal(pool, count)] : []),
    ...(outside.length > 0 ? [ofOutside] : []),
  ];
  return parts.length === 0 ? ', on no host of this inventory' : ` on ${parts.join(' and ')}`;
}
