/**
 * Decides what is shown of the changed lines of a file, because a diff tends to be published. Each
 * `{{ … }}` that reads a string which the change did not touch stays as it is written.
 */
import type { Input, Segment } from '../../analysis/questions/host-files/model.js';
import { pushAll } from '../../base/data/arrays.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo, once, oncePerObject } from '../../base/data/memo.js';
import { redactRanges, restNote } from '../../base/secrecy/redact-text.js';
import { redacted } from '../../base/secrecy/secrecy.js';
import { shorten } from '../../base/text/shorten.js';
import { escapeControls } from '../../base/text/terminal.js';
import { inputsOf, listInputs } from '../../formats/jinja/template-files.js';
import { readsSecret, showCode } from '../../query/render/show-content.js';
import { mapBoth, otherOf, type Both } from '../model/both.js';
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
import { isWritten, openHiddenChanges } from './hidden-changes.js';
import { isCutFrom, losesNoSecret, splitWords, type Successor } from './lost-words.js';
import { withoutMovedLines } from './moved-lines.js';
import { isBarePath } from './written-code.js';
import { obstacleOf } from '../../analysis/templates/obstacles.js';
import type { HideCopies } from './replaced-text.js';

export interface Publicity {
  /** The sides that may have the plain text of a secret of the other one. */
  readonly hiddenSides: ReadonlySet<SideKey>;
  /** True if the change adds, removes or edits encrypted text, whose plain text may be anywhere on a side. */
  readonly editsEncrypted: boolean;
  /** Hides the copies of what a reference to a secret replaces. */
  readonly hideCopies: Both<HideCopies>;
  /** Records that a line of this side was hidden because it may be a secret, so that the review can say so. */
  readonly noteHidden: (key: SideKey) => void;
  /** Whether the changed files have a text more often on this side than on the other. */
  readonly isEdited: (text: string, key: SideKey) => boolean;
  /** Whether the review prints it as the value of a new variable. */
  readonly isNewValue: (input: Input) => boolean;
  /** True for text and Markdown, in which an edited `when` is shown whole, also if it is decided. */
  readonly isForPeople: boolean;
  /** The names of hosts and groups are no secrets. */
  readonly isName: (text: string) => boolean;
  /** Whether any template uses it as a secret, or the review hides it as the value of a variable. */
  readonly isSecret: (input: Input) => boolean;
  /** Whether a string is written in an installed role or collection, which the readers of the review may not have. */
  readonly isInstalled: (input: Input, key: SideKey) => boolean;
  /** True if the text is shell code. */
  readonly isCommand?: boolean;
  /** True if the undecided condition around changed lines is printed above them. */
  readonly namesBranches?: boolean;
}

export interface Published {
  readonly lines: readonly ChangeLine[];
  /** The inputs that have changed behind what stays as it is written. */
  readonly hiddenChanges: readonly string[];
  /** True if there are lines that only move, which are not shown. */
  readonly hasMoved: boolean;
}

/** Of a longer change, the rest is counted. */
const maxLines = 40;
const maxWidth = 200;

type Value = Extract<Segment, { kind: 'value' }>;

/** What stands above a line: the heading of its section, and the undecided branch around it. Either may be empty. */
type Context = Readonly<Record<'heading' | 'branch', string>>;

interface FileSide {
  readonly lines: readonly FileLine[];
  /** The texts of all that it has read, and the text of each name. */
  readonly read: () => {
    readonly texts: ReadonlySet<string>;
    readonly names: ReadonlyMap<string, string>;
  };
  readonly outlines: () => ReadonlySet<string>;
  readonly templates: () => ReadonlySet<string>;
}

