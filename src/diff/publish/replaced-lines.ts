/** Finds the text in files and arguments that a reference to a secret replaces, or is replaced by. */
import type { Input, Segment } from '../../analysis/questions/host-files/model.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { secretHint } from '../../base/secrecy/secret-names.js';
import { listInputs, type Inputs } from '../../formats/jinja/template-files.js';
import { mapBoth, otherOf, type Both } from '../model/both.js';
import { compareLines, splitLines, type FileLine } from './file-lines.js';
import type { ReplacedText, SideKey } from '../model/model.js';
import { listLostWords, splitWords, type Successor } from './lost-words.js';

/** A file, or an argument of a task, on both sides. A side that lacks it has no segments. */
export interface EditedText {
  /** The name of an argument. It is the label of a value that starts its text. */
  readonly label: string;
  readonly contents: Both<readonly Segment[]>;
  /**
   * Names its task if the text differs only because a host comes, goes or changes its groups. Its references then replace
   * nothing but what the same task has on the other side.
   */
  readonly task?: string;
}

/** The names of the secrets that one side reads and the other does not. The places of secrets in lists do not count. */
export function listOwnSecrets(inputs: Both<Inputs>, key: SideKey): ReadonlySet<string> {
  const { old, new: current } = mapBoth(inputs, listInputs);
  const [ofSide, others] = key === 'old' ? [old, current] : [current, old];
  const namesOf = (list: readonly Input[], ...kinds: Input['kind'][]): ReadonlySet<string> =>
    new Set(list.flatMap(({ kind, name }) => (kinds.includes(kind) ? nameOfSecret(name) : [])));
  // A secret that has become undefined is still read, unless another variable may take its place, as with `default`.
  const written = namesOf(ofSide, 'string', 'scalar', 'secret');
  const hasSubstitute = [...namesOf(others, 'string', 'scalar')].some(
    (name) => name !== '' && !written.has(name),
  );
  const stillRead = hasSubstitute ? namesOf(others, 'secret') : namesOf(others, 'secret', 'unset');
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

/** A place at which a line reads a secret. */
interface Reference {
  /** The word before it. */
  readonly label: string;
  readonly hunk: number;
  readonly secrets: readonly string[];
  /** Equal for the same code after the same label, also if another host gives it other secrets. */
  readonly form: string;
  readonly line: FileLine;
}

/** The new references that follow one label. */
interface Labelled {
  readonly forms: ReadonlySet<string>;
  /** The literal words that all their lines have. */
  readonly words: ReadonlySet<string>;
  /** The values that all their lines read. */
  readonly values: ReadonlySet<string>;
}

type ByLabel = ReadonlyMap<string, Labelled>;

/** A changed line counts as replaced if it stands where a new reference does, or has the same label anywhere. */
export function findReplacedInLines(texts: readonly EditedText[]): readonly ReplacedText[] {
  return (['old', 'new'] as const).flatMap((side) => {
    const withReferences = texts.map((text) => ({
      text,
      references: findNewReferences(text, otherOf(side)),
    }));
    const byTask = new Map(
      Array.from(
        groupedBy(withReferences, ({ text }) => text.task ?? ''),
        ([task, ofTask]) => [task, ofTask.flatMap(({ references }) => references)],
      ),
    );
    const indexes = new Map(Array.from(byTask, ([task, list]) => [task, indexByLabel(list)]));
    // A task that only gains or loses a host is on both sides, so a vague reference in another task has not replaced it.
    const ofOtherTasks = indexByLabel(
      withReferences.flatMap(({ text, references }) =>
        text.task ? [] : references.filter((reference) => !isVague(reference, text)),
      ),
    );
    const replaced = withReferences.flatMap(({ text, references }) => {
      const inReach = [indexes.get(text.task ?? '') ?? [], text.task ? ofOtherTasks : []]
        .flat()
        .filter(({ size }) => size > 0);
      if (inReach.length === 0) return [];
      const hunks = new Set(references.map(({ hunk }) => hunk));
      const labels = { has: (word: string) => inReach.some((byLabel) => byLabel.has(word)) };
      const isLone = text.contents[otherOf(side)].length === 0;
      const lines = listEditedLines(text, side).flatMap((edited) => {
        const lacked = listLacked(text, side, edited, inReach);
        if (!hunks.has(edited.hunk) && lacked.length === 0) return [];
        // The lines with the references stand in for the side that a text lacks.
        return { line: edited.line, successors: isLone ? lacked : [] };
      });
      return lines.length === 0 ? [] : listLostTexts(text, side, lines, labels);
    });
    return [...new Set(replaced)].map((text) => ({ text, side }));
  });
}

/** Whether a reference starts an argument such as `name`, and counts as a secret only because an unread vault may set it. */
function isVague({ label, secrets, line }: Reference, text: EditedText): boolean {
  const unset = listInputs(inputsOfLine(line)).flatMap(({ kind, name }) =>
    kind === 'unset' ? name : [],
  );
  return (
    label === text.label &&
    secrets.every((name) => unset.includes(name)) &&
    ![label, ...secrets].some((name) => secretHint.test(name))
  );
}

function indexByLabel(references: readonly Reference[]): ByLabel {
  return new Map(
    Array.from(
      groupedBy(references, ({ label }) => label),
      ([label, alike]) => {
        const lines = [...new Set(alike.map(({ line }) => line))];
        const forms = new Set(alike.map(({ form }) => form));
        const words = intersect(lines.map((line) => splitWords(literalOf(line))));
        return [label, { forms, words, values: intersect(lines.map(listValues)) }];
      },
    ),
  );
}

function intersect([first, ...others]: readonly (readonly string[])[]): ReadonlySet<string> {
  let common = new Set(first);
  for (const texts of others) common = new Set(texts.filter((text) => common.has(text)));
  return common;
}

/** The new references whose label a line has, although it lacks one of them. */
function listLacked(
  text: EditedText,
  side: SideKey,
  edited: EditedLine,
  inReach: readonly ByLabel[],
): readonly Labelled[] {
  // An argument that has a counterpart was replaced by that one.
  const ownLabel = text.contents[otherOf(side)].length === 0 ? text.label : '';
  const forms = new Set(listReferences(text.label, edited).map(({ form }) => form));
  return [...new Set([ownLabel, ...splitWords(edited.line.text)])]
    .flatMap((word) => (word === '' ? [] : inReach.flatMap((byLabel) => byLabel.get(word) ?? [])))
    .filter((labelled) => [...labelled.forms].some((form) => !forms.has(form)));
}

function listEditedLines({ contents }: EditedText, key: SideKey): readonly EditedLine[] {
  const lines = mapBoth(contents, (segments) => splitLines(segments));
  return compareLines(lines.old, lines.new).flatMap(({ key: side, index, hunk, isMoved }) => {
    const line = side === key && !isMoved ? lines[key][index] : undefined;
    return line ? { line, hunk } : [];
  });
}

function inputsOfLine({ pieces }: FileLine): Inputs {
  return pieces.flatMap(({ segment }) => ('inputs' in segment ? [segment.inputs] : []));
}

/** The places at which a side reads a secret that the other does not, unless the other has the same reference there. */
function findNewReferences(text: EditedText, key: SideKey): readonly Reference[] {
  const inputs = mapBoth(text.contents, (segments) => splitLines(segments).map(inputsOfLine));
  const secrets = listOwnSecrets(inputs, key);
  if (secrets.size === 0) return [];
  // The same code on both sides has replaced no text, although a name in it may now be undefined.
  const undecided = new Set(
    text.contents[otherOf(key)].flatMap((segment) =>
      segment.kind === 'hole' ? segment.written : [],
    ),
  );
  const listOfSide = (side: SideKey): readonly Reference[] =>
    listEditedLines(text, side).flatMap((edited) => listReferences(text.label, edited, undecided));
  const placeOf = ({ hunk, form }: Reference): string => `${hunk} ${form}`;
  const others = groupedBy(listOfSide(otherOf(key)), placeOf);
  return [...groupedBy(listOfSide(key), placeOf)]
    .flatMap(([place, alike]) => (alike.length > (others.get(place)?.length ?? 0) ? alike : []))
    .filter((reference) => reference.secrets.some((name) => secrets.has(name)));
}

/** `firstLabel` is for a reference that starts the line. Those with the code in `ignored` are left out. */
function listReferences(
  firstLabel: string,
  { line, hunk }: EditedLine,
  ignored?: ReadonlySet<string>,
): readonly Reference[] {
  let label = firstLabel;
  return line.pieces.flatMap(({ segment, text }) => {
    if (segment.kind === 'text') label = splitWords(text).at(-1) ?? label;
    const code = 'written' in segment ? segment.written : '';
    if (!('inputs' in segment) || ignored?.has(code) === true) return [];
    const secrets = listInputs(segment.inputs).flatMap(({ kind, name }) =>
      kind === 'secret' && name !== '' ? nameOfSecret(name) : [],
    );
    const form = `${label} ${new Set(secrets).size} ${code}`;
    return secrets.length === 0 ? [] : { label, hunk, secrets, form, line };
  });
}

/** The literal words that the lines lose, and the values that only they read. */
function listLostTexts(
  { contents, label }: EditedText,
  side: SideKey,
  lines: readonly { readonly line: FileLine; readonly successors: readonly Labelled[] }[],
  labels: Successor['labels'],
): readonly string[] {
  const others = splitLines(contents[otherOf(side)]);
  const words = new Set(others.flatMap(({ text }) => splitWords(text)));
  const edited = listEditedLines({ contents, label }, otherOf(side));
  const changedWords = new Set(
    edited.flatMap(({ line }) => splitWords(`${line.text} ${literalOf(line)}`)),
  );
  const stillRead = new Set(listInputs(others.map(inputsOfLine)).map(({ text }) => text));
  return lines.flatMap(({ line, successors }) => {
    const isKept = (part: 'words' | 'values', text: string): boolean =>
      successors.length > 0 && successors.every((successor) => successor[part].has(text));
    const values = listValues(line).filter(
      (text) => !stillRead.has(text) && !isKept('values', text),
    );
    const lost = listLostWords(`${label} ${literalOf(line)}`, {
      words,
      changedWords,
      labels,
    }).filter((word) => word !== label && !labels.has(word) && !isKept('words', word));
    return [...lost, ...values].filter(
      (text) => /[\p{L}\d]/u.test(text) && !/^(?:true|false)$/i.test(text),
    );
  });
}

/** A line with a space in the place of each template. */
function literalOf({ pieces }: FileLine): string {
  return pieces.map(({ segment, text }) => (segment.kind === 'text' ? text : ' ')).join('');
}

/** The strings and numbers that a line reads. */
function listValues(line: FileLine): readonly string[] {
  return listInputs(inputsOfLine(line)).flatMap(({ kind, text }) =>
    kind === 'string' || kind === 'scalar' ? text : [],
  );
}
