/**
 * The tasks of a play for a terminal. A file is named once above the tasks that follow each other in it:
 *
 *   roles/app/tasks/main.yml
 *      4   Create users  user  shell=/bin/bash
 *                        · name=ann groups=[sudo]
 *                        · name=bob groups=[users]
 *
 * If that left the arguments too little room, they stand below the names.
 */
import { maxOf } from '../../base/data/arrays.js';
import { textWidth } from '../../base/text/columns.js';
import type { Style, Terminal } from '../../base/text/styled-terminal.js';
import { escapeControls } from '../../base/text/terminal.js';
import { phrasesOf, wrap, type Phrase } from '../../base/text/wrap.js';
import type { ListedTask, TaskStatus } from './describe-entry.js';
import {
  describeUnknown,
  fitArgument,
  mayFail,
  shortModule,
  signs,
  type Row,
} from './task-rows.js';

interface Table extends Terminal {
  /** The room for names beside the arguments; 0 if the arguments stand below them. */
  readonly nameWidth: number;
}

/** The room for the number of a line and the sign. */
const gutter = 7;
/** The arguments stand beside the names only if they get this many columns. */
const minArgumentsWidth = 50;

const signStyles: Readonly<Record<TaskStatus, Style>> = {
  runs: 'aside',
  may_run: 'doubt',
  skipped: 'aside',
  fails: 'failure',
  unknown: 'doubt',
};

export function terminalLines(rows: readonly Row[], terminal: Terminal): readonly string[] {
  const table = { ...terminal, nameWidth: chooseNameWidth(rows, terminal.width) };
  let above = '';
  return rows.flatMap((row) => {
    const heading = headingOf(row.task, terminal);
    const start = heading === above ? [] : ['', heading];
    above = heading;
    return [...start, ...rowLines(row, table)];
  });
}

/** A name that is longer than a third of the terminal gets a line of its own. */
function chooseNameWidth(rows: readonly Row[], width: number): number {
  const widths = rows.map(({ task }) => textWidth(task.name ?? ''));
  const nameWidth = Math.min(maxOf(widths, 0), Math.floor(width / 3));
  return width - gutter - nameWidth - 2 >= minArgumentsWidth ? nameWidth : 0;
}

function placeOf({ task }: ListedTask): { readonly file: string; readonly line: string } {
  const [, file = task, line = ''] = /^(.*):(\d+):\d+$/s.exec(task) ?? [];
  return { file, line };
}

/** The role is named if the path does not show it. */
function headingOf(task: ListedTask, { width, paint }: Terminal): string {
  const { role, status } = task;
  const { file } = placeOf(task);
  const path = paint('file', escapeControls(file));
  if (role === null || status === 'unknown' || `/${file}`.includes(`/${role}/`)) return path;
  return wrap([paint('aside', escapeControls(`  (role ${role})`))], width, '  ', path);
}

function rowLines(row: Row, table: Table): readonly string[] {
  const { width, paint, nameWidth } = table;
  const { task } = row;
  const sign = paint(signStyles[task.status], signs[task.status]);
  const start = `${paint('aside', placeOf(task).line.padStart(gutter - 3))} ${sign} `;
  const prose = (style: Style, text: string, indent: string, lead: string): string =>
    wrap(phrasesOf(paint(style, escapeControls(text))), width, indent, lead);
  const margin = ' '.repeat(gutter);
  if (task.status === 'unknown') return [prose('doubt', describeUnknown(row), margin, start)];
  const name = task.name ?? '';
  const nameStyle = task.status === 'skipped' ? 'aside' : 'title';
  const column = ' '.repeat(gutter + nameWidth + 2);
  const deeper = `${column}  `;
  const padding = nameWidth - textWidth(name);
  const lead =
    padding < 0 ? column : start + paint(nameStyle, escapeControls(name)) + ' '.repeat(padding + 2);
  const remarks = (style: Style, texts: readonly string[]): readonly string[] =>
    texts.flatMap((text) => (text === '' ? [] : prose(style, text, deeper, column)));
  return [
    ...(padding < 0 ? [prose(nameStyle, name, margin, start)] : []),
    wrap(callPhrases(row, table), width, deeper, lead),
    ...itemLines(row, width, column),
    ...remarks('aside', [row.more]),
    ...remarks('doubt', [row.condition]),
    ...remarks(mayFail(row) ? 'failure' : 'aside', row.reasons),
    ...remarks('aside', row.details),
  ];
}

/** The module and the arguments that all items share. The items are counted if they are not listed one by one. */
function callPhrases(row: Row, { paint }: Terminal): readonly Phrase[] {
  const { task, itemCount, shared, varying, more } = row;
  const isCounted = itemCount > 1 && varying.length < itemCount && more === '';
  return [
    paint(task.status === 'skipped' ? 'aside' : 'module', escapeControls(shortModule(task))),
    ...argumentPhrases(row, shared, '  '),
    isCounted ? `  ${paint('aside', `(${itemCount} items)`)}` : '',
  ];
}

/** Each item gets a line. Items that differ in only one short argument, such as the names of packages, share lines. */
function itemLines(row: Row, width: number, column: string): readonly string[] {
  const { varying } = row;
  const isShort = ([only = '', second]: readonly string[]): boolean =>
    second === undefined && textWidth(`· ${only}`) <= width - column.length;
  if (varying.length > 3 && varying.every(isShort)) {
    const items = varying.map((item, index) => argumentPhrases(row, item, index ? '  · ' : '· '));
    return [wrap(items, width, column)];
  }
  return varying.map((item) =>
    wrap(argumentPhrases(row, item, ''), width, `${column}  `, `${column}· `),
  );
}

/**
 * Each argument is one phrase, so that lines break between arguments where they can. A value of several lines
 * comes last, because its end is hard to see. The first argument, such as a command, keeps its place.
 */
function argumentPhrases(row: Row, list: readonly string[], lead: string): readonly Phrase[] {
  const isLate = (text: string): number => Number(text !== list[0] && text.includes('⏎'));
  return [...list]
    .sort((left, right) => isLate(left) - isLate(right))
    .map((text, index) =>
      phrasesOf((index === 0 ? lead : ' ') + escapeControls(fitArgument(row, text))),
    );
}
