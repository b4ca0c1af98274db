/** Finds the text in files and arguments that a reference to a secret replaces, or is replaced by. */
import type { Input, Segment } from '../../../ansible/analysis/host-files/model.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { memo } from '../../../base/data/memo.js';
import { listInputs, type Inputs } from '../../../inventory/expr/template-files.js';
import { mapBoth, otherOf, type Both } from '../both.js';
import { compareLines, splitLines, type FileLine } from '../file-lines.js';
import type { ReplacedText, SideKey } from '../model.js';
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

/** A place at which a line reads a secret. */
interface Reference {
  /** The word before it. */
  readonly label: string;
  readonly hunk: number;
  readonly secrets: readonly string[];
  /** Equal for the same code after the same label, also if another host gives it other secrets. */
  readonly form: string;
}

/** A changed line counts as replaced if it stands where a new reference does, or has the same label anywhere. */
export function findReplacedInLines(texts: readonly EditedText[]): readonly ReplacedText[] {
  return (['old', 'new'] as const).flatMap((side) => {
    const withReferences = texts.map((text) => ({
      text,
      references: findNewReferences(text, otherOf(side)),
    }));
    const formsByTask = new Map<string, Map<string, Set<string>>>();
    for (const { text, references } of withReferences)
      for (const { label, form } of references) {
        const byLabel = memo(formsByTask, text.task ?? '', () => new Map());
        memo(byLabel, label, () => new Set()).add(form);
      }
    if (formsByTask.size === 0) return [];
    const replaced = withReferences.flatMap(({ text, references }) => {
      const inReach = [...new Set(['', text.task ?? ''])].flatMap(
        (task) => formsByTask.get(task) ?? [],
      );
      if (inReach.length === 0) return [];
      const hunks = new Set(references.map(({ hunk }) => hunk));
      const lines = listEditedLines(text, side).filter(
        (edited) => hunks.has(edited.hunk) || lacksReference(text, side, edited, inReach),
      );
      const labels = { has: (word: string) => inReach.some((byLabel) => byLabel.has(word)) };
      return lines.length === 0 ? [] : listLostTexts(text, side, lines, labels);
    });
    return [...new Set(replaced)].map((text) => ({ text, side }));
  });
}

/** Whether a line has the label of a new reference, but not that reference. Each map gives the forms after each label. */
function lacksReference(
  text: EditedText,
  side: SideKey,
  edited: EditedLine,
  formsByLabel: readonly ReadonlyMap<string, ReadonlySet<string>>[],
): boolean {
  // An argument that has a counterpart was replaced by that one.
  const ownLabel = text.contents[otherOf(side)].length === 0 ? text.label : '';
  const forms = new Set(listReferences(text.label, edited).map(({ form }) => form));
  return [ownLabel, ...splitWords(edited.line.text)].some(
    (word) =>
      word !== '' &&
      formsByLabel.some((byLabel) =>
        [...(byLabel.get(word) ?? [])].some((form) => !forms.has(form)),
      ),
  );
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
    return secrets.length === 0 ? [] : { label, hunk, secrets, form };
  });
}

/** The literal words that the lines lose, and the values that only they read. */
function listLostTexts(
  { contents, label }: EditedText,
  side: SideKey,
  lines: readonly EditedLine[],
  labels: Successor['labels'],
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
