/**
 * Gives an evaluation of templates the plain text of `!vault` values. The evaluation is synchronous, while reading a
 * password is asynchronous and may prompt. So the first attempt only notes which ciphertexts it wanted. These are then
 * decrypted, and the evaluation is repeated. If no template reads such a value, no password is asked for.
 */
import type { Decrypted, Keyring } from '../../formats/vault/keyring.js';
import { passwordHelp } from '../../inventory/vars-files/read-vars-file.js';
import type { Decrypt } from './read-secret.js';
import { encrypted } from './obstacles.js';
import type { Obstacle } from './template-inventory.js';

/** Calls `attempt` until it wants no new ciphertext, and returns its last result. */
export async function withVault<T>(
  openKeyring: () => Keyring,
  attempt: (decrypt: Decrypt) => T,
): Promise<T> {
  // For each ciphertext, its plain text, or an `Obstacle` that says why it cannot be read.
  const answers = new Map<string, string | Obstacle>();
  // One earlier decryption for each password. Its `decryptAlike` opens other texts with that password, synchronously.
  const passwords: Decrypted[] = [];
  // The ciphertexts that the current attempt has asked for in vain.
  const wanted = new Set<string>();
  const tryKnownPasswords = (ciphertext: string): string | Obstacle | undefined => {
    for (const password of passwords) {
      const plaintext = answers.has(ciphertext) ? undefined : password.decryptAlike(ciphertext);
      if (plaintext !== undefined) answers.set(ciphertext, plaintext);
    }
    return answers.get(ciphertext);
  };
  const decrypt: Decrypt = (ciphertext) => {
    const answer = tryKnownPasswords(ciphertext);
    if (answer === undefined) wanted.add(ciphertext);
    return answer ?? { ...encrypted, message: `${encrypted.message}; ${passwordHelp}` };
  };
  for (;;) {
    const result = attempt(decrypt);
    if (wanted.size === 0 || !openKeyring().isConfigured) return result;
    for (const ciphertext of wanted) {
      if (tryKnownPasswords(ciphertext) !== undefined) continue;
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
