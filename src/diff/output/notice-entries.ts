/**
 * The entries for *notices*, which are worth a line but are no difference: plays that gain or lose hosts, and edited
 * tasks that still do the same.
 */
import { plural } from '../../base/text/counted.js';
import { shorten } from '../../base/text/shorten.js';
import { describeHosts } from '../model/host-words.js';
import { type ChangeHead, type ShownTask, startsOrStops, splitBy } from '../model/review.js';
import { at, row, type Entry } from './page.js';
import { type MergedReview, listNames } from './merged-review.js';
import { nameSome } from '../../base/text/some-names.js';

/** Plays that gain or lose the same hosts share an entry. */
export function listPlayEntries(changes: readonly ChangeHead[]): readonly Entry[] {
  const groups = splitBy(changes, ({ action, hosts = [], isUncertain, old, new: current }) =>
    [action, isUncertain, old === undefined, current === undefined, ...hosts].join(' '),
  );
  return groups.map((similar) => {
    const [{ action, hosts = [] }] = similar;
    const names = nameSome(listNames(similar));
    return [
      row(action === 'joined' ? '+' : '-', [
        names,
        `${verbOf(similar[0], similar.length)} ${describeHosts(hosts)}`,
      ]),
    ];
  });
}

/** A play lacks `old` if the change adds it, and `new` if the change removes it. `count` is the number of plays. */
function verbOf({ action, isUncertain, old, new: current }: ChangeHead, count: number): string {
  const possibly = isUncertain ? 'possibly ' : '';
  if (old === undefined) return `added, ${possibly}for`;
  if (current === undefined) return `removed; ${possibly}ran on`;
  const verb = action === 'joined' ? 'gain' : 'lose';
  return isUncertain ? `may ${verb}` : plural(count, `${verb}s`, verb);
}

/** The tasks with the same reason share an entry. */
export function listTaskNotices({ taskNotices, isVerbose }: MergedReview): readonly Entry[] {
  const groups = splitBy(taskNotices, (notice) => (isVerbose ? notice : notice.reason));
  return groups.map((alike) => {
    const [{ reason, place }] = alike;
    return [row('~', [nameSome(alike.map(({ name }) => shorten(name, 60))), reason, at(place)])];
  });
}

/**
 * Returns a test for the entries that only say that a play starts or stops, which the section "Plays" says already.
 */
export function createPlayTest({ reviews }: MergedReview): (task: ShownTask) => boolean {
  const plays = reviews.flatMap(({ changes }) => changes.notices);
  const places = new Set(plays.flatMap((play) => [play.old?.place?.text, play.new?.place?.text]));
  return (task) =>
    task.kind === 'play' &&
    startsOrStops(task) &&
    task.lines.length === 0 &&
    places.has(task.place.text);
}
