/**
 * Names the records of a list by their values. With its position as its ID, one new record at the
 * front would change every line of a snapshot.
 */
import { scalarText } from '../../inventory/host-sources/field-references.js';
import type { HostRecord, HostSource } from '../../inventory/model/host-source.js';

/**
 * The ID is the value of the first field that is unique, starting with `name`, or else the values of
 * as many fields as it takes. Records keep their positions if some are equal in all of them.
 */
export function withStableIds(
  { fields }: HostSource,
  records: readonly HostRecord[],
): readonly HostRecord[] {
  if (records.some(({ id }) => typeof id === 'string')) return records;
  const nameIndex = fields.findIndex(({ name }) => name === 'name');
  const columns = [...new Set([Math.max(nameIndex, 0), ...fields.keys()])].map((index) =>
    records.map(({ values }) => (values[index] && scalarText(values[index])) ?? ''),
  );
  const isUnique = (ids: readonly string[]): boolean =>
    !ids.includes('') && new Set(ids).size === ids.length;
  let ids = columns.find(isUnique) ?? records.map(() => '');
  for (const column of columns)
    if (!isUnique(ids)) ids = ids.map((id, row) => `${id} ${column[row] ?? ''}`.trim());
  return isUnique(ids)
    ? records.map((record, row) => ({ ...record, id: ids[row] ?? '' }))
    : records;
}
