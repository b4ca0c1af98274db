/** Notices a cell such as `1.024` in a table whose point may separate thousands, as in German. */
import { once } from '../../base/data/memo.js';
import type { Node } from '../../formats/yaml/node.js';
import type { SourceField } from '../model/host-source.js';
import type { Columns, RawRecord, RecordError } from './answer.js';
import type { RecordReader } from './record-reader.js';
import { splitCell, type Separators } from './split-cell.js';

interface Advice {
  readonly message: string;
  readonly help: string;
}

const grouped = /^[-+]?[1-9]\d{0,2}\.\d{3}$/;
const withComma = /^[-+]?[\d.]*\d,\d+$/;

/** Returns a check of a cell and the value that the field has made of it. */
export function compileThousandsCheck(
  field: SourceField,
  reader: RecordReader,
  records: readonly RawRecord[],
  { delimiter }: Columns,
): (text: string, value: Node) => RecordError | undefined {
  const listCells = once(() =>
    records.flatMap((record) => {
      const read = reader.read(record);
      return read.ok && read.value.kind === 'string' ? read.value.value : [];
    }),
  );
  const isPlainDecimal = once(() => hasDecimalPoints(listCells(), delimiter));
  const isItemDecimal = once(() =>
    hasDecimalPoints(
      listCells().flatMap((cell) => splitCell(cell, field.separators)),
      delimiter,
    ),
  );
  return (text, value) => {
    const number = findGroupedNumber(text, value, field.separators);
    if (number === undefined || (value.kind === 'list' ? isItemDecimal() : isPlainDecimal()))
      return undefined;
    const { message, help } = describeGrouped(field.name, number);
    return {
      message: `: ${message}`,
      help,
      related: [{ span: field, message: 'the field is declared here' }],
    };
  };
}

/** Describes a cell of the column `name` that Jinja's `int` and `float` would misread. */
export function describeUnreadNumber(
  name: string,
  cells: readonly string[],
  { delimiter }: Columns,
): Advice | undefined {
  const comma = cells.find((text) => withComma.test(text));
  if (comma !== undefined)
    return {
      message: `\`${name}\` can be \`${comma}\`, which \`int\` and \`float\` cannot read because of its comma`,
      help: `for decimal commas, convert \`(${name} | replace('.', '') | replace(',', '.'))\``,
    };
  const number = cells.find((text) => grouped.test(text));
  return number === undefined || hasDecimalPoints(cells, delimiter)
    ? undefined
    : describeGrouped(name, number);
}

function describeGrouped(name: string, number: string): Advice {
  return {
    message: `\`${name}\`: the point in \`${number}\` may separate thousands, because the table seems to use decimal commas`,
    help: `write \`${number.replace('.', '')}\`, or \`${number}0\` for the fraction`,
  };
}

/** The part of the cell `text` that was read as a fraction in `value`, but could be a number of thousands. */
function findGroupedNumber(
  text: string,
  value: Node,
  separators: Separators | undefined,
): string | undefined {
  if (value.kind === 'float') return grouped.test(text) ? text : undefined;
  if (value.kind !== 'list') return undefined;
  return splitCell(text, separators).find(
    (part, index) => value.items[index]?.kind === 'float' && grouped.test(part),
  );
}

/**
 * Whether the point is known to be decimal among the numbers of a column. Spreadsheets write semicolons between
 * cells where the comma is decimal, so such a table needs a number such as `1.5` as proof.
 */
function hasDecimalPoints(numbers: readonly string[], delimiter: string): boolean {
  if (numbers.some((text) => withComma.test(text))) return false;
  return (
    delimiter !== ';' || numbers.some((text) => /^[-+]?\d*\.\d+$/.test(text) && !grouped.test(text))
  );
}
