/**
 * NetBox ignores a filter that it does not know, and answers with every object. Its schema takes
 * long to build and lacks custom fields, so each filter is tried instead.
 */
import { fail, ok, type Result } from '../../../base/data/result.js';
import { diagnostic, type Diagnostic } from '../../../base/diagnostics/diagnostic.js';
import { scalarText } from '../../../inventory/host-sources/field-references.js';
import type { HostSource } from '../../../inventory/model/host-source.js';
import type { RawRecord } from '../../../inventory/host-sources/answer.js';
import { followKeys } from '../../../inventory/host-sources/key-path.js';
import { entriesOf, textOf } from '../../../inventory/model/read.js';
import { findEntry, type Entry, type Node } from '../../../formats/yaml/node.js';
import { didYouMean, nearest } from '../../../base/text/suggest.js';
import { reportFailedFetch } from '../read-input.js';
import type { ListObjects, Query, FailedQuery } from './netbox-client.js';

/** Parameters that shape the answer, and select nothing. */
const notFilters = /^(?:limit|offset|start|ordering|fields|omit|exclude|brief|format|export)$/;

/** Only for suggestions. */
const commonFilters =
  'name status site region role tag tenant platform location rack cluster manufacturer device_type has_primary_ip';

const onlyOneId: Query = [
  ['limit', '1'],
  ['fields', 'id'],
  ['exclude', 'config_context'],
];

/** The option `filter` as parameters. Each item of a list is one. */
export function readFilters({ options }: HostSource): Query {
  return entriesOf(options, 'filter').flatMap(({ key, value }) =>
    listValues(value).map((text) => [key, text] as const),
  );
}

function listValues(value: Node): string[] {
  return (value.kind === 'list' ? value.items : [value]).map((item) => scalarText(item) ?? 'null');
}

/** The filters on custom fields, each with the name of its field. */
export function listCustomFilters({
  options,
}: HostSource): { readonly field: string; readonly texts: string[] }[] {
  return entriesOf(options, 'filter')
    .filter(({ key }) => key.startsWith('cf_') && !key.includes('__'))
    .map(({ key, value }) => ({
      field: key.slice('cf_'.length),
      texts: listValues(value).map((text) => text.toLowerCase()),
    }));
}

/**
 * By default, NetBox searches a custom text field with `icontains`, so that `cf_env: prod` also finds `preprod`.
 * Returns the records without those that only contain what a filter asks for.
 */
export function withoutPartialMatches(
  hostSource: HostSource,
  records: readonly RawRecord[],
): RawRecord[] {
  const filters = listCustomFilters(hostSource);
  return records.filter((record) =>
    filters.every(({ field, texts }) => {
      const value = textOf(followKeys(record.get('custom_fields'), [field]))?.toLowerCase();
      return (
        value === undefined || texts.includes(value) || !texts.some((text) => value.includes(text))
      );
    }),
  );
}

/** Reports the filters that NetBox would ignore. */
export async function checkFilters(
  hostSource: HostSource,
  list: ListObjects,
): Promise<readonly Diagnostic[]> {
  const filters = entriesOf(hostSource.options, 'filter');
  const misplaced = filters.filter(({ key }) => notFilters.test(key));
  if (filters.length === 0 || misplaced.length > 0) return misplaced.map(reportUnknown);
  // Nearly every filter that exists rejects a null character.
  const probe = await list([...onlyOneId, ...filters.map(({ key }) => [key, '\0'] as const)]);
  const proven = (probe.ok ? undefined : probe.error.rejected) ?? [];
  const faults: Diagnostic[] = [];
  for (const filter of filters.filter(({ key }) => !proven.includes(key))) {
    const kind = await tryFilter(hostSource, list, filter);
    if (!kind.ok) return [kind.error.fault];
    if (kind.value === 'ignored') faults.push(reportUnknown(filter));
    if (kind.value === 'boolean' && !hasBooleanValue(filter))
      faults.push(
        diagnostic(
          'source/declaration',
          filter.value,
          `NetBox ignores the filter \`${filter.key}\` unless it is \`true\` or \`false\``,
        ),
      );
  }
  return faults;
}

function hasBooleanValue({ value }: Entry): boolean {
  return /^(?:[Tt]rue|[Ff]alse)$/.test(listValues(value).join());
}

/** A filter exists if it rejects `true` or `false`, or hides an object for one of them. */
async function tryFilter(
  hostSource: HostSource,
  list: ListObjects,
  filter: Entry,
  attempts = 3,
): Promise<Result<'ignored' | 'boolean' | 'other', FailedQuery>> {
  const name = filter.key;
  const any = await list(onlyOneId);
  if (!any.ok) return any;
  const id = readId(any.value.results[0]);
  if (id === undefined) return ok('other');
  const sample: Query = [...onlyOneId, ['id', String(id)]];
  let matches = 0;
  for (const value of ['true', 'false']) {
    const page = await list([...sample, [name, value]]);
    if (!page.ok) return page.error.rejected?.includes(name) === true ? ok('other') : page;
    matches += page.value.results.length;
  }
  if (matches === 2) return ok('ignored');
  if (matches === 0 && !hasBooleanValue(filter)) {
    // A boolean field without a value on this object hides it for both, but ignores any other word.
    const page = await list([...sample, [name, 'neither-true-nor-false']]);
    if (page.ok && page.value.results.length > 0) return ok('boolean');
  }
  // The object may have been hidden by its deletion.
  const again = await list(sample);
  if (!again.ok) return again;
  if (again.value.results.length > 0) return ok(matches === 1 ? 'boolean' : 'other');
  if (attempts > 1) return await tryFilter(hostSource, list, filter, attempts - 1);
  const reason = `objects kept disappearing while the filter \`${name}\` was checked`;
  return fail({ fault: reportFailedFetch(hostSource, reason) });
}

function reportUnknown(filter: Entry): Diagnostic {
  const near = nearest(filter.key, commonFilters.split(' '));
  return diagnostic(
    'source/declaration',
    filter,
    `NetBox has no filter \`${filter.key}\` for these objects, and would return all of them`,
    {
      help:
        near === undefined || near === filter.key
          ? 'its page `/api/schema/swagger-ui/` lists the filters; that of a custom field starts with `cf_`'
          : didYouMean(near),
    },
  );
}

export function readId(object: Node | undefined): number | undefined {
  const id = object?.kind === 'map' ? findEntry(object, 'id')?.value : undefined;
  return id?.kind === 'int' ? Number(id.value) : undefined;
}
