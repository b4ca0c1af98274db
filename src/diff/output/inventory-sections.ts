/**
 * The sections on what changes in the inventory itself, such as "Hosts", "Groups" and "Services". Changed variables
 * are not listed here, but with the tasks and files of their hosts.
 */
import { namesText } from '../../base/text/fold-ranges.js';
import { pathText } from '../../base/text/path-text.js';
import { contrast } from '../model/change-line.js';
import { describeHosts } from '../model/host-words.js';
import {
  type ChangeHead,
  type ShownChange,
  type Subject,
  type ChangesForPeople,
  splitBy,
  type Group,
} from '../model/review.js';
import { causeText } from './cause-text.js';
import { derivedRows } from './derived-rows.js';
import { listPlayEntries } from './notice-entries.js';
import {
  aside,
  detail,
  keepFirst,
  remark,
  row,
  section,
  extendEntry,
  type Cell,
  type Entry,
  type Section,
  type Row,
  signs,
} from './page.js';
import { gather, type MergedReview, type WithInventories, inInventories } from './merged-review.js';
import { pairRows } from './part-rows.js';
import { valueRows, valueText } from './value-rows.js';
import { nameSome } from '../../base/text/some-names.js';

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

export function listInventorySections({ reviews, isVerbose }: MergedReview): readonly Section[] {
  // Each inventory has a review. `gather` joins their equal changes, and gives each the names of its `inventories`.
  const hosts = gather(reviews, ({ changes, isOrdinary }) =>
    changes.hosts.map((group) => ({ ...group, noun: isOrdinary ? 'groups' : 'tags' })),
  );
  const plays = gather(reviews, ({ changes }) => changes.notices);
  const others = gather(reviews, ({ changes }) => changes.others);
  return Object.entries(titles).flatMap(([subject, title]) => {
    if (subject === 'host')
      return byInventories(title, hosts, (alike) => alike.map(describeHostGroup));
    if (subject === 'play')
      return byInventories(title, plays, (alike) =>
        keepFirst(listPlayEntries(alike), isVerbose ? Infinity : 12),
      );
    const changes = others.filter((change) => change.subject === subject);
    return byInventories(title, changes, (alike) => alike.map(describeChange));
  });
}

function describeHostGroup({
  changes,
  derived,
  noun,
  plays = [],
}: ChangesForPeople['hosts'][number] & { readonly noun: string }): Entry {
  const inPlays = plays.length === 0 ? '' : `in ${nameSome(plays)}`;
  return [...extendEntry([describeHostChanges(changes, noun)], inPlays), ...derivedRows(derived)];
}

/** One section for each set of inventories that have the same changes. */
function byInventories<Item>(
  title: string,
  items: readonly WithInventories<Item>[],
  describe: (alike: Group<WithInventories<Item>>) => readonly Entry[],
): readonly Section[] {
  return splitBy(items, ({ inventories }) => inventories.join('\n')).flatMap((alike) => {
    const [{ inventories }] = alike;
    return section((quote) => title + inInventories(inventories, quote), describe(alike));
  });
}

/**
 * One row for hosts with the same action and the same tags. `noun` is "groups" in an ordinary inventory, and "tags"
 * in a typed one.
 */
function describeHostChanges(similar: Group<ChangeHead>, noun: string): Row {
  const [first] = similar;
  const { action, name, old, new: current, hosts = [], tags = [], switched } = first;
  if (action === 'renamed')
    return row('~', [
      `${old?.name ?? ''} → ${name}`,
      `same address ${current?.value ?? ''}`,
      placesOf(first),
    ]);
  if (action === 'moved')
    return row('~', [namesText(hosts, 12), 'moved in the host order', placesOf(first)]);
  const names = namesText(
    similar.map((change) => change.name),
    12,
  );
  return row(signs[action], [
    similar.length === 1 ? names : `${names} (${similar.length} hosts)`,
    // `switched` is set for a host that both sides have, but that only one of them gives to Ansible.
    [switched?.to, switched?.reason].filter(Boolean).join(': '),
    tags.length === 0 ? `no ${noun}` : `${noun} ${tags.join(', ')}`,
    placesOf(first, similar.length > 1),
  ]);
}

/** A change of a tag, group, service, export or the like. */
export function describeChange(change: ShownChange): Entry {
  return [...describeSubject(change), ...derivedRows(change.derived)];
}

function describeSubject(change: ShownChange): Entry {
  const { subject, action, name, keys, hosts, old, new: current } = change;
  const prefix = `${subject.replace('_', ' ')} `;
  const subjectName = prefix + (keys.length === 0 ? name : `${name} ${pathText(keys)}`);
  if (action === 'joined' || action === 'left') return describeMembers(change, subjectName);
  // The key `listed` marks a change in whether hosts list a tag themselves, or get it through the `tags` that include
  // it.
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

/** For hosts that join or leave a tag, group or service. */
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

/** Names the references by which other inventories read an export. */
function consumerRows({ consumers }: ShownChange): Entry {
  if (consumers === undefined) return [];
  if (consumers.length === 0) return [remark('no inventory uses it')];
  return consumers.map(({ reference, place }) =>
    detail(' ', [`used as ${reference}`, aside(place.text)]),
  );
}

/** The old and the new place. With `isExample`, an ellipsis says that there are more. */
function placesOf(
  { old, new: current }: Partial<Pick<ChangeHead, 'old' | 'new'>>,
  isExample = false,
): Cell {
  const places = new Set([old?.place?.text ?? [], current?.place?.text ?? []].flat());
  return aside([...places].join(' → ') + (isExample ? ' …' : ''));
}
