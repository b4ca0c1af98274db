/** Applies text edits and maps offsets across them. */
import { memo } from '../data/memo.js';
import type { Span } from './source.js';
import { countBefore } from '../data/arrays.js';

/** Replaces the span with `text`. */
export interface TextEdit extends Span {
  readonly text: string;
}

/** Applies `edits`, which must be sorted and must not overlap. */
export function edited(text: string, edits: readonly TextEdit[]): string {
  let offset = 0;
  let after = '';
  for (const edit of edits) {
    after += text.slice(offset, edit.start) + edit.text;
    offset = edit.end;
  }
  return after + text.slice(offset);
}

const startsByEdits = new WeakMap<readonly TextEdit[], readonly number[]>();

/**
 * Maps an offset in the edited text back to the original. An offset inside a replacement maps to
 * the start of the replaced range.
 */
export function offsetBefore(edits: readonly TextEdit[], offset: number): number {
  const starts = memo(startsByEdits, edits, startsAfter);
  const low = countBefore(starts, (start) => start <= offset);
  const edit = edits[low - 1];
  if (edit === undefined) return offset;
  const distance = offset - (starts[low - 1] ?? 0) - edit.text.length;
  return distance < 0 ? edit.start : edit.end + distance;
}

/** Where each edit starts in the edited text. */
function startsAfter(edits: readonly TextEdit[]): number[] {
  let growth = 0;
  return edits.map(({ start, end, text }) => {
    const newStart = start + growth;
    growth += text.length - (end - start);
    return newStart;
  });
}
