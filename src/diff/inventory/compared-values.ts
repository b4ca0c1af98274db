/** Builds the values that a change has on its two sides. They still hold secrets, which `publish/` hides. */
import { isRedacted } from '../../base/secrecy/secrecy.js';
import type { Node } from '../../formats/yaml/node.js';
import { dataToJson, nodeToJson, type JsonStyle } from '../../inventory/model/json.js';
import type { ComparedValue } from '../model/model.js';

const style: JsonStyle = { unit: '', redact: true, markTemplates: false };

/** A value of which nothing may be shown. */
export const secretValue: ComparedValue = { kind: 'secret' };

/** One side of a changed variable, to which `keys` lead. */
export function nodeValue(
  node: Node,
  counterpart: Node | undefined,
  keys: readonly string[],
): ComparedValue {
  return { kind: 'node', node, counterpart, keys };
}

/** A name, type or state, which is no secret. */
export function textValue(text: string): ComparedValue {
  return { kind: 'label', json: JSON.stringify(text), words: text, holdsPlainText: false };
}

/** With `holdsPlainText`, the names were computed from values, which may be secrets. */
export function jsonValue(
  value: number | boolean | readonly string[],
  holdsPlainText = false,
): ComparedValue {
  const text = Array.isArray(value)
    ? `[${value.map((item) => JSON.stringify(item)).join(', ')}]`
    : JSON.stringify(value);
  return { kind: 'label', json: text, words: text, holdsPlainText };
}

/** On one line. Encrypted and sensitive parts are `"<redacted>"`, so two of them look the same. */
export function jsonOfNode(node: Node): string {
  return nodeToJson(node, style, '');
}

/** Equal for values that look the same. */
export function keyOfCompared(value: ComparedValue | undefined): string {
  if (value?.kind === 'node') return jsonOfNode(value.node);
  if (value?.kind === 'label') return value.json;
  return value?.kind === 'part' ? dataToJson(value.data, style, '') : JSON.stringify(value ?? '');
}

/** Whether a value has a string or number that could be the plain text of a secret. */
export function holdsPlainText(node: Node): boolean {
  if (isRedacted(node)) return false;
  if (node.kind === 'map') return node.entries.length > 0;
  if (node.kind === 'list') return node.items.some(holdsPlainText);
  return 'value' in node && node.kind !== 'bool';
}
