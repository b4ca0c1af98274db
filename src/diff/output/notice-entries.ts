/** The entries of plays that gain or lose hosts, of variables that are no longer set or read, and of edits that change no task. */
import { groupedBy } from '../../base/data/grouped-by.js';
import { plural } from '../../base/text/counted.js';
import { shorten } from '../../base/text/shorten.js';
import { describeHosts } from '../model/host-words.js';
import type { ChangeHead, ShownTask } from '../model/review.js';
import { aside, at, nameSome, row, showLine, type Entry } from './page.js';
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

export function describeDefinition({
  name,
  old,
  new: current,
  consumers = [],
  isUncertain,
}: ChangeHead): Entry {
  const reads = nameSome(consumers.map(({ place }) => place.text));
  const noLonger = isUncertain ? 'may no longer be' : 'no longer';
  const cells = current?.place
    ? [
        `is set at ${current.place.text}, but ${noLonger} read anywhere`,
        aside(`was read at ${reads}`),
      ]
    : [
        `is read at ${reads}, but ${noLonger} set anywhere`,
        aside(old?.place ? `was at ${old.place.text}` : ''),
      ];
  return [row('-', [name, ...cells])];
}

/** The tasks that only get another name or the same other tags share an entry. A skipped one shows its edit. */
export function listTaskNotices({ taskNotices, isUnfolded }: Pool): readonly Entry[] {
  const groups = groupedBy(taskNotices, (notice) =>
    isUnfolded || notice.edit ? notice : notice.reason,
  );
  return Array.from(groups.values(), (alike) => {
    const [{ reason, place, edit, inventories }] = alike;
    const names = nameSome(alike.map(({ name }) => shorten(name, 60)));
    const skipped = `skipped in ${inventories.length === 0 ? 'this inventory' : nameSome(inventories)}`;
    return [row('~', [names, edit ? skipped : reason, at(place)]), ...(edit ?? []).map(showLine)];
  });
}

/** Returns a test for the plays that start or stop, and of which the section "Plays" says so. */
export function createPlayTest(
  { reviews }: Pool,
  isWanted: (play: ChangeHead) => boolean = () => true,
): (task: ShownTask) => boolean {
  const plays = reviews
    .flatMap(({ changes }) => [...changes.others, ...changes.notices])
    .filter((change) => change.subject === 'play' && isWanted(change));
  const places = new Set(plays.flatMap((play) => [play.old?.place?.text, play.new?.place?.text]));
  return ({ kind, status, lines, place }) =>
    kind === 'play' &&
    (status === 'added' || status === 'no longer run') &&
    lines.length === 0 &&
    places.has(place.text);
}
