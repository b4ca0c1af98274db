/**
 * Reads the records of a snapshot that has the layout in which it was written, with the engine's own
 * JSON parser. That is several times faster than building a syntax tree. Any other text, including
 * a damaged one, is left to the exact reader.
 */
import type { RecordId } from '../model/host-source.js';
import { nowhere, type Source } from '../../base/source/source.js';
import type { Node } from '../../formats/yaml/node.js';
import type { RawRecord } from './answer.js';
import { nullNode, textNode } from './field-values.js';

type Plain = string | number | boolean | null | readonly Plain[];

const opening = '\n  "records": [\n';
const closing = '\n  ]\n}\n';

/** A float or a long integer, of which `JSON.parse` could lose the type or digits. */
const needsExactReader = /[:,[]\s*-?\d+(?:[.eE]|\d{15})/;

/** Returns the document without its records, and the records; undefined for any other layout. */
export function readSnapshotLines(
  source: Source,
): { readonly head: Source; readonly records: RawRecord[] } | undefined {
  const { text } = source;
  const first = text.indexOf(opening) + opening.length;
  const last = text.length - closing.length;
  if (first < opening.length || !text.endsWith(closing)) return undefined;
  if (needsExactReader.test(text.slice(first - 1))) return undefined;
  const records: RawRecord[] = [];
  const ids = new Set<RecordId>();
  for (let start = first; start < last;) {
    const end = text.indexOf('\n', start);
    if (end < last && text[end - 1] !== ',') return undefined;
    const record = parseLine(source, start, end < last ? end - 1 : end);
    if (record === undefined || ids.has(record.id)) return undefined;
    ids.add(record.id);
    records.push(record);
    start = end + 1;
  }
  return { head: { ...source, text: `${text.slice(0, first)}]}` }, records };
}

function parseLine(source: Source, start: number, end: number): RawRecord | undefined {
  try {
    const { id, fields } = JSON.parse(source.text.slice(start, end)) as Record<string, unknown>;
    if (typeof id !== 'string' && typeof id !== 'number') return undefined;
    if (typeof fields !== 'object' || fields === null || Array.isArray(fields)) return undefined;
    const stored = fields as Record<string, unknown>;
    for (const name in stored) if (!isPlain(stored[name])) return undefined;
    return new StoredRecord(id, fields as Record<string, Plain>, source, start + 4);
  } catch {
    return undefined;
  }
}

/** A map is not, because `JSON.parse` could change the order of its keys. */
function isPlain(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return true;
  return Array.isArray(value) && value.every((item) => typeof item !== 'object');
}

/** A class, because a snapshot can have many records, and an instance needs no closures. */
class StoredRecord implements RawRecord {
  readonly end: number;

  constructor(
    readonly id: RecordId,
    private readonly fields: Readonly<Record<string, Plain>>,
    readonly source: Source,
    readonly start: number,
  ) {
    this.end = start;
  }

  get(key: string): Node | undefined {
    return Object.hasOwn(this.fields, key) ? toNode(this.fields[key] ?? null) : undefined;
  }

  keys(): readonly string[] {
    return Object.keys(this.fields);
  }
}

function toNode(value: Plain): Node {
  if (typeof value === 'string') return textNode(value);
  const { source, start, end } = nowhere;
  if (typeof value === 'number') return { kind: 'int', value, source, start, end };
  if (typeof value === 'boolean') return { kind: 'bool', value, source, start, end };
  return value === null ? nullNode : { kind: 'list', items: value.map(toNode), source, start, end };
}
