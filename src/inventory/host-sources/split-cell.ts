/** Splits the cell of a table into the items of a list. */

/** The characters between the items of a cell. A space stands for all white space. */
export type Separators = readonly string[];

/** The punctuation at which a field without a `separator` is split. */
const usualMarks: Separators = [',', ';'];
const defaultSeparators: Separators = [...usualMarks, ' '];

/** The items of a cell, without the white space around them. Empty items are omitted. */
export function splitCell(text: string, separators = defaultSeparators): string[] {
  return separators
    .reduce(
      (parts, separator) =>
        parts.flatMap((part) => part.split(separator === ' ' ? /\s/ : separator)),
      [text],
    )
    .map((item) => withPlainSpaces(item.trim()))
    .filter((item) => item !== '');
}

/** Replaces no-break spaces and their like, which look the same in a spreadsheet. */
export function withPlainSpaces(text: string): string {
  return text.replace(/\p{Zs}/gu, ' ');
}

/** Whether a cell has two words with only spaces between them, unlike `web, db` or two lines. */
export function hasSpacedWords(text: string): boolean {
  return /[^\s,;][^\S\n]+[^\s,;]/.test(text);
}

/** Whether a cell has spaced words that may belong together. Numbers, addresses and names with a domain do not. */
export function mayBePhrase(text: string): boolean {
  const isWord = (part: string): boolean => /\p{L}/u.test(part) && !/\w[.:@]+\w/.test(part);
  return splitCell(text, [...usualMarks, '\n']).some(
    (item) => hasSpacedWords(item) && splitCell(item).some(isWord),
  );
}

/** Which of comma and semicolon occur in the cells. */
export function findMarks(cells: readonly string[]): Separators {
  return usualMarks.filter((mark) => cells.some((cell) => cell.includes(mark)));
}

/** The setting as YAML: `separator: ","` or `separator: [",", ";"]`. */
export function writeSeparators(separators: Separators): string {
  const quoted = separators.map((separator) => JSON.stringify(separator)).join(', ');
  return `separator: ${separators.length === 1 ? quoted : `[${quoted}]`}`;
}

/** The setting that keeps the words of these cells together. */
export function writeWithoutSpaces(cells: readonly string[]): string {
  const marks = findMarks(cells);
  return writeSeparators(marks.length === 0 ? [','] : marks);
}
