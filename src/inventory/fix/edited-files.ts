/**
 * An immutable set of files with unsaved edits. Each round of edits returns a new set, so a fix can
 * be tried and discarded.
 */
import { overlay, type FileRead, type System } from '../../base/platform/system.js';
import { edited, offsetBefore, type TextEdit } from '../../base/source/edits.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo } from '../../base/data/memo.js';
import type { Source, Span } from '../../base/source/source.js';

/** A file and its new text. */
export interface FixedFile {
  /** Its name in messages. */
  readonly name: string;
  /** Absolute, with links resolved. */
  readonly path: string;
  readonly before: string;
  readonly after: string;
}

export interface EditedFiles {
  /** A system that reads the edited files. */
  readonly system: System;
  /**
   * Adds a round of edits. They must refer to the current contents, be sorted within each file, and
   * not overlap.
   */
  withEdits(edits: readonly TextEdit[]): EditedFiles;
  /** Maps the start of a span in an edited file back to the original file, as an empty span. */
  originalSpan(span: Span): Span;
  /** The files whose text differs from the original, in the order of their first edits. */
  changed(): FixedFile[];
}

interface EditedText {
  readonly original: Source;
  readonly text: string;
  readonly rounds: readonly (readonly TextEdit[])[];
}

/** Wraps the files of `disk`, with no edits yet. */
export function editedFiles(disk: System): EditedFiles {
  const realPaths = new Map<string, string>();
  const realPath = (path: string): string => memo(realPaths, path, () => disk.realPath(path));
  return withTexts(overlay(disk, { realPath }), new Map());
}

/** The keys of `texts` are paths with links resolved. */
function withTexts(disk: System, texts: ReadonlyMap<string, EditedText>): EditedFiles {
  const readFile = (path: string): FileRead => {
    const text = texts.get(disk.realPath(path))?.text;
    return text === undefined
      ? disk.readFile(path)
      : { bytes: new TextEncoder().encode(text), stamp: { id: `fixed ${path}`, changedAt: 0 } };
  };
  return {
    system: overlay(disk, {
      readFile,
      kindOf: (path) => disk.kindOf(path) ?? (texts.has(disk.realPath(path)) ? 'file' : undefined),
    }),
    withEdits(edits) {
      const newTexts = new Map(texts);
      for (const [path, round] of groupedBy(edits, ({ source }) => disk.realPath(source.path))) {
        const [{ source }] = round;
        const { original = source, rounds = [] } = texts.get(path) ?? {};
        newTexts.set(path, {
          original,
          text: edited(source.text, round),
          rounds: [...rounds, round],
        });
      }
      return withTexts(disk, newTexts);
    },
    originalSpan(span) {
      const { original = span.source, rounds = [] } =
        texts.get(disk.realPath(span.source.path)) ?? {};
      const start = rounds.reduceRight((offset, round) => offsetBefore(round, offset), span.start);
      return { source: original, start, end: start };
    },
    changed: () =>
      [...texts]
        .map(([path, { original, text }]) => ({
          name: original.name,
          path,
          before: original.text,
          after: text,
        }))
        .filter(({ before, after }) => before !== after),
  };
}
