/**
 * Converts inventory values to the form that expressions use, and converts results back. A result
 * gets the source position of its expression. Callers should reuse converted values, since a
 * template is evaluated only once per object.
 */
import { isSpecial, type Data } from '../model/component-data.js';
import { unknownText, type Entry, type Node, type UnknownNode } from '../syntax/node.js';
import type { Span, Spanned } from '../text/source.js';
import { mayBecomeTemplate } from '@inventory-script/jinja/template-markers';
import { textOfResult, trusted, type Final, type Raw, type Unknown } from './expressions.js';
import { dictOf, list } from '@inventory-script/jinja';

/** Converts a merged value. A string may be a template unless it is marked `!unsafe`. */
export function rawOfNode(node: Node): Raw {
  switch (node.kind) {
    case 'int':
      return BigInt(node.value);
    case 'float':
    case 'bool':
    case 'unsafe':
      return node.value;
    case 'null':
    case 'unset':
      return null;
    case 'string':
      return trusted(node.value);
    case 'vault':
      return { kind: 'vault', ciphertext: node.value };
    case 'unknown':
      return { kind: 'unknown', reason: unknownText(node), from: node };
    case 'list':
      return list(node.items.map(rawOfNode));
    case 'map':
      return dictOf(node.entries.map(({ key, value }) => [key, rawOfNode(value)] as const));
  }
}

/** Converts data that this tool generates, whose strings are never templates. */
export function rawOfData(data: Data): Raw {
  if (typeof data === 'number') return BigInt(data);
  if (typeof data !== 'object') return data;
  if (isSpecial(data))
    return 'value' in data.special && typeof data.special.value === 'string'
      ? data.special.value
      : rawOfNode(data.special);
  if (isList(data)) return list(data.map(rawOfData));
  const pairs =
    data instanceof Map
      ? [...(data as ReadonlyMap<string, Data>)]
      : Object.entries(data as Readonly<Record<string, Data | undefined>>);
  return dictOf(
    pairs.flatMap(([key, value]) =>
      value === undefined ? [] : [[key, rawOfData(value)] as const],
    ),
  );
}

/**
 * Converts a result to a value located at `span`; undefined if it contains an infinite number or NaN. Ansible does
 * not template the text that an expression returns, so such text is marked as unsafe.
 */
export function nodeOfResult(result: Final, span: Span): Node | undefined {
  const { source, start, end } = span;
  const bareSpan = { source, start, end };
  if (result === null) return { kind: 'null', ...bareSpan };
  if (typeof result === 'string')
    return { kind: mayBecomeTemplate(result) ? 'unsafe' : 'string', value: result, ...bareSpan };
  if (typeof result === 'boolean') return { kind: 'bool', value: result, ...bareSpan };
  if (typeof result === 'bigint')
    return { kind: 'int', value: isSafe(result) ? Number(result) : result, ...bareSpan };
  if (typeof result === 'number')
    return Number.isFinite(result) ? { kind: 'float', value: result, ...bareSpan } : undefined;
  if (result.kind === 'vault') return { kind: 'vault', value: result.ciphertext, ...bareSpan };
  if (result.kind === 'list') {
    const items = result.items
      .map((item) => nodeOfResult(item, span))
      .filter((item) => item !== undefined);
    return items.length < result.items.length ? undefined : { kind: 'list', items, ...bareSpan };
  }
  const entries: Entry[] = [];
  for (const { key, value } of result.entries.values()) {
    const node = nodeOfResult(value, span);
    if (node === undefined) return undefined;
    entries.push({ key: typeof key === 'string' ? key : jsonKey(key), value: node, ...bareSpan });
  }
  return { kind: 'map', entries, ...bareSpan };
}

/** The value of an expression that reads an unknown value: it is unknown as well. */
export function nodeOfUnknown(
  { from }: Unknown,
  { value: expression, span }: Spanned<string>,
): Node {
  const { source, start, end } = span;
  const waiting = from as UnknownNode;
  return {
    ...waiting,
    text: `{{ ${expression} }}`,
    type: { kind: 'unknown-type' },
    typeName: 'any',
    mayBeMap: true,
    mayBeList: true,
    source,
    start,
    end,
  };
}

/** Formats a non-string key the way Python's `json` module does. */
function jsonKey(key: null | boolean | bigint | number): string {
  if (key === null) return 'null';
  return typeof key === 'boolean' ? String(key) : (textOfResult(key) ?? '');
}

function isSafe(value: bigint): boolean {
  return value >= BigInt(Number.MIN_SAFE_INTEGER) && value <= BigInt(Number.MAX_SAFE_INTEGER);
}

function isList(data: Data): data is readonly Data[] {
  return Array.isArray(data);
}
