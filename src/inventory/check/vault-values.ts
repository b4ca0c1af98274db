/** Vault text that no password can decrypt. Messages never show the text, which may be a secret. */
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Document } from '../../formats/yaml/node.js';
import { walkNodes } from '../../formats/yaml/walk.js';
import { looksEncrypted, parseVaultText } from '../../formats/vault/vault-text.js';

export function checkVaultValues({ root, source }: Document): Diagnostic[] {
  if (root === undefined || !source.text.includes('!vault')) return [];
  // An alias repeats a value at the same position.
  const byPosition = new Map<number, Diagnostic>();
  walkNodes(root, (node) => {
    if (node.kind !== 'vault') return;
    const parsed = parseVaultText(node.value);
    if (parsed.ok) return;
    const message = `this \`!vault\` value cannot be decrypted: ${parsed.error}`;
    const help = looksEncrypted(node.value)
      ? 'paste the whole output of `ansible-vault encrypt_string` again'
      : '`!vault` does not encrypt; replace the value with the output of `ansible-vault encrypt_string`';
    byPosition.set(node.start, diagnostic('check/damaged-vault', node, message, { help }));
  });
  return [...byPosition.values()];
}
