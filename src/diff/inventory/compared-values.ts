/**
 * Builds the values that a change has on its two sides, and the keys by which equal values are recognised. The values
 * still hold secrets, which `publish/` hides.
 */
import { isRedacted } from '../../base/secrecy/secrecy.js';
import type { Node } from '../../formats/yaml/node.js';
import { dataToJson, nodeToJson, type JsonStyle } from '../../inventory/model/json.js';
import type { ComparedValue, Change } from '../model/model.js';
import type { Span } from '../../base/source/source.js';

/** JSON on one line, without the encrypted and sensitive values. */
export const oneLine: JsonStyle = { unit: '', redact: true, markTemplates: false };

/** A value of which nothing may be shown. */
export const secretValue: ComparedValue = { kind: 'secret' };

/** The value of a variable at the path `keys`. `counterpart` is the value that the other side has there. */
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

/**
 * A number, boolean or list of names. `holdsPlainText` says that the names were computed from values, which may be
 * secrets.
 */
export function jsonValue(
  value: number | boolean | readonly string[],
  holdsPlainText = false,
): ComparedValue {
  const text = Array.isArray(value)
    ? `[${value.map((item) => JSON.stringify(item)).join(', ')}]`
    : JSON.stringify(value);
  return { kind: 'label', json: text, words: text, holdsPlainText };
}

/** A value as JSON on one line. Encrypted and sensitive parts are redacted, so two different secrets look the same. */
export function jsonOfNode(node: Node): string {
  return nodeToJson(node, oneLine, '');
}

/** A key that is equal for values that look the same. */
export function keyOfCompared(value: ComparedValue | undefined): string {
  if (value?.kind === 'node') return jsonOfNode(value.node);
  if (value?.kind === 'label') return value.json;
  if (value?.kind === 'part') return dataToJson(value.data, oneLine, '');
  return JSON.stringify(value ?? '');
}

/** A key that is equal for spans that start at the same position of a file. */
export function keyOfPosition(span: Span | undefined): string {
  return span ? `${span.source.path}:${span.start}` : '';
}

/** Whether a value has a string or number that could be the plain text of a secret. */
export function holdsPlainText(node: Node): boolean {
  if (isRedacted(node)) return false;
  if (node.kind === 'map') return node.entries.length > 0;
  if (node.kind === 'list') return node.items.some(holdsPlainText);
  return 'value' in node && node.kind !== 'bool';
}

/** Equal for the changes of one variable that have the same old and the same new value. */
export function keyOfValues({ name, old, new: current }: Change): string {
  return [name, keyOfCompared(old?.value), keyOfCompared(current?.value)].join('\n');
}
