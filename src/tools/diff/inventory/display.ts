/**
 * Formats values for display: vault text and sensitive values are redacted, and unknown values show
 * the reference that they depend on.
 */
import { dataToJson, nodeToJson, type JsonStyle } from '../../../inventory/model/json.js';
import type { Data } from '../../../inventory/model/component-data.js';
import { isSpecial } from '../../../inventory/model/component-data.js';
import { holdsRedacted, isRedacted, redacted, secrecyOf } from '../../../base/secrecy/secrecy.js';
import type { Node } from '../../../formats/yaml/node.js';
import { mayBeSecret, mirrorSecrets } from './mirror-secrets.js';
import type { Parts, DisplayValue } from '../model.js';
import { hidePlainSecrets } from '../../../base/secrecy/hide-plain-secrets.js';

const json: JsonStyle = { unit: '', redact: true, markTemplates: false };
const words: JsonStyle = { ...json, inWords: true, showsKeyTypes: true };

/** The text for redacted values. */
export const redactedDisplay: DisplayValue = {
  json: JSON.stringify(redacted),
  words: redacted,
  isSecret: true,
};

/**
 * Formats a merged value, to which `keys` lead. Only its words hide unencrypted secrets, and the parts that
 * are sensitive in `shown`.
 */
export function displayNode(
  node: Node,
  keys?: readonly string[],
  shown: Node = node,
): DisplayValue {
  const isSecret = holdsRedacted(node);
  const hidden = hidePlainSecrets(shown, keys);
  return {
    json: nodeToJson(node, json, ''),
    words: wordsOf(hidden),
    isSecret,
    origin: keys && (() => ({ node, keys })),
    holdsPlainText: holdsPlainText(node),
    parts: isSecret || isRedacted(hidden) ? undefined : partsOf(hidden),
    ...(node.kind === 'list' &&
      hidden.kind === 'list' &&
      !isRedacted(hidden) && { listItems: () => ({ compared: node.items, shown: hidden.items }) }),
  };
}

/** Formats one side of a change. A value that is encrypted or sensitive on the other side is redacted here too. */
export function displaySide(
  node: Node,
  counterpart: Node | undefined,
  keys: readonly string[],
): DisplayValue {
  return mayBeSecret(node, counterpart)
    ? redactedDisplay
    : displayNode(mirrorSecrets(node, counterpart), keys);
}

function holdsPlainText(node: Node): boolean {
  if (isRedacted(node)) return false;
  if (node.kind === 'map') return node.entries.length > 0;
  if (node.kind === 'list') return node.items.some(holdsPlainText);
  return 'value' in node && node.kind !== 'bool';
}

export function wordsOf(node: Node): string {
  if (node.kind === 'unknown' || node.kind === 'unset') return nodeToJson(node, words, '');
  if (secrecyOf(node) === 'vault-text') return `!vault ${redacted}`;
  if (isRedacted(node)) return redacted;
  return node.kind === 'unsafe'
    ? `!unsafe ${JSON.stringify(node.value)}`
    : nodeToJson(node, words, '');
}

function partsOf(node: Node): Parts | undefined {
  if (node.kind === 'list') return { unit: 'items', texts: () => node.items.map(wordsOf) };
  return node.kind === 'string' || node.kind === 'unsafe' ? linesOf(node.value) : undefined;
}

/** Splits a multi-line string into parts; undefined for a single line. */
function linesOf(text: string): Parts | undefined {
  return text.trimEnd().includes('\n')
    ? { unit: 'lines', texts: () => text.replace(/\n$/, '').split('\n') }
    : undefined;
}

/** Formats a field of a component. */
export function displayData(data: Data): DisplayValue {
  if (isSpecial(data)) return displayNode(data.special);
  return {
    json: dataToJson(data, json, ''),
    words: dataToJson(data, words, ''),
    isSecret: false,
    parts: typeof data === 'string' ? linesOf(data) : undefined,
  };
}

/** Formats text unchanged. */
export function displayText(text: string): DisplayValue {
  return { json: JSON.stringify(text), words: text, isSecret: false };
}

/** Formats JSON for people. */
export function displayJson(value: number | boolean | readonly string[]): DisplayValue {
  const text = Array.isArray(value)
    ? `[${value.map((item) => JSON.stringify(item)).join(', ')}]`
    : JSON.stringify(value);
  return { json: text, words: text, isSecret: false };
}
