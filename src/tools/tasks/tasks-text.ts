/** Prints the tasks of a host, with one line for most of them. */
import { maxOf } from '../../base/data/arrays.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { counted } from '../../base/text/counted.js';
import { shorten } from '../../base/text/shorten.js';
import { escapeControls } from '../../base/text/terminal.js';
import { describeConditions } from '../render/describe-conditions.js';
import type { ListedPlay, ListedTask, TaskList, TaskStatus } from './list-tasks.js';
import { shownText, subjectKeys, type Shown } from './show-arguments.js';

export interface Layout {
  /** True to show the skipped tasks too. */
  readonly isVerbose: boolean;
  /** That of the terminal. */
  readonly width: number | undefined;
}

/** The items of one task that have the same status. */
type Row = readonly [ListedTask, ...ListedTask[]];

export function tasksText(list: TaskList, layout: Layout): string {
  const firsts = new Map<string, string>();
  const plays = list.plays.flatMap((play) => {
    const lines = playLines(play, layout);
    const remarks = [...play.remarks, ...describeConditions(play.conditions)];
    const heading = play.title + (remarks.length === 0 ? '' : `  (${remarks.join(', ')})`);
    const first = lines.length > 3 ? firsts.get(lines.join('\n')) : undefined;
    firsts.set(lines.join('\n'), first ?? play.title);
    return lines.length === 0
      ? []
      : ['', heading, ...(first ? [`  the same tasks as in ${first}`] : lines)];
  });
  const notes = list.notes.length === 0 ? [] : ['', ...list.notes.map((note) => `note: ${note}`)];
  return [summarize(list, layout), ...plays, ...notes]
    .map((line) => `${escapeControls(line)}\n`)
    .join('');
}

/** A task with a loop counts once, with the first of these that any item has. */
const ranking: readonly TaskStatus[] = ['fails', 'runs', 'may_run', 'skipped'];

function summarize({ host, plays, gaps }: TaskList, { isVerbose }: Layout): string {
  if (plays.length === 0) return `${host}: no play or service runs on it`;
  const statuses = plays.flatMap(({ tasks }) =>
    tasks.map((items) => ranking.find((status) => items.some((item) => item.status === status))),
  );
  const [fails = 0, runs = 0, may = 0, skipped = 0] = ranking.map(
    (status) => statuses.filter((one) => one === status).length,
  );
  const roles = gaps.filter(({ kind }) => kind === 'missing-role').length;
  const ifAny = (count: number, one: string, many = one): readonly string[] =>
    count === 0 ? [] : [`${count} ${count === 1 ? one : many}`];
  const hint = isVerbose ? '' : ' (-v says why)';
  const counts = [
    `${counted(runs, 'task')} ${runs === 1 ? 'runs' : 'run'}`,
    ...ifAny(may, 'may run'),
    ...ifAny(fails, 'fails', 'fail'),
    ...ifAny(skipped, `is skipped${hint}`, `are skipped${hint}`),
  ];
  return [
    `${host}: ${counts.join(', ')}`,
    ...ifAny(roles, 'role is not installed', 'roles are not installed'),
    ...ifAny(gaps.length - roles, 'part could not be read', 'parts could not be read'),
  ].join('; ');
}

const signs: Readonly<Record<TaskStatus, string>> = {
  runs: ' ',
  may_run: '?',
  skipped: '-',
  fails: 'x',
  unknown: '!',
};

function playLines(play: ListedPlay, { isVerbose, width }: Layout): readonly string[] {
  const rows = play.tasks
    .flatMap((items) => [...groupedBy(items, ({ status }) => status).values()])
    .filter(([{ status }]) => isVerbose || status !== 'skipped');
  const column = Math.min(
    Math.floor((width ?? 160) * 0.3),
    maxOf(
      rows.map(([task]) => (task.status === 'unknown' ? 0 : labelOf(task).length)),
      0,
    ),
  );
  const conditions = rows.map((row) => describeOpen(row, play));
  return rows.flatMap((row, index) => {
    const isRepeated = conditions[index] === conditions[index - 1];
    let end = index + 1;
    while (!isRepeated && conditions[end] === conditions[index]) end++;
    const more =
      end > index + 1
        ? `  (also the next ${end === index + 2 ? 'task' : `${end - index - 1} tasks`})`
        : '';
    const condition =
      isRepeated || conditions[index] === '' ? [] : [`${conditions[index] ?? ''}${more}`];
    return [
      mainLine(row, column, width),
      ...[...condition, ...listDetails(row)].map((text) => `      ${text}`),
    ];
  });
}

