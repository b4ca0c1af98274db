/**
 * The snapshot of a source: a JSON document with one record on each line (`docs/json.md`).
 * A snapshot is untrusted like the records in it, and its values are checked whenever it is read.
 */
import { fail, ok, type Result } from '../../base/data/result.js';
import type { HostRecord, HostSource, RecordId } from '../model/host-source.js';
import { nodeToJson, type JsonStyle } from '../model/json.js';
import { childMap, itemsOf, textAt, textOf } from '../model/read.js';
import { whollySecret } from '../../base/secrecy/secret-sources.js';
import { startOf, type Source, type Span } from '../../base/source/source.js';
import { findEntry, type MapNode, type Node } from '../../formats/yaml/node.js';
import { readJson } from '../../formats/yaml/read/json.js';
import { createRecord, type RawRecord, type StateVersion, type TextFault } from './answer.js';
import { readSnapshotLines } from './snapshot-lines.js';
import { findConflictMarker } from '../../base/text/conflict-marker.js';
import { maxOf } from '../../base/data/arrays.js';

const format = 1;

export const doubtCodes = [
  'source/comparison',
  'source/split-at-spaces',
  'source/merge-conflict',
  'source/null-field',
] as const;

/** A likely mistake that the fetch has found (`doubts.ts`). */
export interface Doubt {
  readonly code: (typeof doubtCodes)[number];
  /** Undefined if it concerns `where`, or the whole source. */
  readonly field: string | undefined;
  readonly message: string;
  readonly help: string | undefined;
  /** For a live source, the positions of the records that cause it. */
  readonly rows: readonly number[];
}

interface SnapshotHead {
  readonly doubts?: readonly Doubt[] | undefined;
  /** Maps former names that the inventory mentions to the present ones. */
  readonly renames?: ReadonlyMap<string, string> | undefined;
  /** The digest of the declaration, and of the plugin's file if there is one. */
  readonly digest: string;
  readonly pluginDigest: string | undefined;
  /** When the records were fetched, in ISO 8601. */
  readonly time: string;
  readonly state: StateVersion | undefined;
  /** For a live source, the digest of the environment of the fetch. */
  readonly environment?: string | undefined;
}

export interface Snapshot extends SnapshotHead {
  /** Their keys are the names of the fields. */
  readonly records: readonly RawRecord[];
}

const style: JsonStyle = { unit: '', redact: false, markTemplates: false };

/** The fields of a record as they are stored. */
export function writeFields(entries: readonly (readonly [string, Node | undefined])[]): string {
  const pairs = entries.map(
    ([name, value]) => `${JSON.stringify(name)}: ${value ? nodeToJson(value, style, '') : 'null'}`,
  );
  return `{${pairs.join(', ')}}`;
}

export function writeSnapshot(
  { name, fields }: HostSource,
  { digest, pluginDigest, time, state, environment, renames, doubts = [] }: SnapshotHead,
  records: readonly HostRecord[],
): string {
  const head = {
    format,
    source: name,
    digest,
    plugin_digest: pluginDigest,
    environment,
    time,
    ...state,
    doubts: doubts.length === 0 ? undefined : doubts,
    renames: renames?.size ? Object.fromEntries(renames) : undefined,
    count: records.length,
  };
  const headLines = Object.entries(head).flatMap(([key, value]) =>
    value === undefined ? [] : [`  "${key}": ${JSON.stringify(value)},\n`],
  );
  const lines = records.map(({ id, values }) => {
    const stored = writeFields(fields.map((field, index) => [field.name, values[index]]));
    return `\n    {"id": ${JSON.stringify(id)}, "fields": ${stored}}`;
  });
  return `{\n${headLines.join('')}  "records": [${lines.join(',')}\n  ]\n}\n`;
}

