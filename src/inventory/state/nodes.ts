/** Checks and conversions of whole values. */
import type { Node, UnknownNode } from '../../formats/yaml/node.js';
import { looksEncrypted } from '../../formats/vault/vault-text.js';

/** Whether no part of a value is unknown. */
export function isKnown(node: Node): boolean {
  return unknownIn(node).length === 0;
}

/** The parts of a value that are unknown. */
export function unknownIn(node: Node): readonly UnknownNode[] {
  if (node.kind === 'unknown') return [node];
  if (node.kind === 'map') return node.entries.flatMap((entry) => unknownIn(entry.value));
  return node.kind === 'list' ? node.items.flatMap(unknownIn) : [];
}

/** The value without Ansible's markers: unsafe text becomes plain text. */
export function withoutUnsafe(node: Node): Node {
  return mapScalars(node, (scalar) =>
    scalar.kind === 'unsafe' ? { ...scalar, kind: 'string' } : scalar,
  );
}

/**
 * Converts strings that contain vault text to vault values. Also accepts the output of
 * `ansible-vault encrypt_string`.
 */
export function withVaultText(node: Node): Node {
  return mapScalars(node, (scalar) => {
    if (scalar.kind !== 'string') return scalar;
    const text = scalar.value.replace(/^(?:\w+: )?!vault \|\s+/, '');
    if (!looksEncrypted(text)) return scalar;
    return { ...scalar, kind: 'vault', value: `${text.replace(/^ +/gm, '').trimEnd()}\n` };
  });
}

export function mapScalars(node: Node, change: (scalar: Node) => Node): Node {
  if (node.kind === 'list')
    return { ...node, items: node.items.map((item) => mapScalars(item, change)), words: undefined };
  if (node.kind !== 'map') return change(node);
  return {
    ...node,
    entries: node.entries.map((entry) => ({ ...entry, value: mapScalars(entry.value, change) })),
  };
}
