/** Finds the text in files and arguments that a reference to a secret replaces, or is replaced by. */
import type { Input, Segment } from '../../../ansible/analysis/host-files/model.js';
import { listInputs, type Inputs } from '../../../inventory/expr/template-files.js';
import { mapBoth, otherOf, type Both } from '../both.js';
import { compareLines, splitLines, type FileLine } from '../file-lines.js';
import type { ReplacedText, SideKey } from '../model.js';
import { listLostWords, splitWords } from './lost-words.js';

/** A file, or an argument of a task, on both sides. A side that lacks it has no segments. */
export interface EditedText {
  /** The name of an argument. It is the label of a value that starts its text. */
  readonly label: string;
  readonly contents: Both<readonly Segment[]>;
}

/** The names of the secrets that one side reads and the other does not. The places of secrets in lists do not count. */
export function listOwnSecrets(inputs: Both<Inputs>, key: SideKey): ReadonlySet<string> {
  const { old, new: current } = mapBoth(inputs, listInputs);
  const [ofSide, others] = key === 'old' ? [old, current] : [current, old];
  const namesOf = (list: readonly Input[], ...kinds: Input['kind'][]): ReadonlySet<string> =>
    new Set(list.flatMap(({ kind, name }) => (kinds.includes(kind) ? nameOfSecret(name) : [])));
  // A secret that has become undefined is still read.
  const stillRead = namesOf(others, 'secret', 'unset');
  // An unread vault may set any name that nothing else sets, but that makes no number a secret.
  const unset = namesOf(ofSide, 'unset');
  const scalars = namesOf(others, 'scalar');
  return new Set(
    [...namesOf(ofSide, 'secret')].filter(
      (name) => name !== '' && !stillRead.has(name) && !(unset.has(name) && scalars.has(name)),
    ),
  );
}

function nameOfSecret(name: string): string {
  return name.replaceAll(/\[\d+\]/g, '');
}

interface EditedLine {
  readonly line: FileLine;
  readonly hunk: number;
}

/** A changed line counts as replaced if it stands where a new reference does, or has the same label anywhere. */
export function findReplacedInLines(texts: readonly EditedText[]): readonly ReplacedText[] {
  return (['old', 'new'] as const).flatMap((side) => {
    const withReferences = texts.map((text) => ({
      text,
      references: findReferences(text, otherOf(side)),
    }));
    const labels = new Set(
      withReferences.flatMap(({ references }) => references.map(({ label }) => label)),
    );
    if (labels.size === 0) return [];
    const replaced = withReferences.flatMap(({ text, references }) => {
      const hunks = new Set(references.map(({ hunk }) => hunk));
      // An argument that has a counterpart was replaced by that one.
      const ownLabel = text.contents[otherOf(side)].length === 0 ? text.label : '';
      const lines = listEditedLines(text, side).filter(
        ({ line, hunk }) =>
          hunks.has(hunk) ||
          [ownLabel, ...splitWords(line.text)].some((word) => word !== '' && labels.has(word)),
      );
      return lines.length === 0 ? [] : listLostTexts(text, side, lines, labels);
    });
    return [...new Set(replaced)].map((text) => ({ text, side }));
  });
}

function listEditedLines({ contents }: EditedText, key: SideKey): readonly EditedLine[] {
  const lines = mapBoth(contents, (segments) => splitLines(segments));
  return compareLines(lines.old, lines.new).changed.flatMap(({ key: side, index, hunk }) => {
    const line = side === key ? lines[key][index] : undefined;
    return line ? { line, hunk } : [];
  });
}

function inputsOfLine({ pieces }: FileLine): Inputs {
  return pieces.flatMap(({ segment }) => ('inputs' in segment ? [segment.inputs] : []));
}

/** The places at which a side reads a secret that the other does not, each with the word before it. */
function findReferences(
  text: EditedText,
  key: SideKey,
): readonly { readonly label: string; readonly hunk: number }[] {
  const inputs = mapBoth(text.contents, (segments) => splitLines(segments).map(inputsOfLine));
  const secrets = listOwnSecrets(inputs, key);
  if (secrets.size === 0) return [];
  // The same code on both sides has replaced no text, although a name in it may now be undefined.
  const undecided = new Set(
    text.contents[otherOf(key)].flatMap((segment) =>
      segment.kind === 'hole' ? segment.written : [],
    ),
  );
  return listEditedLines(text, key).flatMap(({ line, hunk }) => {
    let label = text.label;
    return line.pieces.flatMap(({ segment, text: pieceText }) => {
      if (segment.kind === 'text') label = splitWords(pieceText).at(-1) ?? label;
      const isReference =
        'inputs' in segment &&
        !('written' in segment && undecided.has(segment.written)) &&
        listInputs(segment.inputs).some(
          ({ kind, name }) => kind === 'secret' && secrets.has(nameOfSecret(name)),
        );
      return isReference ? { label, hunk } : [];
    });
  });
}

/** The literal words that the lines lose, and the values that only they read. */
function listLostTexts(
  { contents, label }: EditedText,
  side: SideKey,
  lines: readonly EditedLine[],
  labels: ReadonlySet<string>,
): readonly string[] {
  const others = splitLines(contents[otherOf(side)]);
  const words = new Set(others.flatMap(({ text }) => splitWords(text)));
  const edited = listEditedLines({ contents, label }, otherOf(side));
  const changedWords = new Set(edited.flatMap(({ line }) => splitWords(line.text)));
  const stillRead = new Set(listInputs(others.map(inputsOfLine)).map(({ text }) => text));
  return lines.flatMap(({ line }) => {
    const literal = line.pieces
      .map(({ segment, text }) => (segment.kind === 'text' ? text : ' '))
      .join('');
    const values = listInputs(inputsOfLine(line))
      .filter(({ kind, text }) => (kind === 'string' || kind === 'scalar') && !stillRead.has(text))
      .map(({ text }) => text);
    const lost = listLostWords(`${label} ${literal}`, { words, changedWords, labels });
    return [...lost.filter((word) => word !== label && !labels.has(word)), ...values].filter(
      (text) => /[\p{L}\d]/u.test(text) && !/^(?:true|false)$/i.test(text),
    );
  });
}
