/** Finds the record, and the fields of it, that a value or a tag of a host was taken from. */
import type { HostRecord, SourceField } from '../../inventory/model/host-source.js';
import type { HostDefinition } from '../../inventory/model/inventory.js';
import { positionAt } from '../../base/source/position.js';
import { textAt, type Span } from '../../base/source/source.js';
import { parseReferences } from '../../inventory/upstream/reference-text.js';
import { findRecordAt } from '../../inventory/model/host-owner.js';
import type { OriginJson } from './explain-json.js';
import { lineOf } from '../../analysis/playbooks/model.js';

export interface RecordOrigin {
  readonly record: HostRecord;
  readonly field: SourceField;
}

/** Returns the origins of the references that are written at a place. */
export type RecordOriginsAt = (written: Span) => readonly RecordOrigin[];

export function recordOriginFinder(definition: HostDefinition): RecordOriginsAt {
  return (written) => {
    // Generated values, such as `ansible_connection`, point to the whole transport or to the name.
    const isGenerated = [definition.name, definition.transport].some(
      (span) => span?.start === written.start,
    );
    const record = isGenerated ? undefined : findRecordAt(definition, written);
    if (record === undefined) return [];
    const { name, fields } = record.hostSource;
    const used = new Set(
      parseReferences(textAt(written)).pieces.flatMap((piece) =>
        piece.kind === 'reference' && piece.upstream.name === name ? piece.export.name : [],
      ),
    );
    return fields.filter((field) => used.has(field.name)).map((field) => ({ record, field }));
  };
}

/** "ec2.ip from private_ip_address  record i-0abc  .inventory.hosts/ec2.json:41". */
export function recordOriginText({ record, field }: RecordOrigin): string {
  const from = field.from === undefined ? '' : ` from ${field.from.value}`;
  return `${record.hostSource.name}.${field.name}${from}  ${recordText(record)}`;
}

/** The ID of a row in a CSV file is its line, which is not repeated. */
export function recordText(record: HostRecord): string {
  const { hostSource, id } = record;
  const isRow = hostSource.type === 'csv' && hostSource.directFile !== undefined;
  return `${isRow ? '' : `record ${id}  `}${lineOf(record)}`;
}

/** The field `records` of JSON output; undefined if there are none. */
export function recordOriginData(origins: readonly RecordOrigin[]): OriginJson['records'] {
  if (origins.length === 0) return undefined;
  return origins.map(({ record, field }) => ({
    source: record.hostSource.name,
    field: field.name,
    from: field.from?.value ?? field.name,
    id: record.id,
    place: { file: record.source.path, ...positionAt(record.source, record.start) },
  }));
}
