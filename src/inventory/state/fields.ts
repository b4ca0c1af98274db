/**
 * Reads the fields of a machine-written JSON document; a field of the wrong type throws
 * `MalformedDocumentError` with its position.
 */
import { findEntry, type MapNode, type Node } from '../../formats/yaml/node.js';
import type { Span } from '../../base/source/source.js';

/** A document with an unexpected structure. The reader of the document catches it. */
export class MalformedDocumentError extends Error {
  constructor(
    message: string,
    readonly span: Span,
  ) {
    super(message);
  }
}

/** The value of a required field. */
export function fieldOf(map: MapNode, name: string): Node {
  const entry = findEntry(map, name);
  if (entry === undefined) throw new MalformedDocumentError(`\`${name}\` is missing`, map);
  return entry.value;
}

export function mapOf(node: Node, subject: string): MapNode {
  if (node.kind !== 'map')
    throw new MalformedDocumentError(`expected ${subject} to be an object`, node);
  return node;
}

export function textField(map: MapNode, name: string): string {
  const node = fieldOf(map, name);
  if (node.kind !== 'string')
    throw new MalformedDocumentError(`expected \`${name}\` to be a string`, node);
  return node.value;
}

export function countField(map: MapNode, name: string): number {
  const node = fieldOf(map, name);
  if (node.kind !== 'int' || typeof node.value !== 'number' || node.value < 0)
    throw new MalformedDocumentError(`expected \`${name}\` to be a non-negative integer`, node);
  return node.value;
}

/** An optional boolean, false by default. */
export function flagField(map: MapNode, name: string): boolean {
  const node = findEntry(map, name)?.value;
  if (node === undefined) return false;
  if (node.kind !== 'bool')
    throw new MalformedDocumentError(`expected \`${name}\` to be true or false`, node);
  return node.value;
}

/** An optional string. */
export function optionalTextField(map: MapNode, name: string): string | undefined {
  return findEntry(map, name) === undefined ? undefined : textField(map, name);
}
