/** Recognizes what Ansible Vault has encrypted: a whole file, or the text of a `!vault` value. */

export const vaultHeader = '$ANSIBLE_VAULT;';

export function isVaultText(text: string): boolean {
  return text.startsWith(vaultHeader);
}
