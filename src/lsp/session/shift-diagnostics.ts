/** Moves earlier diagnostics to their places in edited files, until new ones have been computed. */
import { oncePerObject } from '../../base/data/memo.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Source, Span } from '../../base/source/source.js';

/** Drops those in a changed range, and in a file for which `currentOf` has no text. */
export function shiftDiagnostics(
  diagnostics: readonly Diagnostic[],
  currentOf: (source: Source) => Source | undefined,
): readonly Diagnostic[] {
  const findChange = oncePerObject((source: Source) => changeOf(source, currentOf(source)));
  const move = (span: Span): Span | undefined => {
    const change = findChange(span.source);
    if (change === undefined) return undefined;
    const { source, from, to, shift } = change;
    if (span.end < from) return { source, start: span.start, end: span.end };
    return span.start >= to
      ? { source, start: span.start + shift, end: span.end + shift }
      : undefined;
  };
  return diagnostics.flatMap((diagnostic) => {
    const span = move(diagnostic.span);
    if (span === undefined) return [];
    const related = diagnostic.related.flatMap((note) => {
      const movedSpan = move(note.span);
      return movedSpan === undefined ? [] : [{ ...note, span: movedSpan }];
    });
    return [{ ...diagnostic, span, related }];
  });
}

/** An edit: the range `from`..`to` was replaced, and everything after it moved by `shift`. */
interface TextChange {
  readonly source: Source;
  readonly from: number;
  readonly to: number;
  readonly shift: number;
}

function changeOf({ text: before }: Source, source: Source | undefined): TextChange | undefined {
  if (source === undefined) return undefined;
  const { text: after } = source;
  if (before === after) return { source, from: before.length + 1, to: before.length, shift: 0 };
  const shorterLength = Math.min(before.length, after.length);
  let from = 0;
  while (from < shorterLength && before.charCodeAt(from) === after.charCodeAt(from)) from++;
  let suffixLength = 0;
  while (
    suffixLength < shorterLength - from &&
    before.charCodeAt(before.length - 1 - suffixLength) ===
      after.charCodeAt(after.length - 1 - suffixLength)
  )
    suffixLength++;
  return { source, from, to: before.length - suffixLength, shift: after.length - before.length };
}
