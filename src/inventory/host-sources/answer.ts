/** What a source returns, before `where` and `fields` are applied. */
import { diagnostic, type Diagnostic, type Related } from '../../base/diagnostics/diagnostic.js';
import {
  describeRecord,
  type HostRecord,
  type HostSource,
  type RecordId,
} from '../model/host-source.js';
import type { Span } from '../../base/source/source.js';
import { findEntry, type MapNode, type Node } from '../../formats/yaml/node.js';

export interface Answer {
  readonly records: readonly RawRecord[];
  /** Another reading, if the data is a list or map of plain values: each value is a record. */
  readonly plainRecords?: readonly RawRecord[] | undefined;
  /** Describes, in lines that are safe in a comment, the groups and variables that no record has. */
  readonly listOmitted?: () => readonly string[];
  /** Set for a table. Its cells are text, which the declared types convert. */
  readonly columns?: Columns;
  /** Set if a table has the markers of a merge conflict, which are then among its records. */
  readonly conflict?: TextFault | undefined;
  /** Finds the first of the cells read so far that could not be decoded. The other cells of a table stop nothing. */
  readonly findUndecoded?: () => TextFault | undefined;
  /** True if an empty string stands for a value that is not set. */
  readonly isBlankNull?: boolean;
  /** Names the resource or output of a Terraform state whose sensitive value a text contains. */
  readonly findSecretOrigin?: (text: string) => string | undefined;
  /** The version of a Terraform state. */
  readonly state?: StateVersion;
}

export interface Columns {
  readonly names: readonly string[];
  readonly delimiter: string;
  readonly has: (key: string) => boolean;
  /** True if the row was recognized as the header by a name that the source reads. */
  readonly isCertain: boolean;
}

export interface StateVersion {
  readonly lineage: string;
  readonly serial: number;
}

/** A record with all its keys. The span is where messages about it point. */
export interface RawRecord extends Span {
  readonly id: RecordId;
  /** Set if the record is malformed: completes "record 3 of `cmdb` …". */
  readonly fault?: string | undefined;
  /** Reported if `where` selects the record. */
  readonly warning?: Diagnostic;
  /** What `record` means in an expression, if it is not the map of all keys. */
  readonly whole?: Node;
  get(key: string): Node | undefined;
  keys(): readonly string[];
}

/** Wraps a value that should be a map. `span` must not expose the record's text. */
export function createRecord(id: RecordId, value: Node, span: Span): RawRecord {
  const map: MapNode | undefined = value.kind === 'map' ? value : undefined;
  return {
    id,
    source: span.source,
    start: span.start,
    end: span.end,
    fault: map === undefined ? 'is not a map' : undefined,
    get: (key) => map && findEntry(map, key)?.value,
    keys: () => map?.entries.map(({ key }) => key) ?? [],
  };
}

/** Why text is not a table or a list of records. */
export interface TextFault {
  readonly span: Span;
  readonly message: string;
  readonly help?: string | undefined;
}

export function reportUnreadable(
  { name }: HostSource,
  { span, message, help }: TextFault,
): Diagnostic {
  return diagnostic('source/unreadable', span, `cannot read the source \`${name}\`: ${message}`, {
    help,
  });
}

/** Why a record cannot become a host. */
export interface RecordError {
  /** Follows the name of the record, with its own separator: ": `ip`: expected …", " is not a map". */
  readonly message: string;
  readonly help?: string | undefined;
  readonly related?: readonly Related[];
}

/** An error, or a warning if the source skips invalid records. */
export function reportInvalidRecord(
  record: Omit<HostRecord, 'values'>,
  { message, help, related = [] }: RecordError,
  code: 'source/invalid-record' | 'source/duplicate-name' = 'source/invalid-record',
): Diagnostic {
  const subject = describeRecord(record);
  const reason = message.startsWith(':') ? message : `: it${message}`;
  return record.hostSource.skipsInvalid
    ? diagnostic('source/skipped-record', record, `${subject} is skipped${reason}`, {
        help,
        related,
      })
    : diagnostic(code, record, subject + message, { help, related });
}
