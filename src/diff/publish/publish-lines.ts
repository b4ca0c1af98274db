/** The changed lines of a file or argument, as the host gets them. A value that is hidden stays `{{ … }}`. */
import type { Input, Segment } from '../../analysis/host-files/model.js';
import { pushAll, addIfNew } from '../../base/data/arrays.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { once, oncePerObject } from '../../base/data/memo.js';
import { redactRanges, restNote } from '../../base/secrecy/redact-text.js';
import { redacted } from '../../base/secrecy/secrecy.js';
import { shorten } from '../../base/text/shorten.js';
import { escapeControls } from '../../base/text/terminal.js';
import { inputsOf, listInputs } from '../../formats/jinja/template-files.js';
import { readsSecret, showCode } from '../../query/render/show-content.js';
import { mapBoth, otherOf, sideKeys, type Both } from '../model/both.js';
import { contrast, type ChangeLine } from '../model/change-line.js';
import type { SideKey } from '../model/model.js';
import {
  compareLines,
  splitLines,
  type ChangedLine,
  type FileLine,
  type Piece,
} from './file-lines.js';
import { createBranchFinder } from './find-branch.js';
import { losesNoSecret, splitWords, type Successor } from './lost-words.js';
import { obstacleOf } from '../../analysis/templates/obstacles.js';
import type { Publicity } from './publicity.js';
import { listExposedSides } from './replaced-lines.js';

interface Published {
  readonly lines: readonly ChangeLine[];
  /** The inputs that have changed behind what stays as it is written. */
  readonly hiddenChanges: readonly string[];
}

/** Of a longer change, the rest is counted. */
const maxLines = 40;
const maxWidth = 200;

type Value = Extract<Segment, { kind: 'value' }>;

/** What stands above a line: the heading of its section, and the undecided branch around it. Either may be empty. */
type Context = Readonly<Record<'heading' | 'branch', string>>;

interface FileSide {
  readonly lines: readonly FileLine[];
  /** The texts of all that it has read. */
  readonly read: () => ReadonlySet<string>;
  readonly outlines: () => ReadonlySet<string>;
  readonly templates: () => ReadonlySet<string>;
}

/** A changed line that is longer than `maxWhole` is cut around its differences. */
export function publishLines(
  contents: Both<readonly Segment[]>,
  given: Publicity,
  maxWhole = maxWidth,
): Published {
  const exposed = listExposedSides(mapBoth(contents, inputsOf));
  const publicity = { ...given, redactedSides: new Set([...given.redactedSides, ...exposed]) };
  const sides = mapBoth(contents, (segments) => openSide(segments, publicity.isCommand));
  // Where a secret comes or goes, a line that only moves may hold its plain text.
  const all = compareLines(
    mapBoth(sides, ({ lines }) => lines),
    publicity.redactedSides.size > 0,
  );
  const shows = mapBoth(sides, (_own, key) => createValueTest(sides[otherOf(key)], key, publicity));
  const [hiddenChanges, joined] = [new Set<string>(), new Set<string>()];
  const values = new Set<Segment>();
  // One line stands for all that a hidden value fills.
  const changed = all.filter(({ key, index }) => {
    const [piece, other] = sides[key].lines[index]?.pieces ?? [];
    if (piece?.segment.kind !== 'value' || other !== undefined || shows[key](piece.segment, piece))
      return true;
    return addIfNew(values, piece.segment);
  });
  const show = createLinePrinter(sides, all, shows, publicity);
  const lines: ChangeLine[] = [];
  const findContext = mapBoth(sides, ({ lines: ofSide }) => createContextFinder(ofSide, publicity));
  let [before, shownCount]: [Context, number] = [{ heading: '', branch: '' }, 0];
  for (const hunk of groupedBy(changed, (edited) => edited.hunk).values()) {
    if (lines.length >= maxLines) break;
    const context = findContext[hunk[0].key](hunk[0].index);
    const above = showContext(context);
    // The lines after a branch must not seem to be in it.
    if (above !== showContext(before) && (above !== '' || before.branch !== ''))
      lines.push({ sign: ' ', text: escapeControls(above) || '…' });
    const first = sideKeys.flatMap((key) =>
      hunk.filter((edited) => edited.key === key).slice(0, maxLines / 2),
    );
    [before, shownCount] = [context, shownCount + first.length];
    const shown = joinAlike(first.map(show), joined, maxWhole, ({ key, hidden }) => {
      for (const input of listInputs(hidden.map(({ inputs }) => inputs)).filter(isWritten))
        if (input.name !== '' && !sides[otherOf(key)].read().has(input.text))
          hiddenChanges.add(input.name.replace(/\[\d+\]$/, ''));
    });
    for (const sign of '-+~')
      pushAll(
        lines,
        shown.filter((edited) => edited.sign === sign),
      );
  }
  if (shownCount < changed.length)
    lines.push({ sign: ' ', text: `… and ${changed.length - shownCount} more` });
  return { lines, hiddenChanges: [...hiddenChanges] };
}

