/**
 * A review as people read it. `compose-page.ts` chooses all words and their order, and text and Markdown only lay them out.
 *
 *     Changes 2 of 3 hosts (shop[1:2]), and notifies "Restart screen".     the verdict
 *
 *     ~ /etc/screen.conf  dim 30 → 40, group_vars/shop.yml:2               the first row of an entry, with two cells
 *         - dim=30                                                         its details
 *         + dim=40
 *
 *     Compared HEAD~1 with HEAD in hosts.ini. Not read: 1 vault.           the closing line
 */
import { counted } from '../../base/text/counted.js';
import type { ChangeLine } from '../model/change-line.js';
import type { Place, Action, ShownFile, ShownTask } from '../model/review.js';
import type { Quote } from '../model/host-words.js';

export interface Page {
  readonly verdict: Prose;
  readonly sections: readonly Section[];
  readonly closing: Prose;
}

/** Text outside the entries. It passes all that comes from the project through `quote`, so that none of it becomes markup. */
export type Prose = (quote: Quote) => string;

export interface Section {
  /** It may be empty. */
  readonly title: Prose;
  readonly entries: readonly Entry[];
}

/** One finding: a first row, and its details. */
export type Entry = readonly Row[];

export type Sign = ChangeLine['sign'];

/** The sign for what happens to a host, variable, task or file. */
export const signs: Readonly<Record<Action | ShownTask['status'] | ShownFile['status'], Sign>> = {
  changed: '~',
  renamed: '~',
  moved: '~',
  added: '+',
  joined: '+',
  'works again': '+',
  removed: '-',
  left: '-',
  'no longer run': '-',
  'no longer written': '-',
  'may change': '?',
  fails: '?',
};

export interface Row {
  readonly sign: Sign;
  readonly isDetail: boolean;
  readonly cells: readonly Cell[];
}

export interface Cell {
  /** A `value` is bright, and is never wrapped. An `aside`, such as a place, is dim. */
  readonly kind: 'words' | 'value' | 'aside';
  readonly text: string;
}

/** A string stands for a cell of `words`. Empty cells are left out. */
export type Cells = readonly (Cell | string | undefined)[];

export function row(sign: Sign, cells: Cells): Row {
  const all = cells.map((cell): Cell =>
    typeof cell === 'object' ? cell : { kind: 'words', text: cell ?? '' },
  );
  return { sign, isDetail: false, cells: all.filter(({ text }) => text !== '') };
}

export function detail(sign: Sign, cells: Cells): Row {
  return { ...row(sign, cells), isDetail: true };
}

/** A detail in words. */
export function remark(text: string): Row {
  return detail(' ', [text]);
}

export function value(text: string): Cell {
  return { kind: 'value', text };
}

export function aside(text: string): Cell {
  return { kind: 'aside', text };
}

/** Such as `site.yml:3`. */
export function at(place: Place | undefined): Cell {
  return aside(place ? `${place.file}:${place.line}` : '');
}

/** The row for a line of a file, or for a changed argument of a task. */
export function showLine({ sign, text, isRemark }: ChangeLine): Row {
  return detail(sign, [isRemark ? text : value(text)]);
}

/** A list with one section, or an empty list if there are no entries. */
export function section(title: Prose | string, entries: readonly Entry[]): readonly Section[] {
  if (entries.length === 0) return [];
  return [{ title: typeof title === 'string' ? () => title : title, entries }];
}

/** The first entries of a long list, and one that counts the rest. */
export function keepFirst(entries: readonly Entry[], max: number): readonly Entry[] {
  if (entries.length <= max + 1) return entries;
  const rest = counted(entries.length - max, 'more entry', 'more entries');
  return [...entries.slice(0, max), [row(' ', [`… and ${rest}; -v lists all`])]];
}

/** What the reader can type to learn what is not known. */
export function toFindOut(advice: string | undefined): Cell {
  return aside(advice ? `to find out: ${advice}` : '');
}

/** Adds a cell to the first row of an entry, before its asides. */
export function extendEntry([first, ...details]: Entry, cell: Cell | string): Entry {
  const { sign = ' ', cells = [] } = first ?? {};
  const place = cells.filter(({ kind }) => kind !== 'aside').length;
  return [row(sign, [...cells.slice(0, place), cell, ...cells.slice(place)]), ...details];
}

/** Each sentence that is not empty, with its full stop. */
export function joinSentences(sentences: readonly (string | false | undefined)[]): string {
  return sentences.flatMap((sentence) => (sentence ? `${sentence}.` : [])).join(' ');
}
