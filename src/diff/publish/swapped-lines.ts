/**
 * Finds the lines that trade a value between sections. Both sides have all of them, so they look as if they only moved:
 *
 *     [public]             [public]
 *     writable = no    →   writable = yes
 *     [private]            [private]
 *     writable = yes       writable = no
 */
import { groupedBy } from '../../base/data/grouped-by.js';
import { mapBoth, type Both } from '../model/both.js';
import type { ChangedLine, FileLine } from './file-lines.js';
import { splitWords } from './lost-words.js';

/**
 * Returns the indexes of these lines on each side. `edited` are the lines that really come or go. Undefined if any other
 * line moves, or if one stays in its section, since the file is then in another order.
 */
export function findSwappedLines(
  lines: Both<readonly FileLine[]>,
  edited: readonly ChangedLine[],
): Both<ReadonlySet<number>> | undefined {
  const kept = mapBoth(lines, (ofSide, key) => {
    const dropped = new Set(edited.flatMap((line) => (line.key === key ? line.index : [])));
    return ofSide.flatMap(({ text }, index) => (dropped.has(index) ? [] : { text, index }));
  });
  if (kept.old.length !== kept.new.length) return undefined;
  const byText = groupedBy(kept.old, ({ text }) => text);
  const swapped = { old: new Set<number>(), new: new Set<number>() };
  // The swapped texts of the current section. A line that stays, and whose text is unique, starts the next one.
  const section = { old: new Set<string>(), new: new Set<string>() };
  for (const [place, old] of kept.old.entries()) {
    const current = kept.new[place] ?? old;
    if (old.text !== current.text) {
      const staysInSection = section.old.has(current.text) || section.new.has(old.text);
      if (staysInSection || !differInOneWord(old.text, current.text)) return undefined;
      section.old.add(old.text);
      section.new.add(current.text);
      swapped.old.add(old.index);
      swapped.new.add(current.index);
    } else if (byText.get(old.text)?.length === 1 && splitWords(old.text).length > 0) {
      section.old.clear();
      section.new.clear();
    }
  }
  return swapped.old.size === 0 ? undefined : swapped;
}

function differInOneWord(old: string, current: string): boolean {
  const [before, after] = [splitWords(old), splitWords(current)];
  return (
    before.length > 1 &&
    before.length === after.length &&
    before.filter((word, index) => word !== after[index]).length === 1
  );
}
