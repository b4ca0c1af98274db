/** The sections on the inventory's own changes, such as its hosts, tags and services. */
import { groupedBy } from '../../base/data/grouped-by.js';
import { namesText } from '../../base/text/fold-ranges.js';
import { pathText } from '../../base/text/path-text.js';
import { contrast } from '../model/change-line.js';
import { describeHosts } from '../model/host-words.js';
import type { ChangeHead, ShownChange, Subject } from '../model/review.js';
import { causeText } from './cause-text.js';
import { derivedRows } from './derived-rows.js';
import { listPlayEntries } from './notice-entries.js';
import {
  aside,
  detail,
  keepFirst,
  nameSome,
  remark,
  row,
  section,
  extendEntry,
  type Cell,
  type Entry,
  type Section,
} from './page.js';
import { gather, type Group, type Pool, type Pooled } from './pool.js';
import { pairRows } from './part-rows.js';
import { signs, valueRows, valueText } from './value-rows.js';

/** In the order of the output. */
const titles: Readonly<Record<Exclude<Subject, 'variable'>, string>> = {
  option: 'Options',
  host: 'Hosts',
  tag: 'Tags',
  group: 'Groups',
  service: 'Services',
  secret_source: 'Secret sources',
  export: 'Exports',
  upstream: 'Upstreams',
  file: 'Files that cannot be read',

  play: 'Plays',
};

export function listInventorySections(pool: Pool): readonly Section[] {
  return (Object.keys(titles) as (keyof typeof titles)[]).flatMap((subject) =>
    listSectionsOn(pool, subject),
  );
}

function listSectionsOn(
  { reviews, isUnfolded }: Pool,
  subject: keyof typeof titles,
): readonly Section[] {
  const title = titles[subject];
  const select = <Change extends ChangeHead>(changes: readonly Change[]): readonly Change[] =>
    changes.filter((change) => change.subject === subject);
  if (subject === 'host') {
    const groups = gather(reviews, ({ changes, isOrdinary }) =>
      changes.hosts.map((group) => ({ ...group, noun: isOrdinary ? 'groups' : 'tags' })),
    );
    return byInventories(title, groups, (alike) =>
      alike.map(({ changes, derived, noun, plays = [] }) => [
        ...extendEntry(
          describeHostChanges(changes, noun),
          plays.length === 0 ? '' : `in ${nameSome(plays)}`,
        ),
        ...derivedRows(derived),
      ]),
    );
  }
  if (subject === 'play') {
    const notices = gather(reviews, ({ changes }) => changes.notices);
    return byInventories(title, notices, (alike) =>
      keepFirst(listPlayEntries(alike), isUnfolded ? Infinity : 12),
    );
  }
  return byInventories(
    title,
    gather(reviews, ({ changes }) => select(changes.others)),
    (alike) => alike.map(describeChange),
  );
}

/** One section for each set of inventories that have the same changes. */
function byInventories<Item>(
  title: string,
  items: readonly Pooled<Item>[],
  describe: (alike: Group<Pooled<Item>>) => readonly Entry[],
): readonly Section[] {
  return [...groupedBy(items, ({ inventories }) => inventories.join('\n')).values()].flatMap(
    (alike) => {
      const [{ inventories }] = alike;
      return section(
        (quote) =>
          inventories.length === 0 ? title : `${title} in ${nameSome(inventories.map(quote))}`,
        describe(alike),
      );
    },
  );
}

