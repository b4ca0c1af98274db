/**
 * Lists the changed lines of a file or argument as the host gets them, with `-` for the old and `+` for the new
 * side. A value that may not be shown stays as its code. If that is all that changes in a line, the line is printed
 * once, with `~`:
 *
 *     - port = 80
 *     + port = 8080
 *     ~ password = {{ db_password }}
 *
 * `hide-lines.ts` decides what is hidden.
 */
import type { Segment } from '../../analysis/host-files/model.js';
import { pushAll, addIfNew, itemAt } from '../../base/data/arrays.js';
import { shorten } from '../../base/text/shorten.js';
import { escapeControls } from '../../base/text/terminal.js';
import { inputsOf, listInputs } from '../../formats/jinja/template-files.js';
import { mapBoth, otherOf, sideKeys, type Both } from '../model/both.js';
import { contrast, type ChangeLine } from '../model/change-line.js';
import { compareLines, type ChangedLine } from './file-lines.js';
import { createContextFinder, maxWidth, type Context } from './line-context.js';
import type { HidingRules } from './hiding-rules.js';
import { listExposedSides } from './replaced-lines.js';
import {
  createLinePrinter,
  createValueTest,
  isWritten,
  openSide,
  type ShownLine,
  type FileSide,
  type ValueTest,
} from './hide-lines.js';
import { splitBy } from '../model/lists.js';
import { nameSome } from '../../base/text/some-names.js';

interface Published {
  readonly lines: readonly ChangeLine[];
  /** Names the variables that have changed behind hidden values, as in "db_password changed (not shown)". May be empty. */
  readonly hiddenRemark: string;
}

/** After this many lines, the rest of a change is only counted. */
const maxLines = 40;

/** A changed line that is longer than `maxWhole` is cut around its differences. */
export function publishLines(
  contents: Both<readonly Segment[]>,
  given: HidingRules,
  maxWhole = maxWidth,
): Published {
  // A side is *exposed* if it lacks a secret that the other side reads, and so may have that secret as plain text.
  const exposed = listExposedSides(mapBoth(contents, inputsOf));
  const hiding = { ...given, redactedSides: new Set([...given.redactedSides, ...exposed]) };
  const sides = mapBoth(contents, (segments) => openSide(segments, hiding.isCommand));
  // Where a secret comes or goes, a line that only moves may hold its plain text, so moved lines are left out.
  const all = compareLines(
    mapBoth(sides, ({ lines }) => lines),
    hiding.redactedSides.size > 0,
  );
  const shows = mapBoth(sides, (_side, key) => createValueTest(sides[otherOf(key)], key, hiding));

  const changed = collapseHiddenValues(all, sides, shows);
  const show = createLinePrinter(sides, all, shows, hiding);
  const findContext = mapBoth(sides, ({ lines: ofSide }) => createContextFinder(ofSide, hiding));
  const hiddenNames = new Set<string>();
  /** Notes the variables behind the hidden values of a line, if the other side does not read the same text. */
  const noteHidden = ({ key, hidden }: ShownLine): void => {
    for (const { name, text } of listInputs(hidden.map(({ inputs }) => inputs)).filter(isWritten))
      if (name !== '' && !sides[otherOf(key)].read().has(text))
        hiddenNames.add(name.replace(/\[\d+\]$/, ''));
  };
  const lines: ChangeLine[] = [];
  const joinedTexts = new Set<string>();
  let previous: Context = { text: '', isInBranch: false };
  let shownCount = 0;
  // A hunk is a run of changed lines with no unchanged line between them.
  for (const hunk of splitBy(changed, (edited) => edited.hunk)) {
    if (lines.length >= maxLines) break;
    const context = findContext[hunk[0].key](hunk[0].index);
    // An ellipsis ends a branch, so that the lines after it do not seem to be in it.
    if (context.text !== previous.text && (context.text !== '' || previous.isInBranch))
      lines.push({ sign: ' ', text: escapeControls(context.text) || '…' });
    previous = context;
    const firstLines = sideKeys.flatMap((key) =>
      hunk.filter((edited) => edited.key === key).slice(0, maxLines / 2),
    );
    shownCount += firstLines.length;
    const shown = joinAlike(firstLines.map(show), joinedTexts, maxWhole, noteHidden);
    // The lines of a hunk are sorted by their signs.
    for (const sign of '-+~')
      pushAll(
        lines,
        shown.filter((edited) => edited.sign === sign),
      );
  }
  if (shownCount < changed.length)
    lines.push({ sign: ' ', text: `… and ${changed.length - shownCount} more` });
  const hiddenRemark =
    hiddenNames.size === 0 ? '' : `${nameSome(hiddenNames, 4)} changed (not shown)`;
  return { lines, hiddenRemark };
}

/** Of the lines that one hidden value fills alone, such as those of a key file, this keeps only the first. */
function collapseHiddenValues(
  changed: readonly ChangedLine[],
  sides: Both<FileSide>,
  shows: Both<ValueTest>,
): readonly ChangedLine[] {
  const seen = new Set<Segment>();
  return changed.filter(({ key, index }) => {
    const [piece, next] = itemAt(sides[key].lines, index).pieces;
    if (piece?.segment.kind !== 'value' || next !== undefined) return true;
    return shows[key](piece.segment, piece) || addIfNew(seen, piece.segment);
  });
}

/**
 * Gives the lines of one hunk their signs. Two lines that look the same, because they differ only in a hidden value,
 * become one with `~`, and `noteHidden` is called for both. `joined` has the texts of the earlier such lines, which
 * are not repeated.
 */
function joinAlike(
  lines: readonly ShownLine[],
  joined: Set<string>,
  maxWhole: number,
  noteHidden: (line: ShownLine) => void,
): readonly ChangeLine[] {
  const texts = mapBoth({ old: lines, new: lines }, (all, key) =>
    all.flatMap((line) => (line.key === key ? line.text : [])),
  );
  return lines.flatMap((line): ChangeLine | [] => {
    const { key, text, hidden } = line;
    const others = texts[otherOf(key)];
    // A hidden value with several lines gets a `~` too, since one line of code stands for all of them.
    if (others.includes(text) || hidden.some((value) => value.text.trim().includes('\n'))) {
      noteHidden(line);
      return addIfNew(joined, text) ? { sign: '~', text: escapeLine(text) } : [];
    }
    // A long line is cut where it differs from its counterpart: the line with the same start, or in the same position.
    const start = text.slice(0, maxWhole / 2);
    const similar =
      others.length === texts[key].length
        ? undefined
        : others.find((other) => other.startsWith(start));
    const counterpart = similar ?? others[texts[key].indexOf(text)];
    const sign = key === 'old' ? '-' : '+';
    return counterpart === undefined || text.length <= maxWhole
      ? { sign, text: escapeLine(text) }
      : { sign, text: escapeLine(contrast(text, counterpart)[0], Infinity) };
  });
}

function escapeLine(text: string, width = maxWidth): string {
  return escapeControls(shorten(text.replaceAll('\t', '    '), width));
}
