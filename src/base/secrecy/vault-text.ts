/** Recognizes what Ansible Vault has encrypted: a whole file, or the text of a `!vault` value. */

export const vaultHeader = '$ANSIBLE_VAULT;';

export function isVaultText(text: string): boolean {
  return text.startsWith(vaultHeader);
}

/** Starts the text that `Files` gives for a file of git-crypt, which is thus a vault that no password opens. */
export const gitCryptMark = `${vaultHeader}git-crypt\n`;

export function isGitCryptText(text: string): boolean {
  return text.startsWith(gitCryptMark);
}
