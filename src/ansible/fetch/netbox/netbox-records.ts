/**
 * The devices or virtual machines of NetBox. Each page asks for the IDs after the last one, so that
 * a deletion moves no other object out of sight, and no link in an answer is ever followed.
 * Loads late: only sources of this type need it.
 */
import { diagnostic, type Diagnostic } from '../../../base/diagnostics/diagnostic.js';
import { createRecord, type RawRecord } from '../../../inventory/host-sources/answer.js';
import { parseKeyPath } from '../../../inventory/host-sources/key-path.js';
import { listReadKeys } from '../../../inventory/host-sources/pick-fields.js';
import type { HostSource } from '../../../inventory/model/host-source.js';
import type { System } from '../../../base/platform/system.js';
import { didYouMean, knownNames, nearest } from '../../../base/text/suggest.js';
import { failedFetch, type Fetched } from '../fetcher.js';
import { reportFailedFetch } from '../read-input.js';
import { connectToNetbox, type ListObjects, type Query } from './netbox-client.js';
import {
  checkFilters,
  listCustomFilters,
  readFilters,
  readId,
  withoutPartialMatches,
} from './netbox-filters.js';

/** The largest page that NetBox allows by default. It sends less if its limit is lower. */
const pageSize = 1000;

export async function fetchNetbox(system: System, hostSource: HostSource): Promise<Fetched> {
  const list = connectToNetbox(system, hostSource);
  if (!list.ok) return failedFetch(list.error);
  const ignored = await checkFilters(hostSource, list.value);
  if (ignored.length > 0) return { value: undefined, diagnostics: ignored };
  const keys = listNeededKeys(hostSource);
  const fetched = await fetchPages(hostSource, list.value, keys);
  const first = fetched.value?.records[0];
  const unknown = keys?.filter((key) => first !== undefined && first.get(key) === undefined) ?? [];
  return unknown.length === 0
    ? fetched
    : { value: undefined, diagnostics: await reportUnknownKeys(hostSource, list.value, unknown) };
}

/** Undefined if all are needed: for `--suggest`, and for expressions over the whole record. */
function listNeededKeys(hostSource: HostSource): readonly string[] | undefined {
  const { fields, where } = hostSource;
  const readsWhole = [where, ...fields.map(({ from }) => from)].some(
    (text) => text && /\brecord\b/.test(text.value) && parseKeyPath(text.value) === undefined,
  );
  return fields.length === 0 || readsWhole
    ? undefined
    : [...new Set(['id', ...listReadKeys(hostSource)])];
}

async function fetchPages(
  hostSource: HostSource,
  list: ListObjects,
  keys: readonly string[] | undefined,
): Promise<Fetched> {
  const custom = listCustomFilters(hostSource).length === 0 ? [] : ['custom_fields'];
  const shape: Query = [
    ['limit', String(pageSize)],
    ['ordering', 'id'],
    ...(keys === undefined
      ? []
      : [['fields', [...new Set([...keys, ...custom])].join(',')] as const]),
    ...(keys?.includes('config_context') === false ? [['exclude', 'config_context'] as const] : []),
  ];
  const disordered = reportFailedFetch(hostSource, 'NetBox did not answer in the order of IDs');
  const records: RawRecord[] = [];
  let filters = readFilters(hostSource);
  for (let lastId = -1; ;) {
    const page = await list([...filters, ...shape]);
    if (!page.ok) return failedFetch(page.error.fault);
    const { results, hasNext } = page.value;
    for (const object of results) {
      const id = readId(object);
      if (id === undefined || id <= lastId) return failedFetch(disordered);
      records.push(createRecord(String(id), object, hostSource));
      lastId = id;
    }
    if (!hasNext)
      return {
        value: { records: withoutPartialMatches(hostSource, records), isBlankNull: true },
        diagnostics: [],
      };
    if (results.length === 0) return failedFetch(disordered);
    filters = [...filters.filter(([name]) => name !== 'id__gt'), ['id__gt', String(lastId)]];
  }
}

/** NetBox sends every key that it knows, even without a value, and ignores the others. */
async function reportUnknownKeys(
  hostSource: HostSource,
  list: ListObjects,
  keys: readonly string[],
): Promise<Diagnostic[]> {
  const page = await list([['limit', '1']]);
  const [whole] = page.ok ? page.value.results : [];
  const actualKeys = whole?.kind === 'map' ? whole.entries.map(({ key }) => key) : [];
  return keys.map((key) => {
    const near = nearest(key, actualKeys);
    const field = hostSource.fields.find(({ name, from }) => (from?.value ?? name).includes(key));
    return diagnostic(
      'source/missing-key',
      field?.from?.span ?? field ?? hostSource.where?.span ?? hostSource,
      `no record of \`${hostSource.name}\` has \`${key}\``,
      { help: near === undefined ? knownNames(actualKeys) : didYouMean(near) },
    );
  });
}
