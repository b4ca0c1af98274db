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
  /** Names the variables that changed behind hidden values, as in "db_password changed (not shown)". May be empty. */
  readonly hiddenRemark: string;
}

/** After this many lines, the rest of a change is only counted. */
const maxLines = 40;

/**
 * `contents` has the text of each side, as segments of plain text and values. A changed line that is longer than
 * `maxWhole` is cut around its differences.
 */
export function publishLines(
  contents: Both<readonly Segment[]>,
  baseRules: HidingRules,
  maxWhole = maxWidth,
): Published {
  // A side is *exposed* if it lacks a secret that the other side reads, and so may have that secret as plain text.
  const exposed = listExposedSides(mapBoth(contents, inputsOf));
  const hiding = { ...baseRules, redactedSides: new Set([...baseRules.redactedSides, ...exposed]) };
  const sides = mapBoth(contents, (segments) => openSide(segments, hiding.isCommand));
  // Where a secret comes or goes, a line that only moves may hold its plain text, so moved lines are left out.
  const allChanged = compareLines(
    mapBoth(sides, ({ lines }) => lines),
    hiding.redactedSides.size > 0,
  );
  const mayShowValue = mapBoth(sides, (_side, key) =>
    createValueTest(sides[otherOf(key)], key, hiding),
  );

  const changedLines = collapseHiddenValues(allChanged, sides, mayShowValue);
  const printLine = createLinePrinter(sides, allChanged, mayShowValue, hiding);
  const findContext = mapBoth(sides, ({ lines: ofSide }) => createContextFinder(ofSide, hiding));
  const hiddenNames = new Set<string>();
  /**
   * Collects the variables behind the hidden values of a line, if the other side does not read the same text. An index
   * at the end is dropped, so `keys[0]` is noted as `keys`.
   */
  const collectHiddenNames = ({ key, hidden }: ShownLine): void => {
    for (const { name, text } of listInputs(hidden.map(({ inputs }) => inputs)).filter(isWritten))
      if (name !== '' && !sides[otherOf(key)].read().has(text))
        hiddenNames.add(name.replace(/\[\d+\]$/, ''));
  };
  const lines: ChangeLine[] = [];
  const printedWithTilde = new Set<string>();
  let previousContext: Context = { text: '', isInBranch: false };
  let shownCount = 0;
  // A hunk is a run of changed lines with no unchanged line between them.
  for (const hunk of splitBy(changedLines, (edited) => edited.hunk)) {
    if (lines.length >= maxLines) break;
    // The context is printed above a hunk. It names the section of the file and the Jinja branch that the hunk is in.
    const context = findContext[hunk[0].key](hunk[0].index);
    if (needsContextLine(context, previousContext))
      lines.push({ sign: ' ', text: escapeControls(context.text) || '…' });
    previousContext = context;
    // Each side of a hunk may take half of the limit.
    const linesToShow = sideKeys.flatMap((key) =>
      hunk.filter((edited) => edited.key === key).slice(0, maxLines / 2),
    );
    shownCount += linesToShow.length;
    const signedLines = signHunk(
      linesToShow.map(printLine),
      printedWithTilde,
      maxWhole,
      collectHiddenNames,
    );
    // The lines of a hunk are sorted by their signs.
    for (const sign of '-+~')
      pushAll(
        lines,
        signedLines.filter((line) => line.sign === sign),
      );
  }
  if (shownCount < changedLines.length)
    lines.push({ sign: ' ', text: `… and ${changedLines.length - shownCount} more` });
  const hiddenRemark =
    hiddenNames.size === 0 ? '' : `${nameSome(hiddenNames, 4)} changed (not shown)`;
  return { lines, hiddenRemark };
}

/** Whether a hunk gets a line above it: its context, or `…` if that is empty. */
function needsContextLine(context: Context, previous: Context): boolean {
  if (context.text === previous.text) return false;
  // After a hunk in a Jinja branch, the `…` shows that the next lines are no longer in that branch.
  return context.text !== '' || previous.isInBranch;
}

/** Of the lines that one hidden value fills alone, such as those of a key file, this keeps only the first. */
function collapseHiddenValues(
  changed: readonly ChangedLine[],
  sides: Both<FileSide>,
  mayShowValue: Both<ValueTest>,
): readonly ChangedLine[] {
  const hiddenValues = new Set<Segment>();
  return changed.filter(({ key, index }) => {
    const [piece, secondPiece] = itemAt(sides[key].lines, index).pieces;
    if (piece?.segment.kind !== 'value' || secondPiece !== undefined) return true;
    // `addIfNew` is true only for the first line of a value.
    return mayShowValue[key](piece.segment, piece) || addIfNew(hiddenValues, piece.segment);
  });
}

/**
 * Gives the lines of one hunk their signs. Two lines that look the same, because they differ only in a hidden value,
 * become one with `~`, and `collectHiddenNames` is called for both. `printedWithTilde` collects these lines across
 * hunks, so that each is printed once.
 */
function signHunk(
  lines: readonly ShownLine[],
  printedWithTilde: Set<string>,
  maxWhole: number,
  collectHiddenNames: (line: ShownLine) => void,
): readonly ChangeLine[] {
  const textsOf = (key: ShownLine['key']): readonly string[] =>
    lines.flatMap((line) => (line.key === key ? line.text : []));
  const texts = { old: textsOf('old'), new: textsOf('new') };
  return lines.flatMap((line): ChangeLine | [] => {
    const { key, text, hidden } = line;
    const sameSideTexts = texts[key];
    const otherSideTexts = texts[otherOf(key)];
    // A hidden value with several lines gets a `~` too, since one line of code stands for all of them.
    if (otherSideTexts.includes(text) || hidden.some((value) => value.text.trim().includes('\n'))) {
      collectHiddenNames(line);
      return addIfNew(printedWithTilde, text) ? { sign: '~', text: escapeLine(text) } : [];
    }
    // `contrast` cuts a long line around its differences from its counterpart, the line in the same position on the
    // other side. If the sides have different numbers of lines, a line that starts in the same way is preferred.
    const start = text.slice(0, maxWhole / 2);
    const similar =
      otherSideTexts.length === sameSideTexts.length
        ? undefined
        : otherSideTexts.find((other) => other.startsWith(start));
    const counterpart = similar ?? otherSideTexts[sameSideTexts.indexOf(text)];
    const sign = key === 'old' ? '-' : '+';
    return counterpart === undefined || text.length <= maxWhole
      ? { sign, text: escapeLine(text) }
      : { sign, text: escapeLine(contrast(text, counterpart)[0], Infinity) };
  });
}

function escapeLine(text: string, width = maxWidth): string {
  return escapeControls(shorten(text.replaceAll('\t', '    '), width));
}
