/**
 * Decides where a secret ends in a command, so that the rest of the command stays visible.
 *
 *     PGPASSWORD=a psql --token 'b c' -H "Key: d e"     each ends with its word
 *     echo password=a b > file                          it ends at the redirection
 *     PGPASSWORD=it's psql                              the end is unclear, so it is that of the line
 */
import { memo, once } from '../data/memo.js';
import { lineIndex } from '../source/position.js';
import type { OffsetRange } from '../source/ranges.js';
import { holdsCode, isInCommand, isPrinted, shellAssignment } from './recognise-commands.js';
import type { SecretRange } from './redact-text.js';
import { find, scanCommands, type ScannedCommands, type Word } from './scan-commands.js';

/** A value in a text, with what makes it a secret. */
interface NamedValue {
  /** The offset of its name, or of the program that expects it. */
  readonly name: number;
  /** The offset of the value, or of its opening quote. */
  readonly start: number;
  /** What stands before it: `NAME=`, `--NAME`, a program that expects it there, or anything else, such as `NAME:`. */
  readonly form: 'assignment' | 'flag' | 'argument' | 'other';
  /** Its extent if the text is no command. */
  readonly plain: OffsetRange;
}

export interface CommandReader {
  /** The extent of a value. */
  readonly delimit: (value: NamedValue) => SecretRange;
  readonly scan: () => ScannedCommands;
}

/** The `form` of the value at `start`, which follows the name at `key`. */
export function formOf(text: string, key: OffsetRange, start: number): NamedValue['form'] {
  const between = text.slice(key.end, start);
  if (text[key.start] === '-' && /^(?:=|[ \t]+)$/.test(between)) return 'flag';
  return between === '=' ? 'assignment' : 'other';
}

/** A longer rest of a line is not searched for one secret after another, so that the work stays linear. */
export const maxRest = 4000;

/** How many commands inside each other are read, as in `ssh db "sh -c '…'"`. */
const maxDepth = 3;

/** A text, with the searches in its commands. */
interface Scanned {
  readonly text: string;
  readonly isScript: boolean;
  readonly depth: number;
  readonly wordAt: (offset: number) => Word | undefined;
  readonly documentAt: (offset: number) => OffsetRange | undefined;
}

/** `isScript` says that the text is known to be shell code. The text is scanned when it is first needed. */
export function readCommands(text: string, isScript: boolean, depth = 0): CommandReader {
  const scan = once(() => scanCommands(text, isScript));
  const open = once((): Scanned => ({
    text,
    isScript,
    depth,
    wordAt: createSearch(() => scan().words),
    documentAt: createSearch(() => scan().documents),
  }));
  return { scan, delimit: (value) => amongOptions(text, value, delimit(open(), value)) };
}

/**
 * Other options may follow a value without a space. In the query of a URL, it ends at the next `&`, and in a connection string
 * at the next `;`. Elsewhere, as in `password=a,file_mode=0440`, the sign may belong to it, so the end is unclear.
 */
