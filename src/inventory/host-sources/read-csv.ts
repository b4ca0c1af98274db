/**
 * Reads a table as spreadsheets save it. The delimiter and the header are those that have the most
 * of the columns that the source reads. Messages never quote a row.
 * Loads late: only CSV sources need the parser.
 */
import Papa from 'papaparse';
import { fail, ok, type Result } from '../../base/data/result.js';
import { whollySecret } from '../../base/secrecy/secret-sources.js';
import type { Source } from '../../base/source/source.js';
import type { Node } from '../../formats/yaml/node.js';
import type { Answer, RawRecord, TextFault } from './answer.js';
import { foldColumn } from './check-paths.js';
import type { SourceText } from './decode-source.js';
import { textNode } from './field-values.js';

interface Row {
  readonly cells: readonly string[];
  readonly line: number;
  readonly start: number;
}

interface Layout {
  readonly delimiter: string;
  /** The index of the header among the rows that are not empty. */
  readonly header: number;
  /** How many of the wanted columns the header has, and how many columns in all. */
  readonly matches: number;
  readonly width: number;
  /** How many of the first rows have the delimiter. */
  readonly dividedRows: number;
}

const delimiters = [',', ';', '\t', '|'];

/** The header is searched in this many rows and characters at the start. */
const maxTitleRows = 20;
const maxTitleLength = 65_536;

/** `wanted` are the keys that the source reads. */
export function readCsv(
  { damage, ...file }: SourceText,
  wanted: readonly string[],
): Result<Answer, TextFault> {
  const lines = file.text.includes('\r') ? file.text.replace(/\r\n?/g, '\n') : file.text;
  const [hint = '', declared] = /^"?sep=(.)"?[^\w\n]*(?=\n)/i.exec(lines) ?? [];
  const body = lines.slice(hint.length);
  const layout = findLayout(body, declared === undefined ? delimiters : [declared], wanted);
  const text = withoutIndentedQuotes(body, layout.delimiter);
  const source = whollySecret({ ...file, text });
  const { rows, unclosed } = parseRows(text, layout.delimiter);
  if (unclosed !== undefined)
    return fail({
      span: { source, start: unclosed.start, end: unclosed.start },
      message: `the row on line ${unclosed.line} has a quoted cell that does not end properly`,
      help: 'close the quotes, and write a quote inside a cell as `""`',
    });
  const { cells: header = [], start = 0 } = rows[layout.header] ?? {};
  const names = header.map((name) => name.trim());
  const indexes = new Map(names.map((name, index) => [name, index]));
  for (const key of wanted) {
    const [index, second] = findColumns(names, key);
    if (second !== undefined)
      return fail({
        span: { source, start, end: start },
        message: `the columns ${(index ?? 0) + 1} and ${second + 1} are both named \`${key}\``,
        help: 'rename one of them',
      });
    if (index !== undefined) indexes.set(key, index);
  }
  const table: Table = {
    source,
    indexes,
    names: names.filter(Boolean),
    width: names.length,
    damage,
  };
  // The name of a column that seems to be missing may be among those that could not be decoded.
  if (wanted.some((key) => !indexes.has(key) && /\P{ASCII}/u.test(key)))
    noteUndecoded(table, names.join(), 'the header', start);
  const dataRows = withoutRepeatedHeaders(rows.slice(layout.header + 1), table, wanted);
  if (!dataRows.ok) return dataRows;
  return ok({
    records: dataRows.value.map((row) => new CsvRecord(table, row)),
    columns: {
      names: table.names,
      delimiter: layout.delimiter,
      has: (key) => rows.length === 0 || indexes.has(key),
      isCertain: layout.matches > 0,
    },
    findUndecoded: () => table.undecoded,
  });
}

/**
 * After `cat a.csv b.csv`, the second header is among the rows, perhaps with a byte-order mark before its quotes.
 * It is dropped if it has the columns that the source reads in the same places. Otherwise its rows would be misread.
 */
function withoutRepeatedHeaders(
  rows: readonly Row[],
  { source, indexes, names }: Table,
  wanted: readonly string[],
): Result<readonly Row[], TextFault> {
  const keys = (wanted.length === 0 ? names : wanted).filter((key) => indexes.has(key));
  const columns = new Map(keys.map((key) => [foldColumn(key), indexes.get(key)]));
  const fold = (cell: string): string => foldColumn(cell.trim().replace(/^"(.*)"$/, '$1'));
  const initials = new Set([...columns.keys()].map((name) => name[0]));
  const mayBeName = (cell: string): boolean =>
    initials.has(/[\p{L}\p{N}]/u.exec(cell)?.[0].toLowerCase());
  const kept: Row[] = [];
  for (const row of rows) {
    const named = row.cells.map((cell) => (mayBeName(cell) ? fold(cell) : ''));
    const present = [...columns].filter(([name]) => named.includes(name));
    const isInPlace =
      present.length === columns.size &&
      present.every(([name, index]) => named[index ?? -1] === name);
    if (present.length > 0 && isInPlace) {
      // One name alone may be that of a machine, such as `server`.
      if (names.length === 1 || countNames(row, names, fold) > 1) continue;
      return fail({
        span: { source, start: row.start, end: row.start },
        message: `line ${row.line} may be a second header or a record, because it repeats the name of its column`,
        help: 'if it is a header, remove it; otherwise rename the column',
      });
    }
    if (present.length > 0 && isMostlyNames(row, names, fold))
      return fail({
        span: { source, start: row.start, end: row.start },
        message: `line ${row.line} is a second header, with other columns than the first`,
        help: 'give both parts the same columns in the same order, or make each a source of its own',
      });
    kept.push(row);
  }
  return ok(kept);
}

