/** Tells whether a record's letter case or spaces decide what an expression gives for it. */
import type { Node } from '../../formats/yaml/node.js';
import { mapParts } from '../../formats/yaml/walk.js';
import type { RawRecord } from './answer.js';
import type { RecordReader } from './record-reader.js';

/** Texts that a reader takes for the same give the same result. */
export function foldText(text: string): string {
  return text.trim().replace(/\s+/g, ' ').toLowerCase();
}

/**
 * Whether the result may change if the record spells its texts as the expression does. It does not for
 * `site == 'oslo' and status != 'retired'` and a record of another site.
 */
export function dependsOnSpelling(
  read: RecordReader['read'],
  record: RawRecord,
  spellings: readonly string[],
): boolean {
  const respell = (node: Node): Node => {
    if (node.kind !== 'string' && node.kind !== 'unsafe') return mapParts(node, respell);
    const value = spellings.find((text) => foldText(text) === foldText(node.value));
    return value === undefined ? node : { ...node, value };
  };
  const { id, source, start, end } = record;
  const get = (key: string): Node | undefined => {
    const value = record.get(key);
    return value && respell(value);
  };
  const before = read(record);
  const after = read({ id, source, start, end, get, keys: () => record.keys() });
  if (!before.ok || !after.ok || !('value' in before.value && 'value' in after.value)) return true;
  return before.value.value !== after.value.value;
}
