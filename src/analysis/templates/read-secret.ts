/**
 * Decides what happens when a template reads a secret, as `"{{ db_password }}"` does if that is a `!vault` value. The
 * evaluation is marked as secret, and ends there unless the caller has asked to reveal secrets. If it went on, the
 * secret would decide what is cached and how much of the limit on work is left, and so could show in the results of
 * other templates.
 */
import { isSopsText } from '../../formats/yaml/read/sops-values.js';
import { unknownBecause, type ReadListeners, stopFor } from './convert-value.js';
import type { Frame } from './frames.js';
import { encrypted, encryptedWithSops } from './obstacles.js';
import type { Obstacle } from './template-inventory.js';

/** Returns the plain text of a `!vault` value, or why it cannot be read. */
export type Decrypt = (ciphertext: string) => string | Obstacle;

export interface SecretOptions {
  readonly decrypt?: Decrypt | undefined;
  /** True if the results that have read a secret are needed. */
  readonly reveals?: boolean | undefined;
}

interface SecretReader extends Pick<ReadListeners, 'mark' | 'decrypt'> {
  /**
   * Marks the running evaluation as secret, and ends it unless secrets are revealed. Call it before the secret is used.
   */
  readonly readSecret: () => void;
}

/**
 * Creates the callbacks that the evaluator calls when an expression reads a secret or an encrypted value. `current`
 * gives the record of the evaluation that is running, in which they set flags.
 */
export function createSecretReader(
  current: () => Frame,
  { decrypt = () => encrypted, reveals = false }: SecretOptions,
): SecretReader {
  const readSecret = (): void => {
    current().isSecret = true;
    if (!reveals) stopFor('encrypted', 'it reads a secret');
  };
  return {
    readSecret,
    mark: (flag) => {
      // The other flags note an unencrypted secret, such as a plain password, and do not end the evaluation.
      if (flag === 'isSecret') readSecret();
      else current()[flag] = true;
    },
    decrypt: (ciphertext) => {
      // A value that cannot be decrypted gives the reason in place of a text, and the result is then unknown.
      const text = isSopsText(ciphertext) ? encryptedWithSops : decrypt(ciphertext);
      if (typeof text !== 'string') return unknownBecause(text);
      readSecret();
      // Ansible gives a decrypted text a Python type of its own, which this program does not model.
      current().hasOpaqueType = true;
      return text;
    },
  };
}