/** Whether at least two cells, and more than half of them, are names of columns. */
function isMostlyNames(
  row: Row,
  names: readonly string[],
  fold: (cell: string) => string,
): boolean {
  const count = countNames(row, names, fold);
  return count >= 2 && count * 2 > new Set(row.cells.map(fold).filter(Boolean)).size;
}

function countNames(
  { cells }: Row,
  names: readonly string[],
  fold: (cell: string) => string,
): number {
  const texts = new Set(cells.map(fold));
  return names.filter((name) => texts.has(fold(name))).length;
}

/** The columns with exactly this name, or else those whose names differ only in case and separators. */
function findColumns(names: readonly string[], key: string): number[] {
  const where = (matches: (name: string) => boolean): number[] =>
    names.flatMap((name, index) => (name !== '' && matches(name) ? [index] : []));
  const exact = where((name) => name === key);
  const folded = foldColumn(key);
  return exact.length > 0 ? exact : where((name) => foldColumn(name) === folded);
}

function findLayout(
  text: string,
  candidates: readonly string[],
  wanted: readonly string[],
): Layout {
  const head = text.slice(0, maxTitleLength);
  const layouts = candidates.flatMap((delimiter): Layout[] => {
    const { rows } = parseRows(withoutIndentedQuotes(head, delimiter), delimiter, maxTitleRows);
    const widths = rows.map(({ cells }) => cells.filter((cell) => cell.trim() !== '').length);
    const widest = widths.reduce((max, width) => Math.max(max, width), 0);
    const dividedRows = rows.filter(({ cells }) => cells.length > 1).length;
    return rows.map(({ cells }, header) => {
      const names = new Set(cells.map(foldColumn));
      const matches = wanted.filter((key) => names.has(foldColumn(key))).length;
      // A title is much narrower than the table, but a header may lack a few names.
      const width = (widths[header] ?? 0) * 2 > widest ? widest : 0;
      return { delimiter, header, matches, width, dividedRows };
    });
  });
  // A cell such as `web|eu|prod` may have more items than the table has columns, but the header has no `|`.
  const byRows = (a: Layout, b: Layout): number =>
    a.matches === 0 ? b.dividedRows - a.dividedRows : 0;
  const [best] = layouts.sort((a, b) => b.matches - a.matches || byRows(a, b) || b.width - a.width);
  return best ?? { delimiter: ',', header: 0, matches: 0, width: 0, dividedRows: 0 };
}

/** The parser only recognizes a quote that directly follows the delimiter. */
function withoutIndentedQuotes(text: string, delimiter: string): string {
  if (!text.includes(' "')) return text;
  const escaped = `\\u{${(delimiter.codePointAt(0) ?? 0).toString(16)}}`;
  return text.replace(new RegExp(`(^|${escaped}) *("[^"]*(?:""[^"]*)*")`, 'gmu'), '$1$2');
}

/** Returns the rows that are not empty, up to the first whose quotes are malformed. */
function parseRows(
  text: string,
  delimiter: string,
  limit = Infinity,
): { readonly rows: readonly Row[]; readonly unclosed: Row | undefined } {
  const rows: Row[] = [];
  let unclosed: Row | undefined;
  let [start, line] = [0, 1];
  Papa.parse<string[]>(text, {
    delimiter,
    newline: '\n',
    step({ data: cells, errors, meta: { cursor } }, parser) {
      const row = { cells, line, start };
      if (errors.length > 0) unclosed = row;
      else if (cells.some((cell) => cell.trim() !== '')) rows.push(row);
      if (unclosed !== undefined || rows.length >= limit) parser.abort();
      for (
        let at = text.indexOf('\n', start);
        at >= 0 && at < cursor;
        at = text.indexOf('\n', at + 1)
      )
        line++;
      start = cursor;
    },
  });
  return { rows, unclosed };
}

interface Table {
  readonly source: Source;
  readonly indexes: ReadonlyMap<string, number>;
  readonly names: readonly string[];
  /** The number of cells in the header. */
  readonly width: number;
  readonly damage: SourceText['damage'];
  /** The first text that was read although it could not be decoded. */
  undecoded?: TextFault;
}

function noteUndecoded(table: Table, text: string, subject: string, start: number): void {
  const { damage, source } = table;
  if (damage === undefined || !text.includes('\ufffd')) return;
  const span = { source, start, end: start };
  table.undecoded ??= { span, message: `${subject} is ${damage.reason}`, help: damage.help };
}

/** A class, because a table can have many rows, and an instance needs no closures. */
class CsvRecord implements RawRecord {
  readonly id: number;
  readonly source: Source;
  readonly start: number;
  readonly end: number;
  readonly fault: string | undefined;
  private readonly cells: readonly string[];

  constructor(
    private readonly table: Table,
    { cells, line, start }: Row,
  ) {
    this.id = line;
    this.source = table.source;
    this.start = this.end = start;
    this.cells = cells;
    const isTooLong =
      cells.length > table.width && cells.slice(table.width).some((cell) => cell.trim() !== '');
    this.fault = isTooLong
      ? 'has more cells than the header; a cell that contains the delimiter needs quotes'
      : undefined;
  }

  get(key: string): Node | undefined {
    const text = this.cells[this.table.indexes.get(key) ?? -1]?.trim();
    if (text === undefined || text === '') return undefined;
    if (this.table.damage !== undefined)
      noteUndecoded(this.table, key + text, `the cell \`${key}\` on line ${this.id}`, this.start);
    return textNode(text);
  }

  keys(): readonly string[] {
    return this.table.names;
  }
}
