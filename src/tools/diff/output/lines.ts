/**
 * Formats a diff for terminals and review comments. Lines are grouped into blocks, and blocks into
 * sections. Each line begins with a sign: `+` and `-` for additions and removals, `~` for changes,
 * `@` for hosts and the cause, and a space for everything else.
 */
import { groupedBy } from '../../../base/data/grouped-by.js';
import { counted } from '../../../base/text/counted.js';
import { namesText } from '../../../base/text/fold-ranges.js';
import { pathText } from '../../../base/text/path-text.js';
import { shorten } from '../../../base/text/shorten.js';
import {
  contrast,
  line,
  maxShortChange,
  maxValueLength,
  type Block,
  type ChangeLine,
  type DiffSection,
} from '../change-line.js';
import type {
  Action,
  ChangeHead,
  ChangesForPeople,
  HostGroup,
  Review,
  ShownAspect,
  ShownChange,
  Subject,
} from '../review.js';
import { describeHosts, nameHosts } from '../host-words.js';
import { causeText, reachText } from './cause-text.js';
import { derivedLines } from './derived-lines.js';
import { listDoubtSections } from './doubt-lines.js';
import { listHostFileSections } from './file-sections.js';
import { describeNotices } from './notice-lines.js';
import { partLines } from './part-lines.js';
import { listTaskSections } from './task-sections.js';

type VariableGroup = HostGroup<ShownChange>;

export type { Block, ChangeLine, DiffSection } from '../change-line.js';

const titles: Readonly<Record<Subject, string>> = {
  option: 'Options',
  host: 'Hosts',
  tag: 'Tags',
  group: 'Groups',
  service: 'Services',
  secret_source: 'Secret sources',
  export: 'Exports',
  upstream: 'Upstreams',
  file: 'Files that cannot be read',
  variable: 'Variables',
  play: 'Plays',
  definition: 'Variables that are no longer set',
};

/** All sections that have lines. With `isUnfolded`, each task and each edit has its own. */
export function sectionsOf(review: Review, isUnfolded = false): readonly DiffSection[] {
  return [
    ...listChangeSections(
      review.changes,
      review.verdict.areHostsKnown ? review.hosts.new : undefined,
      review.isUnconverted ? 'groups' : 'tags',
    ),
    ...listTaskSections(review, isUnfolded),
    ...listHostFileSections(review),
    ...listDoubtSections(review, isUnfolded),
  ];
}

/** In the order of `titles`. `hostCount` is undefined if the hosts are not known. `noun` is what they are members of. */
export function listChangeSections(
  { hosts, variables, others, notices }: ChangesForPeople,
  hostCount: number | undefined,
  noun: 'groups' | 'tags',
): readonly DiffSection[] {
  const describe = (subject: Subject): Omit<DiffSection, 'title'> => {
    if (subject === 'host')
      return {
        count: hosts.flatMap(({ changes }) => changes).length,
        blocks: hosts.map(({ changes, derived }) => [
          ...hostBlock(changes, noun),
          ...derivedLines(derived),
        ]),
      };
    if (subject === 'variable')
      return {
        count: variables.flatMap(({ changes }) => changes).length,
        blocks: joinHostFiles(connectionsFirst(variables, ({ changes }) => changes)).map((groups) =>
          variableBlock(groups, hostCount),
        ),
      };
    const changes = others.filter((change) => change.subject === subject);
    if (subject === 'play' || subject === 'definition')
      return {
        count: changes.length,
        ...describeNotices(subject, [
          ...changes,
          ...notices.filter((notice) => notice.subject === subject),
        ]),
      };
    return {
      count: changes.length,
      blocks: connectionsFirst(changes, (change) => [change]).map((change) => [
        ...blockOf(change),
        ...derivedLines(change.derived),
      ]),
    };
  };
  return (Object.keys(titles) as Subject[])
    .map((subject) => ({ title: titles[subject], ...describe(subject) }))
    .filter(({ blocks }) => blocks.length > 0);
}

/** Moves what changes a connection variable through a template to the front. */
function connectionsFirst<T>(
  items: readonly T[],
  changesOf: (item: T) => readonly ShownChange[],
): readonly T[] {
  const first = new Set(
    items.filter((item) => changesOf(item).some(({ derived }) => derived?.movesConnection)),
  );
  return [...first, ...items.filter((item) => !first.has(item))];
}

