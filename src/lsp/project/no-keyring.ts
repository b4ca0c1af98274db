/** The server has no password. */
import type { Keyring } from '../../formats/vault/keyring.js';

export const noKeyring: Keyring = {
  isConfigured: false,
  encrypt: () => Promise.reject(new Error('the server encrypts nothing')),
  decrypt: () => Promise.reject(new Error('the server decrypts nothing')),
};