/** Whether the text of a value may be shown on a line. */
type ValueTest = (value: Value, piece: Piece) => boolean;

function createLinePrinter(
  sides: Both<FileSide>,
  changed: readonly ChangedLine[],
  shows: Both<ValueTest>,
  { redactedSides, hideCopies, noteHidden }: Publicity,
): (line: ChangedLine) => ShownLine {
  const successors = mapBoth(sides, ({ lines }, key) =>
    once(() => {
      const ofSide = changed.flatMap((line) => (line.key === key ? (lines[line.index] ?? []) : []));
      return toSuccessor(lines, ofSide, shows[key]);
    }),
  );
  return ({ key, index }) => {
    const fileLine = sides[key].lines[index] ?? { text: '', pieces: [] };
    const { text: withCopies, hidden } = hideValues(fileLine, shows[key]);
    const text = hideCopies[key](withCopies);
    const mayBeSecret =
      redactedSides.has(key) &&
      /\w/.test(fileLine.text) &&
      !sides[otherOf(key)].outlines().has(outlineOf(fileLine)) &&
      !onlyLacksValue(fileLine, sides[otherOf(key)]) &&
      !losesNoSecret(withCopies.replaceAll(redacted, ''), successors[otherOf(key)]());
    if (mayBeSecret || text !== withCopies) noteHidden(key);
    if (mayBeSecret) return { key, text: redacted, hidden };
    const hidesRest = fileLine.pieces.some(({ secrets }) => secrets.some(({ isRest }) => isRest));
    return { key, text: hidesRest ? text + restNote : text, hidden };
  };
}

/** A line without its secrets, and with the code in place of each value that may not be shown. */
function hideValues({ pieces }: FileLine, shows: ValueTest): Omit<ShownLine, 'key'> {
  const hidden = pieces.flatMap((piece) =>
    piece.segment.kind === 'value' && !shows(piece.segment, piece) ? piece.segment : [],
  );
  return { text: pieces.map((piece) => textOfPiece(piece, hidden)).join(''), hidden };
}

function openSide(segments: readonly Segment[], isCommand: boolean | undefined): FileSide {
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

/** The words of a side that may be shown, for the lines that the other side loses. */
function toSuccessor(
  lines: readonly FileLine[],
  changed: readonly FileLine[],
  shows: ValueTest,
): Successor {
  const listWords = (line: FileLine): readonly string[] => splitWords(hideValues(line, shows).text);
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
    labels: new Set(lines.length === 0 ? [''] : labels),
  };
}

/** A line as the template has it. The name of a variable that has no value is left out, since it is no secret. */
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
  return redactRanges(
    text,
    secrets.map(({ start, end }) => ({ start, end })),
  );
}

