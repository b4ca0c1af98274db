/** The lines on the files of hosts, on other tasks, and on the hosts that read other hosts; and the same as JSON. */
import { groupedBy } from '../../../base/data/grouped-by.js';
import { formatLocation } from '../../../base/source/position.js';
import { counted } from '../../../base/text/counted.js';
import { namesText } from '../../../base/text/fold-ranges.js';
import { shorten } from '../../../base/text/shorten.js';
import { describeConditions } from '../../render/describe-conditions.js';
import { withinBound } from './account-lines.js';
import { listSome, line, type Block, type ChangeLine, type DiffSection } from '../change-line.js';
import type { FileChange, FileChanges, TaskChange } from '../file-changes.js';

/** The text has this many groups of files. */
const maxGroups = 60;

/** If the same hosts gain or lose more files than this, they share a line. */
const maxSingle = 8;

export function listHostFileSections({
  hostFiles = [],
  otherTasks = [],
  readers = [],
}: FileChanges): readonly DiffSection[] {
  const groups = groupFiles(hostFiles);
  const rest = groups.slice(maxGroups).flat().length;
  const more =
    rest === 0 ? [] : [[line(' ', [`… and ${counted(rest, 'more file')}; --json lists all`])]];
  return [
    {
      title: 'Files on hosts',
      count: 0,
      label: counted(countPaths(hostFiles), 'file'),
      blocks: [...groups.slice(0, maxGroups).map(fileBlock), ...more],
    },
    taskSection('Other tasks that were edited or read a changed value', otherTasks),
    taskSection('Hosts that read a changed host or group', readers, [
      [line(' ', ['--files shows the changed lines'])],
    ]),
  ].filter(({ blocks }) => blocks.length > 0);
}

function countPaths(files: readonly FileChange[]): number {
  return new Set(files.map(({ path }) => path)).size;
}

/** Such as "2 files change on 48 hosts". */
export function summarizeFiles({
  hostFiles = [],
  otherTasks = [],
  readers = [],
}: FileChanges): readonly string[] {
  const countHosts = (all: readonly Pick<FileChange, 'hosts'>[]): number =>
    new Set(all.flatMap(({ hosts }) => hosts)).size;
  const verbOf = ({ status }: FileChange): string =>
    ({ fails: 'fail', 'may change': 'may change' })[status as string] ?? 'change';
  const ofFiles = Array.from(groupedBy(hostFiles, verbOf), ([verb, own]) => {
    const count = countPaths(own);
    return `${counted(count, 'file')} ${verb}${count === 1 && !verb.includes(' ') ? 's' : ''} on ${counted(countHosts(own), 'host')}`;
  });
  return [
    ...ofFiles.sort(
      (left, right) => Number(left.includes(' may ')) - Number(right.includes(' may ')),
    ),
    ...(otherTasks.length === 0 ? [] : [`${counted(otherTasks.length, 'other task')} may change`]),
    ...(readers.length === 0 ? [] : [`it reaches ${counted(countHosts(readers), 'more host')}`]),
  ];
}

type Group = readonly [FileChange, ...FileChange[]];

const order: readonly FileChange['status'][] = [
  'fails',
  'changed',
  'added',
  'no longer written',
  'may change',
];

/** Files with the same changed lines share a block, across hosts and destinations. */
function groupFiles(files: readonly FileChange[]): readonly Group[] {
  const isWhole = ({ status }: FileChange): boolean =>
    status === 'added' || status === 'no longer written';
  const hostsOf = ({ status, hosts }: FileChange): string => [status, ...hosts].join('\n');
  const byHosts = groupedBy(files.filter(isWhole), hostsOf);
  const groups = groupedBy(files, (file) => {
    if (isWhole(file) && (byHosts.get(hostsOf(file))?.length ?? 0) > maxSingle)
      return hostsOf(file);
    const { status, conditions, notifies, remarks, lines, span } = file;
    const isTelling = lines.length > 0 || status === 'may change';
    return JSON.stringify([
      status,
      conditions,
      notifies,
      remarks,
      lines,
      isTelling ? '' : formatLocation(span),
    ]);
  });
  return [...groups.values()].sort(
    ([left], [right]) => order.indexOf(left.status) - order.indexOf(right.status),
  );
}