/** A changed line that is longer than `maxWhole` is cut around its differences. */
export function publishLines(
  contents: Both<readonly Segment[]>,
  publicity: Publicity,
  maxWhole = maxWidth,
): Published {
  const sides = mapBoth(contents, (segments) => openSide(segments, publicity.isCommand));
  const both = mapBoth(sides, ({ lines }) => lines);
  const aligned = compareLines(both.old, both.new);
  // If the change adds or removes a secret, even a line that is edited in its place may have its plain text.
  const { all, hasMoved } = withoutMovedLines(aligned, both, publicity.hiddenSides.size > 0);
  const shows = mapBoth(sides, (_own, key) => createValueTest(sides[otherOf(key)], key, publicity));
  const [hiddenChanges, joined] = [new Set<string>(), new Set<string>()];
  const listChangedInputs = openHiddenChanges(contents);
  const values = new Set<Segment>();
  // One line stands for all that a hidden value fills.
  const changed = all.filter(({ key, index }) => {
    const [piece, other] = sides[key].lines[index]?.pieces ?? [];
    if (piece?.segment.kind !== 'value' || other !== undefined || shows[key](piece.segment, piece))
      return true;
    return values.size < values.add(piece.segment).size;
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
    const first = (['old', 'new'] as const).flatMap((key) =>
      hunk.filter((edited) => edited.key === key).slice(0, maxLines / 2),
    );
    [before, shownCount] = [context, shownCount + first.length];
    const shown = joinAlike(first.map(show), joined, maxWhole, ({ key, hidden }) => {
      for (const name of listChangedInputs(hidden, key)) hiddenChanges.add(name);
    });
    for (const sign of '-+~')
      pushAll(
        lines,
        shown.filter((edited) => edited.sign === sign),
      );
  }
  if (shownCount < changed.length)
    lines.push({ sign: ' ', text: `… and ${changed.length - shownCount} more` });
  return { lines, hiddenChanges: [...hiddenChanges], hasMoved };
}

/** Whether the text of a value may be shown on a line. */
type ValueTest = (value: Value, piece: Piece) => boolean;

function createLinePrinter(
  sides: Both<FileSide>,
  changed: readonly ChangedLine[],
  shows: Both<ValueTest>,
  { hiddenSides, hideCopies, noteHidden }: Publicity,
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
      hiddenSides.has(key) &&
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
  const read = once(() => {
    const inputs = listInputs(inputsOf(segments)).filter(isWritten);
    return {
      names: new Map(inputs.map(({ name, text }) => [name, text])),
      texts: new Set(inputs.map(({ text }) => text)),
    };
  });
  return {
    lines,
    read,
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

function createValueTest(other: FileSide, key: SideKey, publicity: Publicity): ValueTest {
  const isHidden = publicity.hiddenSides.has(key);
  // The items of a list move, so their places do not tell whether they were edited.
  const isReplaced = ({ name, text }: Input): boolean => {
    const successor =
      name === '' || /\[\d+\]/.test(name) ? undefined : other.read().names.get(name);
    if (successor === undefined || other.read().texts.has(text)) return false;
    return !isHidden || !isCutFrom(successor, text);
  };
  const isSecret = (input: Input): boolean =>
    publicity.isSecret(input) ||
    (publicity.isInstalled(input, key) && isTouched(input)) ||
    (isWritten(input) && publicity.hideCopies[key](input.text) !== input.text);
  const isTouched = (input: Input): boolean =>
    isReplaced(input) ||
    (!isHidden && publicity.isEdited(input.text, key)) ||
    (!isHidden && key === 'new' && publicity.isNewValue(input));
  const mayBeShown = (input: Input): boolean => {
    if (input.kind === 'scalar') return !isHidden || other.read().names.has(input.name);
    return (
      input.kind !== 'string' ||
      !/[\p{L}\d]/u.test(input.text) ||
      publicity.isName(input.text) ||
      isTouched(input)
    );
  };
  const test = (segment: Value): boolean => {
    const { value, text } = segment;
    const inputs = listInputs(segment.inputs);
    if (readsSecret(segment) || inputs.some(({ kind }) => kind === 'file')) return false;
    if (inputs.some(isSecret)) return false;
    if (
      typeof value === 'boolean' ||
      publicity.isName(text) ||
      (!isHidden && publicity.isEdited(text, key))
    )
      return true;
    return (
      inputs.some((input) => isWritten(input) && input.text === text && mayBeShown(input)) ||
      inputs.every(mayBeShown)
    );
  };
  const answers = new Map<Value, boolean>();
  const leavesOf = oncePerObject((value: Value) =>
    isDump(value)
      ? groupedBy(listInputs(value.inputs).filter(isWritten), ({ text }) => text.toLowerCase())
      : undefined,
  );
  // Each line of YAML or JSON has at most one value, and can be judged alone.
  const showsLine = (value: Value, text: string): boolean => {
    const [, scalar] =
      /^[\s-]*(?:["']?[\w./-]+["']?: )?["']?(.*?)["']?,? ?$/.exec(text.slice(0, 2 * maxWidth)) ??
      [];
    return (
      leavesOf(value)
        ?.get(scalar?.toLowerCase() ?? '')
        ?.every((input) => input.kind !== 'file' && mayBeShown(input) && !isSecret(input)) === true
    );
  };
  return (value, { secrets, text }) =>
    secrets.length === 0 && (memo(answers, value, test) || showsLine(value, text));
}

function isDump(value: Value): boolean {
  // `{{ settings | to_nice_yaml }}` shows its changed lines, unless it reads a secret.
  return /\bto_(?:nice_)?(?:yaml|json)\b/.test(value.written) && !readsSecret(value);
}

/** Returns a function that gives what is printed above a changed line. Call it with rising indexes. */
function createContextFinder(
  lines: readonly FileLine[],
  { namesBranches, hiddenSides }: Publicity,
): (index: number) => Context {
  const findHeading = createHeadingFinder(lines);
  const findBranch =
    namesBranches === true && hiddenSides.size === 0 ? createBranchFinder(lines) : () => '';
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
      return joined.size < joined.add(text).size ? { sign: '~', text: escapeLine(text) } : [];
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
