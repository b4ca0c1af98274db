/** Turns a list or map of JSON values into records. A value that is not a map is read as `record_value`. */
import { nowhere, type Span } from '../../base/source/source.js';
import type { Entry, MapNode, Node } from '../../formats/yaml/node.js';
import type { HostSource } from '../model/host-source.js';
import { createRecord, type Answer, type RawRecord } from './answer.js';
import { listReadKeys } from './pick-fields.js';

/** The key under which a record of a map has its own key, which is often the only name of the host. */
export const keyField = 'record_key';
export const valueField = 'record_value';

/** Gives the span at which messages about a record point. */
type Place = (node: Span) => Span;

export function listItems(items: readonly Node[], place: Place): Answer {
  const list = (convert: (value: Node) => Node): RawRecord[] =>
    items.map((item, index) => createRecord(index, convert(item), place(item)));
  return { records: list((item) => item), ...(arePlain(items) && { plainRecords: list(wrap) }) };
}

export function listEntries({ entries }: MapNode, place: Place): Answer {
  const list = (convert: (value: Node) => Node): RawRecord[] =>
    entries.map((entry) =>
      createRecord(entry.key, withKey(convert(entry.value), entry), place(entry)),
    );
  const isPlain = arePlain(entries.map(({ value }) => value));
  return { records: list((value) => value), ...(isPlain && { plainRecords: list(wrap) }) };
}

/**
 * Chooses between the two readings of plain values. Unless the source asks for them, a document such as
 * `{"name": "web1"}` stays one record, and `invalid: skip` skips what is not a map.
 */
export function chooseRecords(hostSource: HostSource, answer: Answer): Answer {
  const { records, plainRecords } = answer;
  if (plainRecords === undefined) return answer;
  const keys = listReadKeys(hostSource);
  const isAskedFor =
    keys.includes(valueField) || (keys.length > 0 && keys.every((key) => key === keyField));
  const isSkipped = hostSource.skipsInvalid && hostSource.fields.length > 0;
  const hasMap = records.some(({ fault }) => fault === undefined);
  return isAskedFor || (!hasMap && !isSkipped) ? { ...answer, records: plainRecords } : answer;
}

/** Among maps, a plain value is a mistake. */
function arePlain(values: readonly Node[]): boolean {
  return values.every(({ kind }) => kind !== 'map') && values.some(({ kind }) => kind !== 'null');
}

function wrap(value: Node): MapNode {
  return { kind: 'map', entries: [{ key: valueField, value, ...nowhere }], ...nowhere };
}

function withKey(record: Node, entry: Entry): Node {
  if (record.kind !== 'map') return record;
  const { key, source, start, end } = entry;
  const value: Node = { kind: 'string', value: key, source, start, end };
  return { ...record, entries: [...record.entries, { ...entry, key: keyField, value }] };
}