const signs: Readonly<Record<FileChange['status'], ChangeLine['sign']>> = {
  changed: '~',
  'may change': '?',
  added: '+',
  'no longer written': '-',
  fails: '-',
};

function fileBlock(group: Group): Block {
  const [first] = group;
  const { status, lines } = first;
  const isShared = (key: 'conditions' | 'notifies' | 'remarks'): boolean =>
    group.every((file) => file[key].join() === first[key].join());
  const [conditions = [], notifies = [], remarks = []] = (
    ['conditions', 'notifies', 'remarks'] as const
  ).map((key) => (isShared(key) ? first[key] : []));
  const hosts = [...new Set(group.flatMap((file) => file.hosts))];
  const isBrief =
    status === 'added' ||
    (remarks.length === 1 && /^(?:changed|may change) \(/.test(remarks[0] ?? ''));
  const state = [
    ...(status === 'fails' || status === 'no longer written' ? [status] : []),
    ...(isBrief ? remarks : []),
  ];
  const details = [
    [...state, `on ${counted(hosts.length, 'host')}: ${namesText(hosts, 3)}`].join(', '),
    ...(first.isCopy && first.source && status !== 'no longer written'
      ? [`from ${listSome([...new Set(group.flatMap(({ source }) => source ?? []))], 1)}`]
      : []),
    ...describeConditions(conditions),
    ...(notifies.length === 0 || status === 'fails' || status === 'no longer written'
      ? []
      : [`notifies ${listSome(notifies.map((name) => `"${name}"`))}`]),
  ];
  return [
    line(signs[status], [
      listSome([...new Set(group.map(({ path }) => path))], 3),
      details.join('; '),
    ]),
    ...lines.map(({ sign, text }) => ({ sign, text: `    ${text}` })),
    ...(isBrief ? [] : remarks).map((text) => line(' ', [`  ${text}`])),
  ];
}

function taskSection(
  title: string,
  tasks: readonly TaskChange[],
  hint: readonly Block[] = [],
): DiffSection {
  const blocks = withinBound(
    tasks.map((task) => [task] as const),
    'task',
    ([{ name, span, hosts }]) => [
      line(' ', [
        shorten(name ?? '', 70),
        `on ${counted(hosts.length, 'host')}: ${namesText(hosts, 3)}`,
        formatLocation(span),
      ]),
    ],
  );
  return {
    title,
    count: 0,
    label: counted(tasks.length, 'task'),
    blocks: tasks.length === 0 ? [] : [...blocks, ...hint],
  };
}

/** The fields of the JSON document, each with its items. */
export function listFileFields(
  { hostFiles, otherTasks, readers = [] }: FileChanges,
  numberOf: (hosts: readonly string[]) => number,
): readonly (readonly [string, readonly object[]])[] {
  const describe = ({ span, hosts }: Pick<TaskChange, 'span' | 'hosts'>): object => ({
    task: formatLocation(span),
    host_count: hosts.length,
    host_set: numberOf(hosts),
  });
  const ofTask = (task: TaskChange): object => ({ name: task.name, ...describe(task) });
  const ofFile = (file: FileChange): object => {
    const { path, status, source, conditions, notifies, remarks, lines } = file;
    const certain = conditions.length === 0 && status !== 'may change';
    const shown = lines.map(({ sign, text }) => sign + text);
    return {
      path,
      status: status.replaceAll(' ', '_'),
      certain,
      source,
      ...describe(file),
      conditions,
      notifies,
      remarks,
      lines: shown,
    };
  };
  return [
    ...(hostFiles ? [['host_files', hostFiles.map(ofFile)] as const] : []),
    ...(otherTasks ? [['other_tasks', otherTasks.map(ofTask)] as const] : []),
    ...(readers.length === 0 ? [] : [['readers', readers.map(ofTask)] as const]),
  ];
}
