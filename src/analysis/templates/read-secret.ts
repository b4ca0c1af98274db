/**
 * What happens when a template reads a secret. Unless its result is to be revealed, the evaluation
 * ends there. Otherwise the secret would decide what is cached and how much work is left, and so
 * show in the results of other templates.
 */
import { isSopsText } from '../../formats/yaml/read/sops-values.js';
import { stopAt } from '../../formats/jinja/expressions.js';
import { unknownBecause, type Placeholders } from './convert-value.js';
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

interface SecretReader extends Pick<Placeholders, 'mark' | 'decrypt'> {
  /** Only during an evaluation, before the secret is used. */
  readonly readSecret: () => void;
}

const readsSecret: Obstacle = { kind: 'encrypted', message: 'it reads a secret' };

export function createSecretReader(
  current: () => Frame,
  { decrypt = () => encrypted, reveals = false }: SecretOptions,
): SecretReader {
  const readSecret = (): void => {
    current().isSecret = true;
    if (!reveals) stopAt(unknownBecause(readsSecret));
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
