/**
 * Encrypts and decrypts Ansible Vault text with the package `ansible-vault`. The package accepts damaged text that
 * Ansible rejects, so it only ever gets text that `vault-text.ts` has parsed.
 */
import { lazyPackage } from '../../base/platform/lazy-package.js';
import { defaultLabel, type VaultText } from './vault-text.js';
import { vaultHeader } from '../../base/secrecy/vault-text.js';

/** A password and its vault ID. Passwords are bytes, since a password file need not be text. */
export interface VaultPassword {
  readonly label: string;
  readonly bytes: Uint8Array;
}

interface Library {
  readonly Vault: new (options: { password: Uint8Array }) => {
    encryptSync(plaintext: string, label: string | undefined): string;
    decryptSync(text: string): string;
  };
}

const library = lazyPackage('ansible-vault') as () => Library;

/**
 * Encrypts in the format of `ansible-vault encrypt`, with a final line break. The salt is random,
 * so each result differs.
 */
export function encrypt(plaintext: string, { label, bytes }: VaultPassword): string {
  const vault = new (library().Vault)({ password: bytes });
  return `${vault.encryptSync(plaintext, label === defaultLabel ? undefined : label)}\n`;
}

/**
 * Returns the plaintext, or undefined if the password is wrong or the text was altered. These two
 * cases cannot be distinguished. Invalid UTF-8 bytes become U+FFFD.
 */
export function decrypt({ payload }: VaultText, { bytes }: VaultPassword): string | undefined {
  const vault = new (library().Vault)({ password: bytes });
  try {
    return vault.decryptSync(`${vaultHeader}1.1;AES256\n${payload}`);
  } catch {
    return undefined;
  }
}
