/** Compares the records of a snapshot with those that its source gives now. */
import { byCodePoint } from '../../base/data/order.js';
import type { HostRecord, HostSource, RecordId } from '../model/host-source.js';
import type { RawRecord } from './answer.js';
import { writeFields } from './snapshot.js';

/** A position does not identify a record, so a list that was only shuffled is not a change. */
export function haveSameRecords(
  { fields }: HostSource,
  earlier: readonly RawRecord[],
  current: readonly HostRecord[],
): boolean {
  if (earlier.length !== current.length) return false;
  const hasIds = current.some(({ id }) => typeof id === 'string');
  const label = (id: RecordId): string => (hasIds ? String(id) : '');
  const before = earlier.map(
    (record) => label(record.id) + writeFields(fields.map(({ name }) => [name, record.get(name)])),
  );
  const after = current.map(
    ({ id, values }) =>
      label(id) + writeFields(fields.map(({ name }, index) => [name, values[index]])),
  );
  after.sort(byCodePoint);
  return before.sort(byCodePoint).every((text, index) => text === after[index]);
}
