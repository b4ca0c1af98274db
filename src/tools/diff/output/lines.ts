/**
 * Formats a diff for terminals and review comments. Lines are grouped into blocks, and blocks into
 * sections. Each line begins with a sign: `+` and `-` for additions and removals, `~` for changes,
 * `@` for hosts and the cause, and a space for everything else.
 */
import { exportOriginText } from '../../query/explain/explain-text.js';
import { namesText } from '../../../base/text/fold-ranges.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { formatLocation } from '../../../base/source/position.js';
import { pathText } from '../../../base/text/path-text.js';
import { describeNotices, listFileSections } from './account-lines.js';
import {
  contrast,
  line,
  maxValueLength,
  type Block,
  type ChangeLine,
  type DiffSection,
} from '../change-line.js';
import { derivedLines, movesConnection } from './derived-lines.js';
import { listHostFileSections } from './file-sections.js';
import { causeText, reachText } from './cause-text.js';
import { groupByHosts, joinHostFiles, withoutEchoes, type HostGroup } from './host-groups.js';
import { maxShortChange } from '../inventory/part-differences.js';
import { partLines } from './part-lines.js';
import type { Aspect, Change, Diff, Subject, DisplayValue } from '../model.js';
import { counted } from '../../../base/text/counted.js';
import { shorten } from '../../../base/text/shorten.js';
import { redacted } from '../../../base/secrecy/secrecy.js';
import { listTaskSections } from './task-sections.js';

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

/** Returns the sections that have changes, in the order of `titles`. */
export function sectionsOf(diff: Diff): readonly DiffSection[] {
  return [
    ...listChangeSections(diff),
    ...listTaskSections(diff),
    ...listHostFileSections(diff.tasks ? { hostFiles: diff.hostFiles ?? [] } : diff),
    ...listFileSections(diff),
  ];
}

function listChangeSections({
  changes,
  notices = [],
  hosts,
  isUnconverted,
}: Diff): readonly DiffSection[] {
  return (Object.keys(titles) as Subject[]).flatMap((subject): DiffSection[] => {
    const subjectChanges = changes.filter((change) => change.subject === subject);
    if (subject === 'play' || subject === 'definition') {
      const all = [...subjectChanges, ...notices.filter((notice) => notice.subject === subject)];
      const section = { title: titles[subject], count: subjectChanges.length };
      return all.length === 0 ? [] : [{ ...section, ...describeNotices(subject, all) }];
    }
    if (subjectChanges.length === 0) return [];
    if (subject === 'variable') {
      const groups = groupByHosts(withoutEchoes(subjectChanges));
      const count = groups.reduce((sum, group) => sum + group.changes.length, 0);
      return [
        {
          title: titles[subject],
          count,
          blocks: joinHostFiles(connectionsFirst(groups, ({ changes: own }) => own)).map((own) =>
            variableBlock(own, hosts.new),
          ),
        },
      ];
    }
    return [
      {
        title: titles[subject],
        count: subjectChanges.length,
        blocks:
          subject === 'host'
            ? hostBlocks(subjectChanges, isUnconverted ? 'groups' : 'tags')
            : connectionsFirst(subjectChanges, (change) => [change]).map((change) => [
                ...blockOf(change),
                ...derivedLines([change]),
              ]),
      },
    ];
  });
}

/** Moves what changes a connection variable through a template to the front. */
function connectionsFirst<T>(
  items: readonly T[],
  changesOf: (item: T) => readonly Change[],
): readonly T[] {
  const first = new Set(items.filter((item) => changesOf(item).some(movesConnection)));
  return [...first, ...items.filter((item) => !first.has(item))];
}

const signs: Readonly<Record<Change['action'], ChangeLine['sign']>> = {
  added: '+',
  joined: '+',
  removed: '-',
  left: '-',
  changed: '~',
  renamed: '~',
  moved: '~',
};

/** Combines hosts with the same action and the same tags into one line. */
function hostBlocks(changes: readonly Change[], noun: string): Block[] {
  const groups = groupedBy(changes, ({ action, name, tags = [] }) =>
    action === 'renamed' ? `renamed ${name}` : `${action} ${tags.join(' ')}`,
  );
  return [...groups.values()].map((similar) => [
    ...hostBlock(similar, noun),
    ...derivedLines(similar),
  ]);
}