function describeOpen(row: Row, play: ListedPlay): string {
  const own = [...new Set(row.flatMap(({ conditions }) => conditions))].filter(
    (text) => !play.conditions.includes(text),
  );
  return describeConditions(own, 300).join('');
}

function labelOf({ role, name, module }: ListedTask): string {
  return [role ?? [], name ?? module ?? []].flat().join(' : ');
}

/** The arguments get the room that is left. In a narrow terminal, the place loses its folders. */
function mainLine(row: Row, column: number, width = 240): string {
  const [first] = row;
  const { status, module, reason, role } = first;
  const whole = first.task.replace(/:\d+$/, '');
  if (status === 'unknown')
    return `! ${reason ?? ''}${row.length > 1 ? `, and ${row.length - 1} more` : ''}  ${whole}`;
  const kind = first.name === null ? '' : `  ${module?.replace(/^\w+\.\w+\./, '') ?? ''}`;
  const head = `${signs[status]} ${labelOf(first).padEnd(column)}${kind}`;
  const place = width < 160 && role !== null ? whole.replace(/^.*\//, '') : whole;
  const args = shorten(
    describeArguments(row),
    Math.max(24, width - head.length - place.length - 4),
  );
  return [head, args, place].filter(Boolean).join('  ');
}

/** Of a loop, first what tells its items apart, and then what they share. */
function describeArguments(row: Row): string {
  const rank = (key: string): number =>
    subjectKeys.includes(key) ? subjectKeys.indexOf(key) : subjectKeys.length;
  const lists = row.map(({ args }) =>
    Object.entries(args)
      .sort(([left], [right]) => rank(left) - rank(right))
      .map(describeArgument),
  );
  const shared = (lists[0] ?? []).filter((text) => lists.every((list) => list.includes(text)));
  if (shared.length > 0 && shared.every((text) => text.endsWith('⟦no_log⟧'))) return '⟦no_log⟧';
  const own = [
    ...new Set(lists.flatMap((list) => list.find((text) => !shared.includes(text)) ?? [])),
  ];
  const count =
    row.length > 3 || (row.length > 1 && own.length < row.length) ? `${row.length} items: ` : '';
  return row[0].status === 'skipped'
    ? count.slice(0, -2)
    : count + [own.join(', '), shared.join(' ')].filter(Boolean).join('; ');
}

function describeArgument([key, value]: readonly [string, Shown]): string {
  const text =
    key === 'mode' && typeof value === 'number' ? `0${value.toString(8)}` : shownText(value);
  return key === '_raw_params' ? text : `${key}=${text}`;
}

const maxReasons = 3;

function listDetails(row: Row): readonly string[] {
  const [{ status }] = row;
  const distinct = (list: (task: ListedTask) => string | readonly string[]): readonly string[] => [
    ...new Set(row.flatMap(list)),
  ];
  const lead = {
    runs: '',
    unknown: '',
    skipped: 'skipped: ',
    fails: 'fails: ',
    may_run: 'fails if it runs: ',
  }[status];
  const notified = distinct(({ notifies }) => notifies.map((name) => `"${name}"`));
  const targets = distinct(({ keywords: { delegate_to: target } }) =>
    target ? shownText(target) : [],
  );
  return [
    ...distinct(({ reason }) => (reason === null || lead === '' ? [] : lead + reason)).slice(
      0,
      maxReasons,
    ),
    ...(targets.length === 0 ? [] : [`delegated to ${shorten(targets.join(', '), 100)}`]),
    ...(notified.length === 0 ? [] : [`notifies ${notified.join(', ')}`]),
  ];
}

export function tasksJson({ host, plays, gaps, notes }: TaskList): string {
  const tasks = plays.flatMap((play) => play.tasks.flat());
  return `${JSON.stringify({ format: 1, host, complete: gaps.length === 0, tasks, notes }, undefined, 2)}\n`;
}
