/** The entries of plays that gain or lose hosts, and of edits that change no task. */
import { groupedBy } from '../../base/data/grouped-by.js';
import { plural } from '../../base/text/counted.js';
import { shorten } from '../../base/text/shorten.js';
import { describeHosts } from '../model/host-words.js';
import type { ChangeHead, ShownTask } from '../model/review.js';
import { at, nameSome, row, type Entry } from './page.js';
import type { Pool } from './pool.js';

/** Plays that gain or lose the same hosts share an entry. */
export function listPlayEntries(changes: readonly ChangeHead[]): readonly Entry[] {
  const groups = groupedBy(changes, ({ action, hosts = [], isUncertain, old, new: current }) =>
    [action, isUncertain, old === undefined, current === undefined, ...hosts].join(' '),
  );
  return Array.from(groups.values(), (similar) => {
    const [{ action, hosts = [] }] = similar;
    const names = nameSome(similar.map(({ name }) => name));
    return [
      row(action === 'joined' ? '+' : '-', [
        names,
        `${verbOf(similar[0], similar.length)} ${describeHosts(hosts)}`,
      ]),
    ];
  });
}

function verbOf({ action, isUncertain, old, new: current }: ChangeHead, count: number): string {
  const possibly = isUncertain ? 'possibly ' : '';
  if (old === undefined) return `added, ${possibly}for`;
  if (current === undefined) return `removed; ${possibly}ran on`;
  const verb = action === 'joined' ? 'gain' : 'lose';
  return isUncertain ? `may ${verb}` : plural(count, `${verb}s`, verb);
}

/** The tasks with the same reason share an entry. */
export function listTaskNotices({ taskNotices, isUnfolded }: Pool): readonly Entry[] {
  const groups = groupedBy(taskNotices, (notice) => (isUnfolded ? notice : notice.reason));
  return Array.from(groups.values(), (alike) => {
    const [{ reason, place }] = alike;
    return [row('~', [nameSome(alike.map(({ name }) => shorten(name, 60))), reason, at(place)])];
  });
}

/** Returns a test for the plays that start or stop, and of which the section "Plays" says so. */
export function createPlayTest({ reviews }: Pool): (task: ShownTask) => boolean {
  const plays = reviews.flatMap(({ changes }) => changes.notices);
  const places = new Set(plays.flatMap((play) => [play.old?.place?.text, play.new?.place?.text]));
  return ({ kind, status, lines, place }) =>
    kind === 'play' &&
    (status === 'added' || status === 'no longer run') &&
    lines.length === 0 &&
    places.has(place.text);
}