function hostBlock(similar: readonly [Change, ...Change[]], noun: string): Block {
  const [first] = similar;
  if (first.action === 'renamed')
    return [
      line('~', [
        `${first.old?.name ?? ''} → ${first.name}`,
        `same address ${first.new?.value?.words ?? ''}`,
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
  const count = similar.length === 1 ? '' : ` (${similar.length} hosts)`;
  const tags =
    (first.tags ?? []).length === 0 ? `no ${noun}` : `${noun} ${(first.tags ?? []).join(', ')}`;
  return [
    line(signs[first.action], [
      `${namesText(
        similar.map(({ name }) => name),
        12,
      )}${count}`,
      tags,
      positionsText(first) + (similar.length === 1 ? '' : ' …'),
    ]),
  ];
}

function blockOf(change: Change): Block {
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
function orderLines({ name, old, new: current }: Change): Block {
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

function affectedHostsText(subject: Change['subject'], hosts: readonly string[]): string {
  if (hosts.length > 0) return `on ${counted(hosts.length, 'host')}: ${namesText(hosts, 3)}`;
  return subject === 'group' ? '' : 'on no host';
}

function memberBlock(
  { action, hosts = [], tags, cause, old, new: current, subject }: Change,
  title: string,
): Block {
  const through = tags === undefined ? '' : `through ${tags.join(', which includes ')}`;
  const state =
    subject === 'service' && (current ?? old)?.value?.words === 'absent' ? ' (absent)' : '';
  const reason = cause === undefined ? through : `because of ${causeText(cause, 'gives')}`;
  return [
    line(signs[action], [
      `${title}${state}`,
      `on ${counted(hosts.length, 'host')}: ${namesText(hosts)}`,
      reason,
      positionText(current ?? old) + (hosts.length > 1 && subject === 'tag' ? ' …' : ''),
    ]),
  ];
}

/** Describes hosts that have the tag on both sides, but list it directly on only one side. */
function listedLine({ name, hosts = [], tags, new: current }: Change): ChangeLine {
  const description =
    tags === undefined
      ? 'now listed by the hosts themselves, not only included by other tags'
      : `no longer listed by the hosts themselves, but still included through ${tags.join(', which includes ')}`;
  return line('~', [
    `tag ${name}`,
    description,
    `on ${counted(hosts.length, 'host')}: ${namesText(hosts)}`,
    positionText(current),
  ]);
}

/** One line if the values are short, otherwise one for each side. */
function valueLines(
  { action, old, new: current }: Change,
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
  if (showsNothing([old.value, current.value])) {
    return [
      line(sign, [
        title,
        'different value (not shown)',
        hostsText,
        positionsText({ old, new: current }),
      ]),
    ];
  }
  if (old.value !== undefined && old.value.words === current.value?.words) {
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
  const isLong = valueText(old).length + valueText(current).length > maxShortChange;
  const parts = isLong ? partLines(old.value, current.value) : undefined;
  if (parts !== undefined)
    return [line(sign, [title, hostsText, positionsText({ old, new: current })]), ...parts];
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

/** Beside a side that is hidden, a list with secrets would show all its items, also those that stay. */
function showsNothing(
  values: readonly [DisplayValue | undefined, DisplayValue | undefined],
): boolean {
  if (!values.every((value) => value?.isSecret === true || value?.words === redacted)) return false;
  const hasItems = values.some((value) => (value?.listItems?.().shown.length ?? 0) > 1);
  return (
    values[0]?.words === values[1]?.words ||
    (hasItems && values.some((value) => value?.words === redacted))
  );
}

function effectLines({ effects }: Change): Block {
  return Object.entries(effects ?? {})
    .filter(([, units]) => units.length > 0)
    .map(([verb, units]) => line(' ', [`  ${verb} ${units.join(', ')}`]));
}

/** Lines that show where the new value of an upstream export comes from. */
function originLines({ origins = [] }: Change): Block {
  return origins.map((origin) => line(' ', [`  ${exportOriginText(origin)}`]));
}

function consumerLines({ consumers }: Change): Block {
  if (consumers === undefined) return [];
  if (consumers.length === 0) return [line(' ', ['  no inventory uses it'])];
  return consumers.map(({ reference, span }) =>
    line(' ', [`  used as ${reference}`, formatLocation(span)]),
  );
}

/** The groups have one cause, and share the heading. */
function variableBlock(groups: readonly [HostGroup, ...HostGroup[]], hostCount: number): Block {
  const [{ cause, changes: first, differ }] = groups;
  const reason = cause === undefined ? '' : `, because of ${causeText(cause)}${reachText(cause)}`;
  const example =
    differ === 'nothing'
      ? ''
      : `; ${differ} differ by host, shown for ${first[0]?.hosts?.[0] ?? ''}`;
  const count = new Set(groups.flatMap(({ hosts }) => hosts)).size;
  return [
    line('@', [`${count} of ${counted(hostCount, 'host')}${reason}${example}`]),
    ...groups.flatMap(({ hosts, possibleHosts, changes }) => {
      const possible = new Set(possibleHosts);
      const certain = hosts.filter((host) => !possible.has(host));
      return [
        ...(certain.length === 0 ? [] : [line(' ', [`  ${namesText(certain)}`])]),
        ...(possible.size === 0 ? [] : [line(' ', [`  possibly ${namesText(possibleHosts)}`])]),
        ...connectionsFirst(changes, (change) => [change]).flatMap((change) => [
          ...variableLines(change),
          ...derivedLines([change]),
        ]),
      ];
    }),
  ];
}

function variableLines(change: Change): Block {
  const title = change.name + (change.old?.name === undefined ? '' : ` (was ${change.old.name})`);
  if (change.reorders === undefined) return valueLines(change, title, '');
  return valueLines({ ...change, action: 'changed' }, `${title}, order of keys`, '');
}

function valueText(aspect: Aspect | undefined): string {
  return [aspect?.type?.words, aspect?.value?.words]
    .filter((words) => words !== undefined)
    .join(' = ');
}

function positionsText({ old, new: current }: Pick<Change, 'old' | 'new'>): string {
  const [before, after] = [positionText(old), positionText(current)];
  if (before === '' || before === after) return after;
  return after === '' ? before : `${before} → ${after}`;
}

function positionText(aspect: Aspect | undefined): string {
  return aspect?.span === undefined ? '' : formatLocation(aspect.span);
}