/** Puts the groups together that have the same cause in the own files of their hosts. */
function joinHostFiles(
  groups: readonly VariableGroup[],
): readonly (readonly [VariableGroup, ...VariableGroup[]])[] {
  const keyOf = (group: VariableGroup): unknown =>
    group.cause?.kind === 'host_vars' && group.differ === 'nothing'
      ? causeText(group.cause) + reachText(group.cause)
      : group;
  return [...groupedBy(groups, keyOf).values()];
}

const signs: Readonly<Record<Action, ChangeLine['sign']>> = {
  added: '+',
  joined: '+',
  removed: '-',
  left: '-',
  changed: '~',
  renamed: '~',
  moved: '~',
};

/** Hosts with the same action and the same tags share a line. */
function hostBlock(similar: readonly [ChangeHead, ...ChangeHead[]], noun: string): Block {
  const [first] = similar;
  if (first.action === 'renamed')
    return [
      line('~', [
        `${first.old?.name ?? ''} → ${first.name}`,
        `same address ${first.new?.value ?? ''}`,
        positionsText(first),
      ]),
    ];
  if (first.action === 'moved')
    return [
      line('~', [
        namesText(first.hosts ?? [], 12),
        'moved in the host order',
        positionsText(first),
      ]),
    ];
  const { switched } = first;
  const count = similar.length === 1 ? '' : ` (${similar.length} hosts)`;
  const tags =
    (first.tags ?? []).length === 0 ? `no ${noun}` : `${noun} ${(first.tags ?? []).join(', ')}`;
  return [
    line(signs[first.action], [
      `${namesText(
        similar.map(({ name }) => name),
        12,
      )}${count}`,
      ...(switched ? [[switched.to, switched.reason].filter(Boolean).join(': ')] : []),
      tags,
      positionsText(first) + (similar.length === 1 ? '' : ' …'),
    ]),
  ];
}

function blockOf(change: ShownChange): Block {
  const { subject, action, name, keys, hosts } = change;
  const prefix = subject === 'variable' ? '' : `${subject.replace('_', ' ')} `;
  const subjectName = `${prefix}${[name, ...(keys.length === 0 ? [] : [pathText(keys)])].join(' ')}`;
  if (action === 'joined' || action === 'left') return memberBlock(change, subjectName);
  if (keys[0] === 'listed') return [listedLine(change)];
  if (action === 'moved') return orderLines(change);
  const title = action === 'renamed' ? `${prefix}${change.old?.name ?? ''} → ${name}` : subjectName;
  const hostsText = hosts === undefined ? '' : affectedHostsText(subject, hosts);
  return [
    ...valueLines(change, title, hostsText),
    ...effectLines(change),
    ...originLines(change),
    ...consumerLines(change),
  ];
}

/** Both orders are cut to the place where they first differ. */
function orderLines({ name, old, new: current }: ShownChange): Block {
  const [before, after] = contrast(valueText(old), valueText(current));
  const title = `group ${name}, order of hosts`;
  return before.length + after.length <= maxShortChange
    ? [line('~', [title, `${before} → ${after}`, positionText(current)])]
    : [
        line('~', [title, positionText(current)]),
        line('-', [`  ${before}`]),
        line('+', [`  ${after}`]),
      ];
}

function affectedHostsText(subject: Subject, hosts: readonly string[]): string {
  if (hosts.length > 0) return `on ${describeHosts(hosts)}`;
  return subject === 'group' ? '' : 'on no host';
}

function memberBlock(
  { action, hosts = [], tags, cause, old, new: current, subject }: ShownChange,
  title: string,
): Block {
  const through = tags === undefined ? '' : `through ${tags.join(', which includes ')}`;
  const state = subject === 'service' && (current ?? old)?.value === 'absent' ? ' (absent)' : '';
  const reason = cause === undefined ? through : `because of ${causeText(cause, 'gives')}`;
  return [
    line(signs[action], [
      `${title}${state}`,
      `on ${describeHosts(hosts, 6)}`,
      reason,
      positionText(current ?? old) + (hosts.length > 1 && subject === 'tag' ? ' …' : ''),
    ]),
  ];
}

/** Describes hosts that have the tag on both sides, but list it directly on only one side. */
function listedLine({ name, hosts = [], tags, new: current }: ShownChange): ChangeLine {
  const description =
    tags === undefined
      ? 'now listed by the hosts themselves, not only included by other tags'
      : `no longer listed by the hosts themselves, but still included through ${tags.join(', which includes ')}`;
  return line('~', [
    `tag ${name}`,
    description,
    `on ${describeHosts(hosts, 6)}`,
    positionText(current),
  ]);
}

