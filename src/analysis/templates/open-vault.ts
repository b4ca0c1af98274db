/**
 * Gives an evaluation the plain text of `!vault` values. Reading a password is asynchronous and may
 * prompt, so it happens between two attempts, and only if a template has asked for such a value.
 */
import type { Decrypted, Keyring } from '../../formats/vault/keyring.js';
import { passwordHelp } from '../../inventory/vars-files/read-vars-file.js';
import type { Decrypt } from './read-secret.js';
import { encrypted } from './obstacles.js';
import type { Obstacle } from './template-inventory.js';

/** Calls `attempt` again after each password that it turns out to need, and returns its last result. */
export async function withVault<T>(
  openKeyring: () => Keyring,
  attempt: (decrypt: Decrypt) => T,
): Promise<T> {
  /** For each ciphertext, its plain text or why it cannot be read. */
  const answers = new Map<string, string | Obstacle>();
  const passwords: Decrypted[] = [];
  const wanted = new Set<string>();
  const tryPasswords = (ciphertext: string): string | Obstacle | undefined => {
    for (const password of passwords) {
      const plaintext = answers.has(ciphertext) ? undefined : password.decryptAlike(ciphertext);
      if (plaintext !== undefined) answers.set(ciphertext, plaintext);
    }
    return answers.get(ciphertext);
  };
  const decrypt: Decrypt = (ciphertext) => {
    const answer = tryPasswords(ciphertext);
    if (answer === undefined) wanted.add(ciphertext);
    return answer ?? { ...encrypted, message: `${encrypted.message}; ${passwordHelp}` };
  };
  for (;;) {
    const result = attempt(decrypt);
    if (wanted.size === 0 || !openKeyring().isConfigured) return result;
    for (const ciphertext of wanted) {
      if (tryPasswords(ciphertext) !== undefined) continue;
      const opened = await openKeyring().decrypt(ciphertext);
      if (opened.ok) passwords.push(opened.value);
      answers.set(
        ciphertext,
        opened.ok
          ? opened.value.plaintext
          : { ...encrypted, message: `${encrypted.message}, and ${opened.error.message}` },
      );
    }
    wanted.clear();
  }
}