/** Hosts with the same action and the same tags share a row. */
function describeHostChanges(similar: Group<ChangeHead>, noun: string): Entry {
  const [first] = similar;
  if (first.action === 'renamed')
    return [
      row('~', [
        `${first.old?.name ?? ''} → ${first.name}`,
        `same address ${first.new?.value ?? ''}`,
        placesOf(first),
      ]),
    ];
  if (first.action === 'moved')
    return [
      row('~', [namesText(first.hosts ?? [], 12), 'moved in the host order', placesOf(first)]),
    ];
  const { switched } = first;
  const count = similar.length === 1 ? '' : ` (${similar.length} hosts)`;
  const tags =
    (first.tags ?? []).length === 0 ? `no ${noun}` : `${noun} ${(first.tags ?? []).join(', ')}`;
  return [
    row(signs[first.action], [
      `${namesText(
        similar.map(({ name }) => name),
        12,
      )}${count}`,
      ...(switched ? [[switched.to, switched.reason].filter(Boolean).join(': ')] : []),
      tags,
      placesOf(first, similar.length > 1),
    ]),
  ];
}

/** A change of a tag, group, service, export or the like. */
export function describeChange(change: ShownChange): Entry {
  return [...describeSubject(change), ...derivedRows(change.derived)];
}

function describeSubject(change: ShownChange): Entry {
  const { subject, action, name, keys, hosts, old, new: current } = change;
  const prefix = `${subject.replace('_', ' ')} `;
  const subjectName = `${prefix}${[name, ...(keys.length === 0 ? [] : [pathText(keys)])].join(' ')}`;
  if (action === 'joined' || action === 'left') return describeMembers(change, subjectName);
  if (keys[0] === 'listed') return describeListing(change);
  if (action === 'moved')
    return pairRows(`group ${name}, order of hosts`, contrast(valueText(old), valueText(current)), [
      placesOf({ new: current }),
    ]);
  const title = action === 'renamed' ? `${prefix}${old?.name ?? ''} → ${name}` : subjectName;
  const effects = Object.entries(change.effects ?? {}).filter(([, units]) => units.length > 0);
  return [
    ...valueRows(change, title, [hosts && affectedHostsText(subject, hosts), placesOf(change)]),
    ...effects.map(([verb, units]) => remark(`${verb} ${units.join(', ')}`)),
    ...change.origins.map(remark),
    ...consumerRows(change),
  ];
}

function affectedHostsText(subject: Subject, hosts: readonly string[]): string {
  if (hosts.length > 0) return `on ${describeHosts(hosts)}`;
  return subject === 'group' ? '' : 'on no host';
}

function describeMembers(
  { action, hosts = [], tags, cause, old, new: current, subject }: ShownChange,
  title: string,
): Entry {
  const through = tags === undefined ? '' : `through ${tags.join(', which includes ')}`;
  const state = subject === 'service' && (current ?? old)?.value === 'absent' ? ' (absent)' : '';
  const reason = cause === undefined ? through : `because of ${causeText(cause, 'gives')}`;
  return [
    row(signs[action], [
      `${title}${state}`,
      `on ${describeHosts(hosts, 6)}`,
      reason,
      placesOf({ new: current ?? old }, hosts.length > 1 && subject === 'tag'),
    ]),
  ];
}

/** Describes hosts that have the tag on both sides, but list it directly on only one side. */
function describeListing({ name, hosts = [], tags, new: current }: ShownChange): Entry {
  const description =
    tags === undefined
      ? 'now assigned directly, not only included by other tags'
      : `no longer assigned directly, but still included through ${tags.join(', which includes ')}`;
  return [
    row('~', [
      `tag ${name}`,
      description,
      `on ${describeHosts(hosts, 6)}`,
      placesOf({ new: current }),
    ]),
  ];
}

function consumerRows({ consumers }: ShownChange): Entry {
  if (consumers === undefined) return [];
  if (consumers.length === 0) return [remark('no inventory uses it')];
  return consumers.map(({ reference, place }) =>
    detail(' ', [`used as ${reference}`, aside(place.text)]),
  );
}

/** With `isExample`, there are more places. */
function placesOf(
  { old, new: current }: Partial<Pick<ChangeHead, 'old' | 'new'>>,
  isExample = false,
): Cell {
  const places = new Set([old?.place?.text ?? [], current?.place?.text ?? []].flat());
  return aside([...places].join(' → ') + (isExample ? ' …' : ''));
}
