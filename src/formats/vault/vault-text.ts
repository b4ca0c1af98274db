/**
 * Checks the structure of Ansible Vault text, which needs no password. A header line is followed by
 * the payload: the hex-encoded salt, checksum and ciphertext, joined by line breaks and then
 * hex-encoded again.
 */
import { fail, ok, type Result } from '../../base/data/result.js';

/** The label to use if the header has none. */
export const defaultLabel = 'default';

const marker = '$ANSIBLE_VAULT';

export interface VaultText {
  /** The vault ID in the header. It is only a hint: nothing ties it to the password. */
  readonly label: string;
  /** Everything below the header, on one line. */
  readonly payload: string;
}

/** Whether a string starts with a vault header; the rest may still be damaged. */
export function looksEncrypted(text: string): boolean {
  return text.startsWith(`${marker};`);
}

/** Parses vault text. The error is a clause such as "it is truncated", and never quotes the text. */
export function parseVaultText(text: string): Result<VaultText> {
  if (!looksEncrypted(text)) return fail('it does not start with a vault header');
  const [header = '', ...lines] = text.split(/\r\n?|\n/);
  const [, version, cipher, label = ''] = header.split(';').map((field) => field.trim());
  if (version !== '1.1' && version !== '1.2') return fail('its version is not 1.1 or 1.2');
  if (cipher !== 'AES256') return fail('its cipher is not AES256');
  const payload = lines.join('');
  const damage = payloadDamage(payload);
  return damage === undefined
    ? ok({ label: label === '' ? defaultLabel : label, payload })
    : fail(damage);
}

const checksumDigits = 64;
const blockDigits = 32;
const notHex = /[^0-9a-f]/i;

function payloadDamage(payload: string): string | undefined {
  if (notHex.test(payload)) return 'it contains characters that are not hexadecimal digits';
  const fields = Buffer.from(payload, 'hex').toString('latin1').split('\n', 4);
  if (fields.length > 3 || fields.some((field) => notHex.test(field)))
    return 'its content is not a salt, a checksum and a ciphertext';
  const [salt = '', checksum = '', ciphertext = ''] = fields;
  const isComplete =
    payload.length % 2 === 0 &&
    salt !== '' &&
    salt.length % 2 === 0 &&
    checksum.length === checksumDigits &&
    ciphertext !== '' &&
    ciphertext.length % blockDigits === 0;
  return isComplete ? undefined : 'it has the wrong length';
}

/**
 * Whether a label can be stored in a header: Ansible splits the header at `;` and requires ASCII.
 */
export function isValidLabel(label: string): boolean {
  return /^[ -:<-~]+$/.test(label) && label === label.trim();
}
