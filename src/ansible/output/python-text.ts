/**
 * Values as Python prints them (`str()`), which is how `ansible-inventory --graph --vars` shows variables: maps and
 * lists in Python's notation, top-level strings without quotes. Encrypted and sensitive values are `<redacted>`.
 */
import { quoteText } from '../../formats/jinja/expressions.js';
import { isSpecial, type Data } from '../../inventory/model/component-data.js';
import { pythonFloat } from '../../inventory/model/json.js';
import { isRedacted, redacted } from '../../base/secrecy/secrecy.js';
import { unknownTemplate } from '../../inventory/model/unknown-template.js';
import type { Node } from '../../formats/yaml/node.js';

/** `str()` of a merged value. */
export function pythonText(node: Node): string {
  if (isRedacted(node)) return redacted;
  if (node.kind === 'unknown') return unknownTemplate(node);
  return node.kind === 'string' || node.kind === 'unsafe' ? node.value : pythonRepr(node);
}

/** `str()` of plain data. */
export function pythonTextOfData(data: Data): string {
  if (typeof data === 'string') return data;
  return typeof data === 'object' && isSpecial(data) ? pythonText(data.special) : reprOfData(data);
}

function pythonRepr(node: Node): string {
  if (isRedacted(node)) return quoteText(redacted);
  switch (node.kind) {
    case 'string':
    case 'unsafe':
    case 'vault':
      return quoteText(node.value);
    case 'int':
      return String(node.value);
    case 'float':
      return pythonFloat(node.value);
    case 'bool':
      return boolText(node.value);
    case 'null':
    case 'unset':
      return 'None';
    case 'unknown':
      return quoteText(unknownTemplate(node));
    case 'list':
      return `[${node.items.map(pythonRepr).join(', ')}]`;
    case 'map':
      return dictText(node.entries.map(({ key, value }) => [key, pythonRepr(value)]));
  }
}

function reprOfData(data: Data): string {
  if (typeof data === 'string') return quoteText(data);
  if (typeof data === 'number') return String(data);
  if (typeof data === 'boolean') return boolText(data);
  if (isSpecial(data)) return pythonRepr(data.special);
  if (Array.isArray(data)) return `[${(data as readonly Data[]).map(reprOfData).join(', ')}]`;
  const pairs =
    data instanceof Map
      ? [...(data as ReadonlyMap<string, Data>)]
      : Object.entries(data as Readonly<Record<string, Data | undefined>>);
  return dictText(
    pairs.flatMap(([key, value]) => (value === undefined ? [] : [[key, reprOfData(value)]])),
  );
}

function dictText(pairs: readonly (readonly [string, string])[]): string {
  return `{${pairs.map(([key, text]) => `${quoteText(key)}: ${text}`).join(', ')}}`;
}

function boolText(value: boolean): string {
  return value ? 'True' : 'False';
}
