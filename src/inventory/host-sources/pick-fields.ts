/** Applies `where` and `fields` to the records of an answer. Nothing else of a record is kept. */
import { fail, ok, type Result } from '../../base/data/result.js';
import {
  diagnostic,
  hasErrors,
  type Diagnostic,
  type Outcome,
} from '../../base/diagnostics/diagnostic.js';
import {
  describeRecord,
  type HostRecord,
  type HostSource,
  type SourceField,
} from '../model/host-source.js';
import { holdsSensitive } from '../../base/secrecy/secrecy.js';
import { nowhere, type Span, type Spanned } from '../../base/source/source.js';
import type { Node } from '../../formats/yaml/node.js';
import {
  reportInvalidRecord,
  reportUnreadable,
  type Answer,
  type RecordError,
  type RawRecord,
} from './answer.js';
import { checkPaths } from './check-paths.js';
import { describeDamagedField, warnOfNumericNames } from './damaged-addresses.js';
import { describeMismatch, describeValue } from './describe-mismatch.js';
import { findForbidden, nullNode, withoutMarks, convertValue } from './field-values.js';
import { followKeys, parseKeyPath, type KeyPath } from './key-path.js';
import { compileRecordExpression } from './record-expressions.js';
import type { ReadFault, RecordReader } from './record-reader.js';
import { reportSensitive, type Reading } from './report-sensitive.js';
import { compileThousandsCheck } from './thousands.js';
import { warnOfSpacedCell } from './spaced-cells.js';
import { hasSpacedWords, mayBePhrase } from './split-cell.js';
import { passes } from '../types/find-mismatches.js';

/** A fault of one record, or of the declaration, which no other record is read after. */
type Fault = RecordError | Diagnostic;

type Picker<T> = (record: RawRecord) => Result<T, Fault>;

/** A field while its values are read. */
interface FieldReading {
  readonly field: SourceField;
  readonly reader: RecordReader;
  /** The cells that were split without a `separator`, each with the first record that has it. */
  readonly splitCells: Map<string, RawRecord>;
}

export function compileReader(text: Spanned<string>): RecordReader {
  const path = parseKeyPath(text.value);
  return path === undefined ? compileRecordExpression(text) : pathReader(path);
}

function pathReader(path: KeyPath): RecordReader {
  const [key, ...steps] = path;
  return {
    paths: [path],
    read(record) {
      const value = followKeys(record.get(key), steps) ?? nullNode;
      return holdsSensitive(value) ? fail({ kind: 'sensitive' }) : ok(value);
    },
  };
}

function isCollection({ kind }: Node): boolean {
  return kind === 'map' || kind === 'list';
}

function fieldReader({ name, from }: SourceField): RecordReader {
  return from === undefined ? pathReader([name]) : compileReader(from);
}

/** The keys of a record that a source reads. */
export function listReadKeys({ fields, where }: HostSource): string[] {
  const readers = [...fields.map(fieldReader), ...(where ? [compileReader(where)] : [])];
  return [...new Set(readers.flatMap(({ paths }) => paths.map(([key]) => key)))];
}

/** Returns the records that `where` selects and whose fields fit their types. */
export function pickFields(
  hostSource: HostSource,
  answer: Answer,
  declared: Pick<HostSource, 'where' | 'fields'> = hostSource,
): Outcome<HostRecord[]> {
  const picked = pickRecords(hostSource, answer, declared);
  const undecoded = answer.findUndecoded?.();
  return undecoded ? { value: [], diagnostics: [reportUnreadable(hostSource, undecoded)] } : picked;
}

function pickRecords(
  hostSource: HostSource,
  answer: Answer,
  { where, fields: declaredFields }: Pick<HostSource, 'where' | 'fields'>,
): Outcome<HostRecord[]> {
  const condition = where && { span: where.span, reader: compileReader(where) };
  const fields = declaredFields.map((field): FieldReading => ({
    field,
    reader: fieldReader(field),
    splitCells: new Map(),
  }));
  const selects = condition ? selector(hostSource, condition, answer) : () => ok(true);
  const diagnostics = [
    ...(condition ? checkPaths(hostSource, answer, { ...condition, isRequired: false }) : []),
    ...fields.flatMap(({ field, reader }) =>
      checkPaths(hostSource, answer, {
        span: field.from?.span ?? field,
        reader,
        isRequired:
          (field.from === undefined || parseKeyPath(field.from.value) !== undefined) &&
          !passes(nullNode, field.type),
      }),
    ),
    ...(condition?.reader.check?.(answer) ?? []),
    ...fields.flatMap(({ reader }) => checkSelected(reader, answer, selects)),
  ];
  if (hasErrors(diagnostics)) return { value: [], diagnostics };
  const pickers = fields.map((reading) => fieldPicker(hostSource, reading, answer));
  const records: HostRecord[] = [];
  for (const raw of answer.records) {
    const picked = pickRecord(raw, selects, pickers);
    const { id, source, start, end } = raw;
    if (picked.ok) {
      if (picked.value === undefined) continue;
      records.push({ hostSource, id, values: picked.value, source, start, end });
      if (raw.warning !== undefined) diagnostics.push(raw.warning);
      continue;
    }
    for (const fault of picked.error) {
      if ('code' in fault) return { value: [], diagnostics: [...diagnostics, fault] };
      diagnostics.push(reportInvalidRecord({ hostSource, id, source, start, end }, fault));
    }
  }
  const splits = fields.flatMap((reading) => checkSplits(hostSource, reading));
  return {
    value: records,
    diagnostics: [...diagnostics, ...warnOfNumericNames(declaredFields, records), ...splits],
  };
}

