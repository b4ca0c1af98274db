/**
 * Leaves out the lines that only move, since a secret that we do not recognise may stand in one.
 * A line does not only move if it is edited in its place, as `deny all;` is when it becomes
 * `allow all;` and a new block has `deny all;` too, or if it trades its value with another section.
 */
import { groupedBy } from '../../base/data/grouped-by.js';
import { mapBoth, otherOf, type Both } from '../model/both.js';
import { compareLines, type ChangedLine, type FileLine } from './file-lines.js';
import type { SideKey } from '../model/model.js';
import { splitWords } from './lost-words.js';
import { findSwappedLines } from './swapped-lines.js';

type TextOf = (line: ChangedLine) => string;

/** In a longer hunk, two lines with the same position have nothing to do with each other. */
const maxHunkLength = 40;

/** With `isStrict`, a text that the other side has as often is left out even where it is edited. */
export function withoutMovedLines(
  aligned: readonly ChangedLine[],
  lines: Both<readonly FileLine[]>,
  isStrict: boolean,
): { readonly all: readonly ChangedLine[]; readonly hasMoved: boolean } {
  const textOf: TextOf = ({ key, index }) => lines[key][index]?.text ?? '';
  const edited = findEditedTexts(isStrict ? [] : aligned, textOf);
  const onlyMoves = (line: ChangedLine): boolean => line.isMoved && !edited.has(textOf(line));
  const moved = aligned.filter(onlyMoves);
  const order = mapBoth(lines, (_lines, key) => ofSide(moved, key).map(textOf).join('\n'));
  // If the sides were too different to align, the unchanged lines are listed too.
  const isAligned = aligned.length < lines.old.length + lines.new.length;
  const hasMoved = isAligned ? moved.length > 0 : order.old !== order.new;
  const all = aligned.filter((line) => !onlyMoves(line));
  const swapped = hasMoved && isAligned && !isStrict ? findSwappedLines(lines, all) : undefined;
  return swapped ? { all: withSwapped(lines, all, swapped), hasMoved: false } : { all, hasMoved };
}

/** Aligns the sides again to get the hunks. Each line that is neither edited nor swapped matches the one in its place. */
function withSwapped(
  lines: Both<readonly FileLine[]>,
  edited: readonly ChangedLine[],
  swapped: Both<ReadonlySet<number>>,
): readonly ChangedLine[] {
  const changed = mapBoth(
    swapped,
    (indexes, key) => new Set([...indexes, ...ofSide(edited, key).map(({ index }) => index)]),
  );
  const numbered = mapBoth(lines, (all, key) => {
    let place = 0;
    return all.map((line, index) => ({
      ...line,
      text: changed[key].has(index) ? key : String(place++),
    }));
  });
  return compareLines(numbered.old, numbered.new).filter(({ key, index }) =>
    changed[key].has(index),
  );
}

function ofSide(lines: readonly ChangedLine[], key: SideKey): readonly ChangedLine[] {
  return lines.filter((line) => line.key === key);
}

/** A line counts as edited if a new text with one of its words has the same position in the hunk. */
function findEditedTexts(changed: readonly ChangedLine[], textOf: TextOf): ReadonlySet<string> {
  const edited = new Set<string>();
  for (const hunk of groupedBy(changed, (line) => line.hunk).values()) {
    if (hunk.length > maxHunkLength) continue;
    const sides = { old: ofSide(hunk, 'old'), new: ofSide(hunk, 'new') };
    for (const line of hunk) {
      const counterpart = sides[otherOf(line.key)][sides[line.key].indexOf(line)];
      if (!line.isMoved || counterpart === undefined || counterpart.isMoved) continue;
      const words = new Set(splitWords(textOf(counterpart)));
      if (splitWords(textOf(line)).some((word) => words.has(word))) edited.add(textOf(line));
    }
  }
  return edited;
}
