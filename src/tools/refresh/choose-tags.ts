/**
 * Chooses the keys whose values `refresh --suggest` proposes as tags. Each value gets a group of its
 * own: `Non Production` is not split into words, and the site `Backup` is not the role `Backup`.
 */
import { groupedBy } from '../../base/data/grouped-by.js';
import { byCodePoint } from '../../base/data/order.js';
import type { Node } from '../../formats/yaml/node.js';
import { tagOfValue } from '../../inventory/host-sources/data-tags.js';
import { findMarks, splitCell, type Separators } from '../../inventory/host-sources/split-cell.js';
import { textOf } from '../../inventory/model/read.js';
import { isTagName, safeName } from '../../inventory/model/safe-name.js';
import type { Survey, SurveyedKey } from './survey-records.js';

interface TagChoice {
  readonly key: SurveyedKey;
  readonly type: 'enum' | 'list';
  /** The values of the enum. */
  readonly choices: readonly string[];
  /** Set for a column of lists. */
  readonly separators: Separators | undefined;
  /** The text before each value in the name of its tag. */
  readonly prefix?: string;
  readonly notes?: readonly string[];
}

const likelyTag =
  /^(?:roles?|env|environment|stage|tier|groups?|group_names|tags|site|location|function|team)$/;
/** A machine is in one place, so the comma of `Portland, OR` does not make a list. */
const placeKey = /^(?:site|location)$/;
const singleWord = /^[A-Za-z0-9][A-Za-z0-9_-]*$/;
/** A cell such as `Web Server`, `R&D` or `Oslo (old)`. A lone bracket is the rest of a value that was cut at a comma. */
const label = /^(?=[\p{L}\p{N}])(?:[\p{L}\p{M}\p{N}\p{Zs}_.,'&/-]|\([\p{L}\p{M}\p{N} _.,-]*\))+$/u;
const maxLabelLength = 64;
const reservedGroups = ['all', 'ungrouped'];
const maxChoices = 40;

export function chooseTags(
  { keys, isText }: Survey,
  hostNames: ReadonlySet<string | undefined>,
): TagChoice[] {
  const usable = keys
    .filter(isLikelyTag)
    .sort((a, b) => a.path.length - b.path.length)
    .flatMap((key) => (isText && key.values.every(isCell) ? readColumn(key) : readKey(key)) ?? [])
    .filter((choice) => hasUsableGroups(choice, hostNames));
  return keepApart([...groupedBy(usable, ({ key }) => key.word).values()].map(([first]) => first));
}

/** Whether the name of a key suggests groups. Its values may still be unfit. */
export function isLikelyTag({ path, word }: SurveyedKey): boolean {
  return likelyTag.test(word) && path.length <= 3 && path.every((step) => typeof step === 'string');
}

/** The names of the tags that the values select. */
export function listTagNames({
  choices = [],
  prefix = '',
}: Partial<Pick<TagChoice, 'choices' | 'prefix'>>): string[] {
  return choices.map((choice) => tagOfValue(choice, (value) => prefix + value));
}

function listGroups(choice: TagChoice): string[] {
  return listTagNames(choice).map(safeName);
}

/** An expression over a table may also give a list. */
function isCell({ kind }: Node): boolean {
  return kind === 'string';
}

function readColumn(key: SurveyedKey): TagChoice | undefined {
  const cells = [...new Set(key.values.map((value) => textOf(value)?.toLowerCase() ?? ''))];
  const separators =
    key.field?.separators ?? (placeKey.test(key.word) ? [] : guessSeparators(cells));
  const choices = sortedSet(cells.flatMap((cell) => splitCell(cell, separators)));
  if (!choices.every((choice) => choice.length <= maxLabelLength && label.test(choice)))
    return undefined;
  return separators.length === 0
    ? { key, type: 'enum', choices, separators: undefined }
    : { key, type: 'list', choices, separators };
}

/** Besides the usual marks, people write a list as `web|db`, which needs no quotes in a CSV file. */
function guessSeparators(cells: readonly string[]): Separators {
  return [...findMarks(cells), ...(cells.some((cell) => cell.includes('|')) ? ['|'] : [])];
}

/** Reads a key of any source other than a table, or the lists that an expression gives. */
function readKey(key: SurveyedKey): TagChoice | undefined {
  const lists = key.values.filter(({ kind }) => kind === 'list').length;
  const items = key.values.flatMap((value) => (value.kind === 'list' ? value.items : [value]));
  const choices = sortedSet(items.map((item) => textOf(item) ?? ''));
  const isMixed = lists > 0 && lists < key.values.length;
  if (isMixed || !choices.every((choice) => singleWord.test(choice))) return undefined;
  return { key, type: lists > 0 ? 'list' : 'enum', choices, separators: undefined };
}

function sortedSet(texts: readonly string[]): string[] {
  return [...new Set(texts)].sort(byCodePoint);
}

function hasUsableGroups(choice: TagChoice, hostNames: ReadonlySet<string | undefined>): boolean {
  const { length } = choice.choices;
  if (length === 0 || length > maxChoices) return false;
  const groups = listGroups(choice);
  return (
    listTagNames(choice).every(isTagName) &&
    new Set(groups).size === length &&
    groups.every((group) => !reservedGroups.includes(group) && !hostNames.has(group))
  );
}

/**
 * Puts the name of a key before its tags if another key would fill one of the same groups. A list
 * cannot be used inside other text, so it only gets a note.
 */
function keepApart(choices: readonly TagChoice[]): TagChoice[] {
  const prefixed = choices.map((choice) => {
    const overlap = choice.type === 'enum' ? findOverlap(choice, choices) : undefined;
    if (overlap === undefined) return choice;
    const note = `its tags have a prefix, since ${overlap.word} also has ${overlap.group}`;
    return { ...choice, prefix: `${choice.key.word}_`, notes: [note] };
  });
  return prefixed.map((choice) => {
    const overlap = findOverlap(choice, prefixed);
    if (overlap === undefined) return choice;
    const note = `${overlap.word} also puts hosts into the group ${overlap.group}`;
    return { ...choice, notes: [...(choice.notes ?? []), note] };
  });
}

/** The first other key that fills a group of `choice`, and that group. */
function findOverlap(
  choice: TagChoice,
  choices: readonly TagChoice[],
): { readonly word: string; readonly group: string } | undefined {
  const groups = new Set(listGroups(choice));
  for (const other of choices) {
    const group = other === choice ? undefined : listGroups(other).find((name) => groups.has(name));
    if (group !== undefined) return { word: other.key.word, group };
  }
  return undefined;
}