/** A side that may have the plain text of a secret shows only the values that the other side reads too. */
function createValueTest(other: FileSide, key: SideKey, publicity: Publicity): ValueTest {
  const isHidden = (input: Input): boolean =>
    publicity.isSecret(input) ||
    (isWritten(input) &&
      (publicity.hideCopies[key](input.text) !== input.text ||
        (publicity.redactedSides.has(key) && !other.read().has(input.text))));
  const isShown = oncePerObject(
    (value: Value) => !readsSecret(value) && !listInputs(value.inputs).some(isHidden),
  );
  return (value, { secrets }) => secrets.length === 0 && isShown(value);
}

/** Whether an input is a value or a file that someone has written. */
function isWritten({ kind }: Input): boolean {
  return kind === 'string' || kind === 'scalar' || kind === 'file';
}

/** Returns a function that gives what is printed above a changed line. Call it with rising indexes. */
function createContextFinder(
  lines: readonly FileLine[],
  { namesBranches, redactedSides }: Publicity,
): (index: number) => Context {
  const findHeading = createHeadingFinder(lines);
  const findBranch =
    namesBranches === true && redactedSides.size === 0 ? createBranchFinder(lines) : () => '';
  return (index) => ({ heading: findHeading(index), branch: shorten(findBranch(index), maxWidth) });
}

function showContext({ heading, branch }: Context): string {
  return [heading, branch].filter(Boolean).join(' ');
}

/** Returns a function that gives the last heading of an INI section before a line. Call it with rising indexes. */
function createHeadingFinder(lines: readonly FileLine[]): (index: number) => string {
  let [next, heading] = [0, ''];
  return (index) => {
    for (; next <= index; next++) {
      const { text = '', pieces = [] } = lines[next] ?? {};
      const isPlain = pieces.every(
        ({ segment, secrets }) => segment.kind === 'text' && secrets.length === 0,
      );
      if (/^\s*\[[\w .:"-]{1,60}\]\s*$/.test(text)) heading = isPlain && next < index ? text : '';
    }
    return heading;
  };
}

interface ShownLine {
  readonly key: SideKey;
  readonly text: string;
  readonly hidden: readonly Value[];
}

/** Lines that differ only in what is hidden become one. `noteHidden` is called for these. */
function joinAlike(
  lines: readonly ShownLine[],
  joined: Set<string>,
  maxWhole: number,
  noteHidden: (line: ShownLine) => void,
): readonly ChangeLine[] {
  const byKey = groupedBy(lines, ({ key }) => key);
  const texts = mapBoth({ old: byKey.get('old') ?? [], new: byKey.get('new') ?? [] }, (ofSide) =>
    ofSide.map(({ text }) => text),
  );
  return lines.flatMap((line): ChangeLine | [] => {
    const { key, text, hidden } = line;
    const others = texts[otherOf(key)];
    if (others.includes(text) || hidden.some((value) => value.text.trim().includes('\n'))) {
      noteHidden(line);
      return addIfNew(joined, text) ? { sign: '~', text: escapeLine(text) } : [];
    }
    const start = text.slice(0, maxWhole / 2);
    const counterpart =
      others.length === texts[key].length
        ? others[texts[key].indexOf(text)]
        : (others.find((other) => other.startsWith(start)) ?? others[texts[key].indexOf(text)]);
    const sign = key === 'old' ? '-' : '+';
    return counterpart === undefined || text.length <= maxWhole
      ? { sign, text: escapeLine(text) }
      : { sign, text: escapeLine(contrast(text, counterpart)[0], Infinity) };
  });
}

function escapeLine(text: string, width = maxWidth): string {
  return escapeControls(shorten(text.replaceAll('\t', '    '), width));
}

/** Whether some code is only made of names, such as `site.port` or `hostvars[item].port`. */
function isBarePath(code: string): boolean {
  return /^[A-Za-z_]\w*(?:\.[A-Za-z_]\w*|\[[A-Za-z_]\w*\])*$/.test(code.trim());
}
