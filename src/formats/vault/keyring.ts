/**
 * The vault passwords of one run. A password is read when it is first needed, and only once, so a run that has nothing
 * to encrypt or decrypt neither prompts nor starts a password script. Passwords are never
 * exposed to code outside `src/formats/vault/`.
 */
import { fail, ok, type Result } from '../../base/data/result.js';
import type { System } from '../../base/platform/system.js';
import { memo } from '../../base/data/memo.js';
import { decrypt, encrypt, type VaultPassword } from './cipher.js';
import {
  encryptingIdentity,
  findIdentities,
  type Identities,
  type Identity,
  type VaultFault,
  type VaultOptions,
} from './identities.js';
import { promptPassword, readPassword } from './read-password.js';
import { looksEncrypted, parseVaultText, type VaultText } from './vault-text.js';

export interface Keyring {
  /** False if neither a vault ID nor a label to encrypt with is configured. */
  readonly isConfigured: boolean;
  /**
   * Encrypts a string. A password from a prompt must be confirmed, unless it has already decrypted
   * something.
   */
  encrypt(plaintext: string): Promise<Result<string, VaultFault>>;
  /** Tries the passwords whose label matches the vault header first, then all others. */
  decrypt(text: string): Promise<Result<Decrypted, VaultFault>>;
}

export interface Decrypted {
  readonly plaintext: string;
  /** True if the text already has the label and the password that `encrypt` uses. */
  readonly isCurrent: boolean;
  /** Whether the same password opens another text. */
  opens(text: string): boolean;
  /** Decrypts another text with the same password; undefined if that fails. */
  decryptAlike(text: string): string | undefined;
  /** Encrypts with the same label and password. */
  encryptAlike(plaintext: string): string;
}

interface KeyringState {
  readonly system: System;
  readonly identities: Identities;
  readonly passwords: Map<Identity, Promise<Result<VaultPassword, VaultFault>>>;
  /** The identities whose passwords are known to be typed correctly. */
  readonly verified: Set<Identity>;
}

/**
 * Creates a keyring from the command line, the environment and `ansible.cfg`. Await each method
 * call before making the next.
 */
export function openKeyring(system: System, options: VaultOptions): Keyring {
  const identities = findIdentities(system, options);
  const session: KeyringState = { system, identities, passwords: new Map(), verified: new Set() };
  return {
    isConfigured: identities.candidates.length > 0 || identities.encryptLabel !== undefined,
    async encrypt(plaintext) {
      const password = await encryptingPassword(session);
      return password.ok ? ok(encrypt(plaintext, password.value)) : password;
    },
    decrypt: (text) => decryptWith(session, identities.candidates, text),
  };
}

async function encryptingPassword(
  session: KeyringState,
): Promise<Result<VaultPassword, VaultFault>> {
  const chosen = encryptingIdentity(session.identities);
  if (!chosen.ok) return chosen;
  const identity = chosen.value;
  const password = await passwordOf(session, identity);
  if (!password.ok || identity.path !== undefined || session.verified.has(identity))
    return password;
  const confirmed = confirm(session.system, password.value);
  session.passwords.set(identity, confirmed);
  session.verified.add(identity);
  return await confirmed;
}

async function confirm(
  system: System,
  password: VaultPassword,
): Promise<Result<VaultPassword, VaultFault>> {
  const repeated = await promptPassword(system, password.label, 'Confirm vault password');
  return !repeated.ok || Buffer.compare(repeated.value.bytes, password.bytes) === 0
    ? repeated
    : fail({ message: 'the passwords do not match', help: 'run the same command again' });
}

function passwordOf(
  session: KeyringState,
  identity: Identity,
): Promise<Result<VaultPassword, VaultFault>> {
  return memo(session.passwords, identity, () => loadPassword(session, identity));
}

/** As in Ansible, a password file may itself be encrypted with the password of an earlier identity. */
async function loadPassword(
  session: KeyringState,
  identity: Identity,
): Promise<Result<VaultPassword, VaultFault>> {
  const password = await readPassword(session.system, identity);
  const text = password.ok ? Buffer.from(password.value.bytes).toString() : '';
  if (!looksEncrypted(text)) return password;
  const { candidates } = session.identities;
  const { label } = identity;
  const inner = await decryptWith(session, candidates.slice(0, candidates.indexOf(identity)), text);
  if (inner.ok)
    return ok({
      label,
      bytes: Buffer.from(inner.value.plaintext.replace(/^[\r\n]+|(?<![\r\n])[\r\n]+$/g, '')),
    });
  return fail({
    ...inner.error,
    message: `the password of the vault ID \`${label}\` is itself encrypted: ${inner.error.message}`,
  });
}

async function decryptWith(
  session: KeyringState,
  identities: readonly Identity[],
  text: string,
): Promise<Result<Decrypted, VaultFault>> {
  const parsed = parseVaultText(text);
  if (!parsed.ok)
    return fail({
      message: `the vault text is damaged: ${parsed.error}`,
      help: 'encrypt the value again',
    });
  const vaultText = parsed.value;
  const matching = identities.filter(({ label }) => label === vaultText.label);
  let unreadable: VaultFault | undefined;
  for (const identity of new Set([...matching, ...identities])) {
    const password = await passwordOf(session, identity);
    const isMatching = matching.includes(identity);
    if (!password.ok) {
      if (isMatching || matching.length === 0) unreadable ??= password.error;
      continue;
    }
    const plaintext = decrypt(vaultText, password.value);
    if (plaintext === undefined) continue;
    session.verified.add(identity);
    const chosen = encryptingIdentity(session.identities);
    const decryptAlike = (other: string): string | undefined => {
      const otherText = parseVaultText(other);
      return otherText.ok ? decrypt(otherText.value, password.value) : undefined;
    };
    return ok({
      plaintext,
      isCurrent: isMatching && chosen.ok && identity === chosen.value,
      opens: (other) => decryptAlike(other) !== undefined,
      decryptAlike,
      encryptAlike: (secret) => encrypt(secret, { ...password.value, label: vaultText.label }),
    });
  }
  return fail(unreadable ?? noPassword(vaultText, matching.length > 0));
}

function noPassword({ label }: VaultText, wasTried: boolean): VaultFault {
  // The label comes from a state, and the flag may be pasted into a shell.
  const safeLabel = /^\w[\w.-]*$/.test(label) ? label : 'LABEL';
  return {
    message: wasTried
      ? `the password of the vault ID \`${label}\` is wrong, or the vault text was altered`
      : `no password is available for the vault ID \`${label}\``,
    help: `pass its password with \`--vault-id ${safeLabel}@FILE\``,
  };
}