/** Checks the comparisons of a field against the selected records. Most have no finding in any, which spares `where` a pass. */
function checkSelected(
  reader: RecordReader,
  answer: Answer,
  selects: Picker<boolean>,
): Diagnostic[] {
  if (reader.check === undefined || reader.check(answer).length === 0) return [];
  const records = answer.records.filter((record) => {
    const selected = selects(record);
    return selected.ok && selected.value;
  });
  return reader.check({ ...answer, records });
}

/** One finding if the field has split a cell at a space unasked. */
function checkSplits(hostSource: HostSource, { field, splitCells }: FieldReading): Diagnostic[] {
  const spaced = [...splitCells].filter(([text]) => hasSpacedWords(text));
  const [text, record] = spaced.find(([cell]) => mayBePhrase(cell)) ?? spaced[0] ?? [];
  if (text === undefined || record === undefined) return [];
  return [warnOfSpacedCell(hostSource, field, { record, text }, [...splitCells.keys()])];
}

/** The values of a record; undefined if it is not selected. */
function pickRecord(
  raw: RawRecord,
  selects: Picker<boolean>,
  pickers: readonly Picker<Node>[],
): Result<Node[] | undefined, readonly Fault[]> {
  if (raw.fault !== undefined) return fail([{ message: ` ${raw.fault}` }]);
  const selected = selects(raw);
  if (!selected.ok) return fail([selected.error]);
  if (!selected.value) return ok(undefined);
  const values: Node[] = [];
  let faults: Fault[] | undefined;
  for (const pick of pickers) {
    const picked = pick(raw);
    if (picked.ok) values.push(picked.value);
    else (faults ??= []).push(picked.error);
  }
  return faults === undefined ? ok(values) : fail(faults);
}

function selector(
  hostSource: HostSource,
  { span, reader }: { readonly span: Span; readonly reader: RecordReader },
  answer: Answer,
): Picker<boolean> {
  return (record) => {
    const read = reader.read(record);
    if (!read.ok)
      return fail(
        describeFault(hostSource, record, { name: 'where', span, reader, answer }, read.error),
      );
    const { value } = read;
    if (value.kind === 'bool' || value.kind === 'null')
      return ok(value.kind === 'bool' && value.value);
    const actual = isCollection(value) ? describeValue(value) : `a value of type ${value.kind}`;
    const subject = describeRecord({ hostSource, id: record.id });
    return fail(
      diagnostic(
        'source/declaration',
        span,
        `\`where\` gives ${actual} for ${subject}, not true or false`,
        {
          help: isCollection(value)
            ? 'to select the records in which it is not empty, append `| length > 0`'
            : 'compare it; append `| bool` if it is a word such as `TRUE` or `no`, or `is not none` if any value counts',
        },
      ),
    );
  };
}

function describeFault(
  hostSource: HostSource,
  record: RawRecord,
  reading: Reading,
  fault: ReadFault,
): Fault {
  if (fault.kind === 'sensitive') return reportSensitive(hostSource, record, reading);
  const { name, span } = reading;
  return {
    message: `: \`${name}\` cannot be evaluated: ${fault.message}`,
    help:
      hostSource.type === 'csv'
        ? 'cells are text: convert them with `| int` or `| bool`'
        : undefined,
    related: [{ span, message: 'the expression is here' }],
  };
}

/** Results are remembered for this many different cells of a column. */
const maxRemembered = 256;

function fieldPicker(
  hostSource: HostSource,
  { field, reader, splitCells }: FieldReading,
  answer: Answer,
): Picker<Node> {
  const { columns, isBlankNull = false } = answer;
  const isText = columns !== undefined;
  const convert = (node: Node): Node | undefined =>
    convertValue(node, field.type, isText, field.separators);
  const emptyList: Node = { kind: 'list', items: [], ...nowhere };
  const asNull = convert(nullNode) ?? (isText ? convert(emptyList) : undefined);
  const fit = (node: Node): Result<Node, Fault> => {
    const forbidden = findForbidden(node);
    if (forbidden !== undefined) return fail({ message: `: \`${field.name}\` ${forbidden}` });
    const plain = withoutMarks(node);
    const isBlank = plain.kind === 'string' && plain.value === '';
    const converted = isBlank && isBlankNull ? (asNull ?? convert(plain)) : convert(plain);
    const value = converted ?? (isBlank || plain.kind === 'null' ? asNull : undefined);
    if (value !== undefined) return ok(value);
    return fail(describeDamagedField(field, plain) ?? describeMismatch(field, plain, isText));
  };
  const results = new Map<string, Result<Node, Fault>>();
  const subject = { name: field.name, span: field.from?.span ?? field, reader, answer };
  const checkThousands = columns && compileThousandsCheck(field, reader, answer.records, columns);
  return (record) => {
    const read = reader.read(record);
    if (!read.ok) return fail(describeFault(hostSource, record, subject, read.error));
    const node = read.value;
    if (node.kind !== 'string') return fit(node);
    const remembered = results.get(node.value);
    if (remembered !== undefined) return remembered;
    const fitted = fit(node);
    const ambiguity = fitted.ok ? checkThousands?.(node.value, fitted.value) : undefined;
    const result = ambiguity === undefined ? fitted : fail(ambiguity);
    if (results.size <= maxRemembered) results.set(node.value, result);
    const isSplit = result.ok && result.value.kind === 'list' && field.separators === undefined;
    if (isSplit && !splitCells.has(node.value)) splitCells.set(node.value, record);
    return result;
  };
}
