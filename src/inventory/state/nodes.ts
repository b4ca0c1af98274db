/** Checks and conversions of whole values. */
import type { Node, UnknownNode } from '../../formats/yaml/node.js';
import { looksEncrypted } from '../../formats/vault/vault-text.js';
import { listParts, mapScalars } from '../../formats/yaml/walk.js';

/** Whether no part of a value is unknown. */
export function isKnown(node: Node): boolean {
  return unknownIn(node).length === 0;
}

/** The parts of a value that are unknown. */
export function unknownIn(node: Node): readonly UnknownNode[] {
  return node.kind === 'unknown' ? [node] : listParts(node).flatMap(unknownIn);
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
