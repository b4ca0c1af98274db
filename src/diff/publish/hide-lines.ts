/**
 * Decides what a review shows of each changed line of a file or argument. Three things are hidden:
 * - A value that reads a secret stays as its code, as in `password = {{ db_password }}`.
 * - A secret that is recognised in plain text becomes `<redacted>`.
 * - A whole line becomes `<redacted>` if it may have the plain text of a secret of the other side. When `pin 1234`
 *   becomes `pin {{ vault_pin }}`, the old line is hidden. `redactedSides` has the sides on which that can happen.
 */
import type { Input, Segment } from '../../analysis/host-files/model.js';
import { once, oncePerObject } from '../../base/data/memo.js';
import { redactRanges, restNote } from '../../base/secrecy/redact-text.js';
import { redacted } from '../../base/secrecy/secrecy.js';
import { inputsOf, listInputs } from '../../formats/jinja/template-files.js';
import { readsSecret, showCode } from '../../query/render/show-content.js';
import { mapBoth, otherOf, type Both } from '../model/both.js';
import type { SideKey } from '../model/model.js';
import { splitLines, type ChangedLine, type FileLine, type Piece } from './file-lines.js';

import { losesSecret, splitWords, type Successor } from './lost-words.js';
import { obstacleOf } from '../../analysis/templates/obstacles.js';
import type { HidingRules } from './hiding-rules.js';
import { itemAt } from '../../base/data/arrays.js';

type Value = Extract<Segment, { kind: 'value' }>;

/**
 * The content of a file on one side. Each line has *pieces*, and each piece belongs to a *segment* of the content:
 * plain text, the value of a `{{ … }}`, a *hole* whose value only a run knows, or an undecided (`open`) `if` or `for`.
 */
export interface FileSide {
  readonly lines: readonly FileLine[];
  /** The texts of the *inputs*, which are the variables and files that the content has read. */
  readonly read: () => ReadonlySet<string>;
  /** The lines with code in place of their values: `port = {{ port }}` for `port = 80`. */
  readonly outlines: () => ReadonlySet<string>;
  /** Like `outlines`, with code in place of the holes too, so that a line stays the same if `port` gets undefined. */
  readonly templates: () => ReadonlySet<string>;
}

export interface ShownLine {
  readonly key: SideKey;
  readonly text: string;
  /** The values that stay as their code. */
  readonly hidden: readonly Value[];
}

/** Whether the text of a value may be shown on a line. */
export type ValueTest = (value: Value, piece: Piece) => boolean;

/** Returns a function that gives the text of a changed line without its secrets. */
export function createLinePrinter(
  sides: Both<FileSide>,
  changed: readonly ChangedLine[],
  shows: Both<ValueTest>,
  { redactedSides, hideCopies, noteHidden }: HidingRules,
): (line: ChangedLine) => ShownLine {
  // The words that each side shows, against which the changed lines of the other side are checked.
  const shownWords = mapBoth(sides, ({ lines }, key) =>
    once(() => {
      const changedOnSide = changed
        .filter((line) => line.key === key)
        .map(({ index }) => itemAt(lines, index));
      return collectShownWords(lines, changedOnSide, shows[key]);
    }),
  );
  return ({ key, index }) => {
    const fileLine = itemAt(sides[key].lines, index);
    const { text: withoutValues, hidden } = hideValues(fileLine, shows[key]);
    // `hideCopies` redacts each copy of a plain text that the change replaces with a secret, or the reverse.
    const text = hideCopies[key](withoutValues);
    // `losesSecret` looks for a word such as `1234`, which may be a secret and which the other side does not show.
    const mayBeSecret =
      redactedSides.has(key) &&
      hasOwnPlainText(fileLine, sides[otherOf(key)]) &&
      losesSecret(withoutValues.replaceAll(redacted, ''), shownWords[otherOf(key)]());
    // `noteHidden` lets the review say that it hides lines of this side.
    if (mayBeSecret || text !== withoutValues) noteHidden(key);
    if (mayBeSecret) return { key, text: redacted, hidden };
    // The end of a secret with `isRest` is unclear, so it may hide the rest of a command. A note then says so.
    const hidesRest = fileLine.pieces.some(({ secrets }) => secrets.some(({ isRest }) => isRest));
    return { key, text: hidesRest ? text + restNote : text, hidden };
  };
}

/** False if a line has no word, or differs from a line of the other side only in its values, defined or not. */
function hasOwnPlainText(line: FileLine, other: FileSide): boolean {
  return (
    /\w/.test(line.text) && !other.outlines().has(outlineOf(line)) && !onlyLacksValue(line, other)
  );
}

/** A line without its secrets, and with the code in place of each value that may not be shown. */
function hideValues({ pieces }: FileLine, shows: ValueTest): Omit<ShownLine, 'key'> {
  const hidden = pieces.flatMap((piece) =>
    piece.segment.kind === 'value' && !shows(piece.segment, piece) ? piece.segment : [],
  );
  return { text: pieces.map((piece) => textOfPiece(piece, hidden)).join(''), hidden };
}