/** One line if the values are short, otherwise one for each side. */
function valueLines(
  { action, old, new: current, isHidden, parts }: ShownChange,
  title: string,
  hostsText: string,
): Block {
  const sign = signs[action];
  if (action !== 'changed' || old === undefined || current === undefined) {
    return [
      line(sign, [
        title,
        shorten(valueText(current ?? old), maxValueLength),
        hostsText,
        positionsText({ old, new: current }),
      ]),
    ];
  }
  if (isHidden) {
    return [
      line(sign, [
        title,
        'different value (not shown)',
        hostsText,
        positionsText({ old, new: current }),
      ]),
    ];
  }
  if (old.value !== undefined && old.value === current.value) {
    return [
      line(sign, [
        title,
        `different value, still shown as ${shorten(valueText(current), maxValueLength)}`,
        hostsText,
        positionsText({ old, new: current }),
      ]),
    ];
  }
  const [before, after] = contrast(valueText(old), valueText(current));
  if (parts !== undefined)
    return [
      line(sign, [title, hostsText, positionsText({ old, new: current })]),
      ...partLines(parts),
    ];
  if (before.length + after.length <= maxShortChange)
    return [
      line(sign, [title, `${before} → ${after}`, hostsText, positionsText({ old, new: current })]),
    ];
  return [
    line(sign, [title, hostsText]),
    line('-', [`  ${before}`, positionText(old)]),
    line('+', [`  ${after}`, positionText(current)]),
  ];
}

function effectLines({ effects }: ShownChange): Block {
  return Object.entries(effects ?? {})
    .filter(([, units]) => units.length > 0)
    .map(([verb, units]) => line(' ', [`  ${verb} ${units.join(', ')}`]));
}

/** Lines that show where the new value of an upstream export comes from. */
function originLines({ origins }: ShownChange): Block {
  return origins.map((origin) => line(' ', [`  ${origin}`]));
}

function consumerLines({ consumers }: ShownChange): Block {
  if (consumers === undefined) return [];
  if (consumers.length === 0) return [line(' ', ['  no inventory uses it'])];
  return consumers.map(({ reference, place }) => line(' ', [`  used as ${reference}`, place.text]));
}

/** The groups have one cause, and share the heading. */
function variableBlock(
  groups: readonly [VariableGroup, ...VariableGroup[]],
  hostCount: number | undefined,
): Block {
  const [{ cause, changes: first, differ }] = groups;
  // "A host of web" says whose `group_vars` these are.
  const isPlain =
    hostCount === undefined &&
    cause?.reason === 'edited' &&
    /^(?:group|host)_vars$/.test(cause.kind) &&
    cause.plays === undefined;
  const reason =
    cause === undefined || isPlain ? '' : `, because of ${causeText(cause)}${reachText(cause)}`;
  const example =
    differ === 'nothing'
      ? ''
      : `; ${differ} differ by host, shown for ${nameHosts(first[0]?.hosts?.slice(0, 1) ?? [])}`;
  const all = [...new Set(groups.flatMap(({ hosts }) => hosts))];
  const subject =
    hostCount === undefined ? nameHosts(all) : `${all.length} of ${counted(hostCount, 'host')}`;
  const isNamed = hostCount === undefined && groups.length === 1;
  return [
    line('@', [`${subject}${reason}${example}`]),
    ...groups.flatMap(({ hosts, possibleHosts, changes }) => {
      const possible = new Set(possibleHosts);
      const certain = hosts.filter((host) => !possible.has(host));
      return [
        ...(certain.length === 0 || isNamed ? [] : [line(' ', [`  ${nameHosts(certain, 6)}`])]),
        ...(possible.size === 0 ? [] : [line(' ', [`  possibly ${nameHosts(possibleHosts, 6)}`])]),
        ...connectionsFirst(changes, (change) => [change]).flatMap((change) => [
          ...variableLines(change),
          ...derivedLines(change.derived),
        ]),
      ];
    }),
  ];
}

function variableLines(change: ShownChange): Block {
  const title = change.name + (change.old?.name === undefined ? '' : ` (was ${change.old.name})`);
  if (change.reorders === undefined) return valueLines(change, title, '');
  return valueLines({ ...change, action: 'changed' }, `${title}, order of keys`, '');
}

function valueText(aspect: ShownAspect | undefined): string {
  return [aspect?.type, aspect?.value].filter((words) => words !== undefined).join(' = ');
}

function positionsText({ old, new: current }: Pick<ChangeHead, 'old' | 'new'>): string {
  const [before, after] = [positionText(old), positionText(current)];
  if (before === '' || before === after) return after;
  return after === '' ? before : `${before} → ${after}`;
}

function positionText(aspect: ShownAspect | undefined): string {
  return aspect?.place?.text ?? '';
}
