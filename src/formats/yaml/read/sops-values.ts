/**
 * Files that SOPS has encrypted. Their keys are plain text, and each encrypted value records its type:
 *
 *     port: ENC[AES256_GCM,data:…,iv:…,tag:…,type:int]
 *     sops: {mac: …, version: 3.9.0}
 *
 * Such a value becomes a `!vault` value that no password opens. Nothing here decrypts.
 */
import { nodeAt } from '../look-up.js';
import type { Node, SopsType } from '../node.js';

/** The key under which SOPS keeps its own records. It is not part of the decrypted file. */
export const sopsKey = 'sops';

const encryptedValue = /^ENC\[AES256_GCM,data:[^,]*,iv:[^,]+,tag:[^,]+,type:(\w+)\]$/;

const types: ReadonlyMap<string, SopsType> = new Map([
  ['str', 'string'],
  ['int', 'int'],
  ['float', 'float'],
  ['bool', 'bool'],
]);

export function isSopsText(text: string): boolean {
  return encryptedValue.test(text);
}

/** The content of a file as SOPS gives it out, but with its values still encrypted. Any other file stays as it is. */
export function readSopsValues(root: Node): Node {
  if (root.kind !== 'map' || nodeAt(root, sopsKey, 'mac')?.kind !== 'string') return root;
  if (nodeAt(root, sopsKey, 'lastmodified') === undefined) return root;
  const entries = root.entries.filter(({ key }) => key !== sopsKey);
  return markEncrypted({ ...root, entries, isFromSops: true });
}

function markEncrypted(node: Node): Node {
  if (node.kind === 'map') {
    const entries = node.entries.map((entry) => ({ ...entry, value: markEncrypted(entry.value) }));
    return { ...node, entries };
  }
  // SOPS writes a comment in a list as one more item.
  if (node.kind === 'list')
    return {
      ...node,
      items: node.items.filter((item) => recordedType(item) !== 'comment').map(markEncrypted),
    };
  const type = recordedType(node);
  return type === undefined || node.kind !== 'string'
    ? node
    : { ...node, kind: 'vault', sopsType: types.get(type) ?? 'other' };
}

function recordedType(node: Node): string | undefined {
  return node.kind === 'string' ? encryptedValue.exec(node.value)?.[1] : undefined;
}
