/**
 * The lines below a changed task or file, such as `state  present → latest` or `+ dim=40`, and how long values are
 * cut to fit on one.
 */
import { shorten } from '../../base/text/shorten.js';
import { escapeControls } from '../../base/text/terminal.js';
import { lastOfEach } from '../../base/data/distinct.js';

export interface ChangeLine {
  /** `+` added, `-` removed, `~` changed, `?` uncertain, `x` failing, `@` a title, and a space for none. */
  readonly sign: '+' | '-' | '~' | '?' | 'x' | '@' | ' ';
  readonly text: string;
  /** The argument or keyword of a task that it is about. */
  readonly key?: string | undefined;
  /** For a line with an old and a new value: its text without the old one. */
  readonly newText?: string | undefined;
  /** True if the text is a sentence of ours and no value, so that it may be wrapped. */
  readonly isRemark?: boolean | undefined;
}

export function remarkLine(text: string): ChangeLine {
  return { ...line(' ', [text]), isRemark: true };
}

export function arrowLine(label: string, old: string, current: string): ChangeLine {
  return {
    ...line(' ', [label, `${old} → ${current}`]),
    newText: line(' ', [label, current]).text,
  };
}

/** Says how the `when` of a task changes. */
export function conditionLine(text: string): ChangeLine {
  return { ...line(' ', [text]), key: 'when' };
}

/** Joins the parts that are not empty with two spaces, and escapes control characters. */
export function line(sign: ChangeLine['sign'], parts: readonly string[]): ChangeLine {
  return { sign, text: escapeControls(parts.filter((part) => part !== '').join('  ')) };
}

export function distinctLines(lines: readonly ChangeLine[]): readonly ChangeLine[] {
  return lastOfEach(lines, (entry) => entry.sign + entry.text);
}

export const maxValueLength = 120;

/** Up to this length of both values together, a change is printed whole and not in parts. */
export const maxShortChange = 60;

/** The length of the common text that is kept before a difference, and after one that another follows. */
const leadLength = 30;
const trailLength = 12;

/** Two differences count as separate if a common text of this length, a *gap*, lies between them. */
const gapLength = 50;
/** A gap is searched only this far behind a difference. */
const maxSearched = 4000;

/** Returns both strings. Long ones are cut to the parts around their first three differences. */
export function contrast(old: string, current: string): readonly [string, string] {
  if (old.length <= maxValueLength && current.length <= maxValueLength) return [old, current];
  return cutAround([old, current], 3);
}

/**
 * Keeps the text around the first difference of two strings, and calls itself for up to `maxPlaces` differences in
 * all. Take two long strings that differ in `port=80` and, behind a gap, in `tls=no`. This call keeps `leadLength`
 * characters before the `80`, and all from there to `trailLength` characters into the gap. The next call gets the rest,
 * and starts its result with `…` and the `leadLength` characters before the `no`.
 */
function cutAround(texts: readonly [string, string], maxPlaces: number): readonly [string, string] {
  const [old, current] = texts;
  let commonLength = 0;
  while (commonLength < old.length && old[commonLength] === current[commonLength]) commonLength++;
  const from = Math.max(0, commonLength - leadLength);
  const cut = (text: string): string =>
    shorten(from === 0 ? text : `…${text.slice(from)}`, maxValueLength);
  const gap = maxPlaces > 1 ? findGap(old, current, commonLength) : undefined;
  if (gap === undefined) return [cut(old), cut(current)];
  // Both texts are split inside the gap. The part before it is cut here, and the part after it by the next call.
  const rest = cutAround([old.slice(gap[0]), current.slice(gap[1])], maxPlaces - 1);
  // The rest starts with its own `…`, so one at the end of the first part is dropped.
  const join = (side: 0 | 1): string =>
    cut(texts[side].slice(0, gap[side])).replace(/…$/, '') + rest[side];
  return [join(0), join(1)];
}

/**
 * Finds the first gap after `start`, and returns where to cut both strings inside it. Undefined if no further
 * difference follows.
 */
function findGap(
  old: string,
  current: string,
  start: number,
): readonly [number, number] | undefined {
  const searched = current.slice(start, start + maxSearched);
  const last = Math.min(old.length, start + maxSearched) - gapLength;
  // Maps each text of `gapLength` characters in the new string to the place where it first starts. The loop runs
  // backwards, so that an earlier place replaces a later one.
  const starts = new Map<string, number>();
  for (let index = searched.length - gapLength; index >= 0; index--)
    starts.set(searched.slice(index, index + gapLength), start + index);
  for (let index = start; index <= last; index++) {
    const indexInNew = starts.get(old.slice(index, index + gapLength));
    if (indexInNew === undefined) continue;
    const isRestEqual = old.slice(index) === current.slice(indexInNew);
    return isRestEqual ? undefined : [index + trailLength, indexInNew + trailLength];
  }
  return undefined;
}
