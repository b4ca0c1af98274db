/** One line of a diff, and how long values are cut to fit it. */
import { shorten } from '../../base/text/shorten.js';
import { escapeControls } from '../../base/text/terminal.js';

export interface ChangeLine {
  readonly sign: '+' | '-' | '~' | '?' | '@' | ' ';
  readonly text: string;
}

/** Lines that belong together. */
export type Block = readonly ChangeLine[];

export interface DiffSection {
  readonly title: string;
  /** The number of differences. A section without any has a `label` in their place. */
  readonly count: number;
  readonly label?: string;
  readonly blocks: readonly Block[];
}

export function line(sign: ChangeLine['sign'], parts: readonly string[]): ChangeLine {
  return { sign, text: escapeControls(parts.filter((part) => part !== '').join('  ')) };
}

export const maxValueLength = 120;

/** Up to this length of both values together, a change is printed whole and not in parts. */
export const maxShortChange = 60;

/** Returns both strings. Long ones are cut to the part around their first difference. */
export function contrast(old: string, current: string): readonly [string, string] {
  if (old.length <= maxValueLength && current.length <= maxValueLength) return [old, current];
  let commonLength = 0;
  while (commonLength < old.length && old[commonLength] === current[commonLength]) commonLength++;
  const from = Math.max(0, commonLength - 30);
  const cut = (text: string): string =>
    shorten(from === 0 ? text : `…${text.slice(from)}`, maxValueLength);
  return [cut(old), cut(current)];
}

export function listSome(names: readonly string[], max = 2): string {
  const rest = names.length > max ? ` and ${names.length - max} more` : '';
  return names.slice(0, max).join(', ') + rest;
}