/** The reason completes "the snapshot …". */
export function readSnapshot(file: Source): Result<Snapshot, TextFault> {
  const source = whollySecret(file);
  const damaged = (reason: string, span = startOf(source)): Result<never, TextFault> =>
    fail({
      span: { source, start: span.start, end: span.start },
      message: `is damaged: ${reason}`,
    });
  const lines = readSnapshotLines(source);
  const read = readJson(lines?.head ?? source);
  if (!read.ok) {
    const marker = findConflictMarker(source.text);
    return marker === undefined
      ? damaged(read.error.message, read.error.span)
      : damaged('it has an unresolved merge conflict', { source, ...marker });
  }
  const root = read.value;
  const version = root.kind === 'map' ? readCount(root, 'format') : undefined;
  if (root.kind !== 'map' || version === undefined || version < format)
    return damaged('it has no valid `format`');
  if (version > format)
    return fail({
      span: startOf(source),
      message: `has format ${version}, but this version of inventory-script reads only format ${format}`,
      help: 'upgrade inventory-script',
    });
  const head = readHead(root);
  const list = findEntry(root, 'records')?.value;
  if (head === undefined || list?.kind !== 'list')
    return damaged('it lacks `digest`, `time` or `records`');
  const records = lines === undefined ? readRecords(list.items) : ok(lines.records);
  if (!records.ok) return damaged(records.error.message, records.error.span);
  return readCount(root, 'count') === records.value.length
    ? ok({ ...head, records: records.value })
    : damaged('`count` is not the number of its records');
}

/**
 * Reads the records that are whole in a damaged snapshot, from both sides of a merge conflict, so that
 * the guards can compare with them. Undefined if some are missing.
 */
export function salvageSnapshot(file: Source): Snapshot | undefined {
  const source = whollySecret(file);
  const readAll = (key: string): string[] =>
    Array.from(
      source.text.matchAll(new RegExp(`^  "${key}": "?([^",\\r\\n]+)`, 'gm')),
      ([, value = '']) => value,
    );
  const records = new Map<string, RawRecord>();
  for (const [line] of source.text.matchAll(/^ {4}\{"id": .*\}/gm)) {
    const read = readJson({ ...source, text: line });
    const stored = read.ok ? readRecords([read.value]) : read;
    for (const record of stored.ok ? stored.value : [])
      records.set(typeof record.id === 'string' ? record.id : line.slice(line.indexOf(',')), {
        ...record,
        ...startOf(source),
      });
  }
  if (!readAll('count').some((count) => Number(count) <= records.size)) return undefined;
  const [lineage] = readAll('lineage');
  const state =
    lineage === undefined ? undefined : { lineage, serial: maxOf(readAll('serial').map(Number)) };
  const [environment] = readAll('environment');
  return {
    digest: '',
    pluginDigest: undefined,
    time: '',
    state,
    environment,
    records: [...records.values()],
  };
}

function readHead(root: MapNode): SnapshotHead | undefined {
  const [digest, pluginDigest, time, lineage] = ['digest', 'plugin_digest', 'time', 'lineage'].map(
    (key) => textAt(root, key)?.value,
  );
  const serial = readCount(root, 'serial');
  const state = lineage === undefined || serial === undefined ? undefined : { lineage, serial };
  return digest === undefined || time === undefined
    ? undefined
    : {
        digest,
        pluginDigest,
        time,
        state,
        environment: textAt(root, 'environment')?.value,
        doubts: readDoubts(root),
        renames: new Map(
          childMap(root, 'renames')?.entries.map(({ key, value }) => [key, textOf(value) ?? '']),
        ),
      };
}

function readDoubts(root: MapNode): Doubt[] {
  return itemsOf(root, 'doubts').flatMap((item) => {
    if (item.kind !== 'map') return [];
    const [written, field, message = '', help] = ['code', 'field', 'message', 'help'].map(
      (key) => textAt(item, key)?.value,
    );
    const code = doubtCodes.find((each) => each === written);
    const rows = itemsOf(item, 'rows').flatMap((row) =>
      row.kind === 'int' ? Number(row.value) : [],
    );
    return code === undefined ? [] : { code, field, message, help, rows };
  });
}

function readRecords(items: readonly Node[]): Result<RawRecord[], TextFault> {
  const records: RawRecord[] = [];
  const ids = new Set<RecordId>();
  for (const item of items) {
    const span: Span = { source: item.source, start: item.start, end: item.start };
    const map = item.kind === 'map' ? item : undefined;
    const id = map && (textAt(map, 'id')?.value ?? readCount(map, 'id'));
    const fields = map && childMap(map, 'fields');
    if (id === undefined || fields === undefined)
      return fail({ span, message: 'a record lacks `id` or `fields`' });
    if (ids.has(id)) return fail({ span, message: `it has the record \`${id}\` twice` });
    ids.add(id);
    records.push(createRecord(id, fields, span));
  }
  return ok(records);
}

function readCount(map: MapNode, key: string): number | undefined {
  const node = findEntry(map, key)?.value;
  return node?.kind === 'int' && typeof node.value === 'number' ? node.value : undefined;
}
