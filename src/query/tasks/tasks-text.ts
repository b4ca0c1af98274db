/** Prints the tasks of a host: the summary, each play, and the notes. `pipe-lines.ts` and `terminal-lines.ts` lay out the tasks. */
import { counted } from '../../base/text/counted.js';
import type { Terminal } from '../../base/text/styled-terminal.js';
import { escapeControls } from '../../base/text/terminal.js';
import { phrasesOf, wrap } from '../../base/text/wrap.js';
import { describeConditions } from '../render/describe-conditions.js';
import type { TaskStatus } from './describe-entry.js';
import type { TaskList } from './list-tasks.js';
import { pipeLines } from './pipe-lines.js';
import { listRows } from './task-rows.js';
import { terminalLines } from './terminal-lines.js';

interface Layout {
  /** True to show the skipped tasks too, and all items of a long loop. */
  readonly isVerbose: boolean;
  /** Undefined in a pipe. */
  readonly terminal: Terminal | undefined;
}

export function tasksText(list: TaskList, layout: Layout): string {
  const { isVerbose, terminal } = layout;
  const fit = (text: string, indent: number): string =>
    terminal ? wrap(phrasesOf(text), terminal.width, ' '.repeat(indent), '') : text;
  const firsts = new Map<string, string>();
  const plays = list.plays.flatMap((play) => {
    const rows = listRows(play, isVerbose);
    if (rows.length === 0) return [];
    const piped = pipeLines(rows);
    const title = escapeControls(play.title);
    const remarks = [...play.remarks, ...describeConditions(play.conditions)];
    const heading =
      (terminal?.paint('title', title) ?? title) +
      (remarks.length === 0 ? '' : escapeControls(`  (${remarks.join(', ')})`));
    const first = piped.length > 3 ? firsts.get(piped.join('\n')) : undefined;
    firsts.set(piped.join('\n'), first ?? title);
    if (first) return ['', fit(heading, 2), fit(`  the same tasks as in ${first}`, 4)];
    return ['', fit(heading, 2), ...(terminal ? terminalLines(rows, terminal) : piped)];
  });
  const notes = list.notes.map((note) => fit(`note: ${escapeControls(note)}`, 'note: '.length));
  return [
    fit(escapeControls(summarize(list, layout)), 2),
    ...plays,
    ...(notes.length === 0 ? [] : ['', ...notes]),
  ]
    .map((line) => `${line}\n`)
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
  const missing = gaps.filter(({ kind }) => kind === 'missing-role');
  const roles = missing.filter(({ submodule }) => submodule === undefined).length;
  const ifAny = (count: number, one: string, many = one): readonly string[] =>
    count === 0 ? [] : [counted(count, one, many)];
  const hint = isVerbose ? '' : ' (-v says why)';
  const counts = [
    counted(runs, 'task runs', 'tasks run'),
    ...ifAny(may, 'may run'),
    ...ifAny(fails, 'fails', 'fail'),
    ...ifAny(skipped, `is skipped${hint}`, `are skipped${hint}`),
  ];
  return [
    `${host}: ${counts.join(', ')}`,
    ...ifAny(roles, 'role is not installed', 'roles are not installed'),
    ...ifAny(missing.length - roles, 'role is not checked out', 'roles are not checked out'),
    ...ifAny(gaps.length - missing.length, 'part could not be read', 'parts could not be read'),
  ].join('; ');
}

export function tasksJson({ host, plays, gaps, notes }: TaskList): string {
  const tasks = plays
    .flatMap((play) => play.tasks.flat())
    .map((task) => ({ ...task, failingCode: undefined }));
  return `${JSON.stringify({ format: 1, host, complete: gaps.length === 0, tasks, notes }, undefined, 2)}\n`;
}
