/** Vault texts for tests: intact ones, and every kind of damage. */
import { decrypt, encrypt } from '../../src/formats/vault/cipher.js';
import { parseVaultText } from '../../src/formats/vault/vault-text.js';

export function vaultText(plaintext: string, password: string, label = 'default'): string {
  return encrypt(plaintext, { label, bytes: Buffer.from(password) });
}

/** Undefined if the text is damaged or the password is wrong. */
export function plaintextOf(text: string, password: string): string | undefined {
  const parsed = parseVaultText(text);
  return parsed.ok ? decrypt(parsed.value, { label: '', bytes: Buffer.from(password) }) : undefined;
}

/**
 * Returns damaged copies of a vault text, which must have at least two blocks, by title. `altered`
 * copies can only be detected with the password.
 */
export function damagedTexts(
  text: string,
): Record<'malformed' | 'altered', Record<string, string>> {
  const [header = '', ...lines] = text.trimEnd().split('\n');
  const payload = lines.join('');
  const [salt = '', checksum = '', data = ''] = Buffer.from(payload, 'hex').toString().split('\n');
  const pack = (...fields: string[]): string =>
    `${header}\n${Buffer.from(fields.join('\n')).toString('hex')}\n`;
  const flip = (digits: string): string => (digits.startsWith('0') ? '1' : '0') + digits.slice(1);
  return {
    malformed: {
      empty: '',
      'no header': payload,
      'only a header': header,
      'lower-case header': text.toLowerCase(),
      'byte-order mark': `\ufeff${text}`,
      'leading blank line': `\n${text}`,
      'no cipher': `$ANSIBLE_VAULT;1.1\n${payload}`,
      'other cipher': text.replace('AES256', 'AES'),
      'folded to one line': text.replaceAll('\n', ' '),
      'escaped line breaks': text.replaceAll('\n', '\\n'),
      indented: text.replaceAll('\n', '\n  '),
      'trailing spaces': text.replaceAll('\n', ' \n'),
      'conflict marker': `${text}=======\n`,
      'pasted twice': text + text,
      'template appended': `${text}{{ 6 * 7 }}`,
      'NUL appended': `${text}\0`,
      'non-ASCII digit': `${text}٣٣`,
      'one digit missing': `${header}\n${payload.slice(0, -1)}`,
      'two digits missing': `${header}\n${payload.slice(0, -2)}`,
      'one digit added': `${text}3`,
      'second line missing': [header, lines[0], ...lines.slice(2)].join('\n'),
      'no salt': pack('', checksum, data),
      'no checksum': pack(salt, data),
      'short checksum': pack(salt, checksum.slice(2), data),
      'no ciphertext': pack(salt, checksum, ''),
      'fourth field': pack(salt, checksum, data, data),
      'letters in the ciphertext': pack(salt, checksum, `${data}zz`),
    },
    altered: {
      'other salt': pack(flip(salt), checksum, data),
      'other checksum': pack(salt, flip(checksum), data),
      'other ciphertext': pack(salt, checksum, flip(data)),
      'block missing': pack(salt, checksum, data.slice(32)),
      'fields swapped': pack(checksum, salt, data),
    },
  };
}