function amongOptions(text: string, value: NamedValue, range: SecretRange): SecretRange {
  const { name, start, form } = value;
  if (form !== 'assignment' || range.start !== start || /["'{]/.test(text.charAt(start)))
    return range;
  const hidden = text.slice(start, Math.min(range.end, start + maxRest));
  const before = text.slice(Math.max(0, name - maxQuery), name);
  const isInQuery = /\?(?:\S*&)?$/.test(before.split(/\s/).at(-1) ?? '');
  const ofConnectionString = before.endsWith(';') ? hidden.search(/;[\w ]{1,30}=/) : -1;
  const next = isInQuery ? hidden.search(/&(?:amp;)?[\w.%-]{1,99}=/) : ofConnectionString;
  if (next >= 0) return { start, end: start + next };
  const isOption = /[a-z]/.test(text.slice(name, start));
  return (isOption ? /[,;&]\w/ : /[,;&][\w.-]{1,99}=/).test(hidden)
    ? { ...range, isRest: true }
    : range;
}

/** How far before a name the `?` of a query is searched for. */
const maxQuery = 300;

function delimit(scanned: Scanned, value: NamedValue): SecretRange {
  const { text, isScript, depth } = scanned;
  const { name, start, form, plain } = value;
  if (depth > maxDepth || (!isScript && form === 'other' && startsLine(text, name))) return plain;
  if (plain.end - start > maxRest) return asRest(text, value);
  const word = scanned.wordAt(start);
  if (word !== undefined) return delimitInWord(scanned, value, word);
  const isInDocument = scanned.documentAt(start) !== undefined;
  return isInDocument && !isQuoted(text, value) ? toLineEnd(text, value) : inDoubt(text, value);
}

function delimitInWord(scanned: Scanned, value: NamedValue, word: Word): SecretRange {
  const { text } = scanned;
  const { name, start, form } = value;
  const isEchoed = form !== 'argument' && isPrinted(word);
  const isLaterFlag = form === 'flag' && name > (word.command.words[0]?.end ?? 0);
  const isCommand = isEchoed || form === 'argument' || isLaterFlag || isInCommand(text, word);
  if (word.command.isUnclear)
    return isCommand ? toLineEnd(text, value, true) : inDoubt(text, value);
  if (isEchoed) return toRedirection(text, start, word);
  const group = groupAround(word, start);
  if (group !== undefined) return delimitInGroup(scanned, value, { word, group }, isCommand);
  // The `set` of Windows takes the rest of its line.
  if (!isCommand || /^set$/i.test(word.command.words[0]?.head ?? '')) return inDoubt(text, value);
  return form === 'other' && name < word.start ? asRest(text, value) : toWordEnd(text, start, word);
}

/** A quote or a substitution, with the word that has it. */
interface Enclosure {
  readonly word: Word;
  readonly group: OffsetRange;
}

function delimitInGroup(
  scanned: Scanned,
  value: NamedValue,
  { word, group }: Enclosure,
  isCommand: boolean,
): SecretRange {
  const { text } = scanned;
  const { name, start, plain } = value;
  if (text[group.start] === '{') return plain;
  const startsQuote = name === group.start + 1 && !holdsCode(text, word, group);
  const endsWord = group.end === word.end;
  const isWhole = isCommand
    ? name <= group.start || startsQuote
    : startsQuote && endsWord && text.endsWith('Environment=', group.start);
  if (isWhole) return toWordEnd(text, start, word);
  const inside = delimitInside(scanned, value, { word, group });
  if (endsWord || inside.end < group.end - 1) return inside;
  // The word goes on after the quote, as in `'password=it'\''s'`.
  return isCommand ? toWordEnd(text, start, word) : plain;
}

const innerReaders = new WeakMap<OffsetRange, CommandReader>();

/** Reads the inside of a group as a text of its own. */
function delimitInside(
  { text, depth }: Scanned,
  value: NamedValue,
  { word, group }: Enclosure,
): SecretRange {
  const from = group.start + 1;
  const to = group.end - 1;
  const reader = memo(innerReaders, group, () => {
    const inner = text.slice(from, to);
    return readCommands(inner, holdsCode(text, word, group) && !inner.includes('\\"'), depth + 1);
  });
  const range = reader.delimit({
    form: value.form,
    name: value.name - from,
    start: value.start - from,
    plain: { start: value.plain.start - from, end: Math.min(value.plain.end, to) - from },
  });
  return { ...range, start: range.start + from, end: range.end + from };
}

/** Returns a function that finds the range around an offset, among ranges in the order of the text. */
function createSearch<T extends OffsetRange>(
  list: () => readonly T[],
): (offset: number) => T | undefined {
  const starts = once(() => list().map(({ start }) => start));
  return (offset) => {
    const range = list()[lineIndex(starts(), offset)];
    return range !== undefined && range.start <= offset && offset < range.end ? range : undefined;
  };
}

const groupSearches = new WeakMap<Word, (offset: number) => OffsetRange | undefined>();

/** The group that was opened before an offset, and is not closed yet. */
function groupAround(word: Word, offset: number): OffsetRange | undefined {
  const group = memo(groupSearches, word, () => createSearch(() => word.groups))(offset);
  return group?.start === offset ? undefined : group;
}

/** How much of the text before a name is looked at. */
const reach = 100;

function startsLine(text: string, offset: number): boolean {
  return /(?:^|[\r\n])[ \t-]*$/.test(text.slice(Math.max(0, offset - reach), offset));
}

/** The rest of a word, without the quotes around it. */
function toWordEnd(text: string, start: number, word: Word): OffsetRange {
  const last = word.groups.at(-1);
  const isEnclosed =
    last?.end === word.end && last.start <= start && /["']/.test(text.charAt(last.start));
  if (!isEnclosed) return { start, end: word.end };
  return { start: Math.max(start, last.start + 1), end: word.end - 1 };
}

/** The rest of what `echo` prints on one line. */
function toRedirection(text: string, start: number, word: Word): OffsetRange {
  const last = word.command.words.at(-1) ?? word;
  const range = last === word ? toWordEnd(text, start, word) : { start, end: last.end };
  return { ...range, end: start + find(/[\r\n]/g, text.slice(start, range.end), 0) };
}

function isQuoted(text: string, { start, plain }: NamedValue): boolean {
  return plain.start > start && /^["'](?![^\s,;)\]}])/.test(text.slice(plain.end, plain.end + 2));
}

function toLineEnd(text: string, value: NamedValue, isUnclear = false): SecretRange {
  const plain = { start: value.start, end: find(/[\r\n]/g, text, value.plain.end) };
  return isUnclear || !startsLine(text, value.name)
    ? asRest(text, { ...value, plain })
    : inDoubt(text, { ...value, plain });
}

/** A value on a line that is not known to be a command. If it starts like one, its further words may be the command. */
function inDoubt(text: string, value: NamedValue): SecretRange {
  const { name, start, form, plain } = value;
  const mayBeCommand = form === 'flag' || shellAssignment.test(text.slice(name, start));
  return mayBeCommand ? asRest(text, value) : plain;
}

function asRest(text: string, { start, plain }: NamedValue): SecretRange {
  const hasWords = plain.start === start && /\S[ \t]+\S/.test(text.slice(start, plain.end));
  return hasWords ? { ...plain, isRest: true } : plain;
}
