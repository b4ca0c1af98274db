/**
 * Builds YAML nodes for values that are computed and not written. Each node gets the span of the text that it comes
 * from, so that messages can point there.
 */
import { oncePerObject, oncePerKey } from '../../base/data/memo.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import { spanOf, type Span } from '../../base/source/source.js';
import type { Entry, MapNode, Node } from '../../formats/yaml/node.js';
import { listParts } from '../../formats/yaml/walk.js';
import { unknownAt } from '../templates/evaluate-value.js';

export function textAt(span: Span, value: string): Node {
  return { ...spanOf(span), kind: 'string', value };
}

const templatesAt = oncePerObject((span: Span) => oncePerKey((value) => textAt(span, value)));

/** Like `textAt`, but equal calls give the same node, so that the evaluator can reuse its result. */
export function templateAt(span: Span, value: string): Node {
  return templatesAt(span)(value);
}

export function mapAt(span: Span, entries: Iterable<readonly [string, Node]>): MapNode {
  const place = spanOf(span);
  return {
    ...place,
    kind: 'map',
    entries: Array.from(entries, ([key, value]) => ({ ...place, key, value })),
  };
}

/** A map with a single entry. */
export function mapOf(span: Span, key: string, value: Node): MapNode {
  return mapAt(span, [[key, value]]);
}

/** A copy of a map with only some of its entries. Any other node stays as it is. */
export function filterEntries<T extends Node>(node: T, keeps: (entry: Entry) => boolean): T {
  return node.kind === 'map' ? { ...node, entries: node.entries.filter(keeps) } : node;
}

export function listOf(span: Span, items: readonly Node[]): Node {
  return { ...spanOf(span), kind: 'list', items };
}

export function listAt(span: Span, texts: readonly string[]): Node {
  return listOf(
    span,
    texts.map((text) => textAt(span, text)),
  );
}

/** Stands for a value that only a run decides. */
export function undecidedAt(span: Span): Node {
  return unknownAt({ ...spanOf(span), kind: 'null' }, 'only a run decides it');
}

/** Equal for equal values of equal secrecy. It has the plain text of secrets, so it must not be shown. */
export function keyOfValue(node: Node): string {
  const secrecy = isSensitive(node) ? '!' : '';
  if (node.kind === 'list') return `${secrecy}[${node.items.map(keyOfValue).join()}]`;
  if (node.kind === 'map')
    return `${secrecy}{${node.entries.map(({ key, keyType = '', value }) => keyType + JSON.stringify(key) + keyOfValue(value)).join()}}`;
  const text = 'value' in node ? JSON.stringify(String(node.value)) : '';
  return secrecy + node.kind + text;
}

export const hasUnknownPart: (node: Node) => boolean = oncePerObject(
  (node: Node) => node.kind === 'unknown' || listParts(node).some(hasUnknownPart),
);
