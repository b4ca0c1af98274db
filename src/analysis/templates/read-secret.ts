/**
 * What happens when a template reads a secret. Unless its result is to be revealed, the evaluation
 * ends there. Otherwise the secret would decide what is cached and how much work is left, and so
 * show in the results of other templates.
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
      if (flag === 'isSecret') readSecret();
      else current()[flag] = true;
    },
    decrypt: (ciphertext) => {
      const text = isSopsText(ciphertext) ? encryptedWithSops : decrypt(ciphertext);
      if (typeof text !== 'string') return unknownBecause(text);
      readSecret();
      current().hasOpaqueType = true;
      return text;
    },
  };
}