export function openSide(segments: readonly Segment[], isCommand: boolean | undefined): FileSide {
  const lines = splitLines(segments, isCommand);
  return {
    lines,
    read: once(
      () =>
        new Set(
          listInputs(inputsOf(segments))
            .filter(isWritten)
            .map(({ text }) => text),
        ),
    ),
    outlines: once(() => new Set(lines.map(outlineOf))),
    templates: once(() => new Set(lines.map(templateOf))),
  };
}

/**
 * Collects the words of a side that may be shown. `losesSecret` compares a line of the other side with them, to find a
 * word that has gone and may be a secret.
 */
function collectShownWords(
  lines: readonly FileLine[],
  changed: readonly FileLine[],
  shows: ValueTest,
): Successor {
  const listWords = (line: FileLine): readonly string[] => splitWords(hideValues(line, shows).text);
  // A label is the last shown word before a piece that is not shown, such as `pin` in `pin {{ vault_pin }}`.
  const labels = changed.flatMap(({ pieces }) => {
    let label = '';
    return pieces.flatMap((piece) => {
      const { segment, text } = piece;
      const isShown =
        segment.kind === 'text' || (segment.kind === 'value' && shows(segment, piece));
      if (isShown) label = splitWords(text).at(-1) ?? label;
      return isShown ? [] : label;
    });
  });
  return {
    words: new Set(lines.flatMap(listWords)),
    changedWords: new Set(changed.flatMap(listWords)),
    // The empty label stands for the start of a line. If this side is empty, any line may have become a secret.
    labels: new Set(lines.length === 0 ? [''] : labels),
  };
}

/**
 * A line with the code in place of each value, such as `port = {{ port }}`. A hole that only names a variable is left
 * empty, since a name is no secret.
 */
function outlineOf({ pieces }: FileLine): string {
  return pieces
    .map(({ text, segment }) => {
      if (segment.kind === 'hole' && isBarePath(segment.written)) return '⟦⟧';
      return segment.kind === 'value' ? `{{ ${segment.written} }}` : text;
    })
    .join('');
}

/** Like the outline, but the same whether an expression has a value or is a hole. */
function templateOf({ pieces }: FileLine): string {
  return pieces
    .map(({ text, segment }) => ('written' in segment ? `{{ ${segment.written} }}` : text))
    .join('');
}

/** Whether a line reads a name that is not defined, and has no new text that could be the plain text of a secret. */
function onlyLacksValue(line: FileLine, other: FileSide): boolean {
  const segments = line.pieces.map(({ segment }) => segment);
  return (
    segments.some(isUndefined) &&
    (segments.every(isUndefinedName) || other.templates().has(templateOf(line)))
  );
}

function isUndefined(segment: Segment): boolean {
  return segment.kind === 'hole' && obstacleOf(segment.unknown).kind === 'undefined';
}

/** Whether a segment is nothing but a name that is not defined, and so has no value to hide. */
export function isUndefinedName(segment: Segment): boolean {
  return segment.kind === 'hole' && isUndefined(segment) && /^\w+$/.test(segment.written);
}

function textOfPiece({ text, segment, secrets }: Piece, hidden: readonly Value[]): string {
  if (segment.kind === 'hole' || segment.kind === 'open') return showCode(text, secrets.length > 0);
  if (segment.kind === 'value' && hidden.includes(segment)) {
    const code = showCode(segment.written, secrets.length > 0 || readsSecret(segment));
    return segment.isPart === true ? `{{ part of ${code} }}` : `{{ ${code} }}`;
  }
  // A range with `isRest` would add "(rest not shown)" here. That note is added once instead, at the end of the line.
  return redactRanges(
    text,
    secrets.map(({ start, end }) => ({ start, end })),
  );
}

/**
 * Returns the test for whether a value may be shown on the side `key`. A value is hidden if one of its inputs:
 * - is a secret;
 * - has a copy of a plain text that is a secret on the other side, so that `hideCopies` changes it;
 * - is not read by the `other` side, while this side may have the plain text of a secret.
 */
export function createValueTest(other: FileSide, key: SideKey, hiding: HidingRules): ValueTest {
  const isHidden = (input: Input): boolean =>
    hiding.isSecret(input) ||
    (isWritten(input) &&
      (hiding.hideCopies[key](input.text) !== input.text ||
        (hiding.redactedSides.has(key) && !other.read().has(input.text))));
  const isShown = oncePerObject(
    (value: Value) => !readsSecret(value) && !listInputs(value.inputs).some(isHidden),
  );
  return (value, { secrets }) => secrets.length === 0 && isShown(value);
}

/** Whether an input is a value or a file that someone has written. */
export function isWritten({ kind }: Input): boolean {
  return kind === 'string' || kind === 'scalar' || kind === 'file';
}

/** Whether some code is only made of names, such as `site.port` or `hostvars[item].port`. */
function isBarePath(code: string): boolean {
  return /^[A-Za-z_]\w*(?:\.[A-Za-z_]\w*|\[[A-Za-z_]\w*\])*$/.test(code.trim());
}
