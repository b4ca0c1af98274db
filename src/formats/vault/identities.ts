/**
 * Finds the vault IDs that Ansible would use, and the one to encrypt with. Does not read passwords
 * or run programs.
 */
import { fail, ok, type Result } from '../../base/data/result.js';
import type { System } from '../../base/platform/system.js';
import { expandPath } from '../ansible-config/expand-path.js';
import { readAnsibleConfig } from '../ansible-config/read-config.js';
import { settings } from '../ansible-config/settings.js';
import { defaultLabel, isValidLabel } from './vault-text.js';

/** The vault options of a command line, named as in Ansible. */
export interface VaultOptions {
  /** Each `LABEL@SOURCE` or `SOURCE`, where the source is a file, a program or `prompt`. */
  readonly vaultIds: readonly string[];
  readonly passwordFiles: readonly string[];
  readonly askPassword?: boolean;
  readonly encryptVaultId?: string | undefined;
  /**
   * The vault ID to encrypt with, even if another has the same label (as in `ansible-vault rekey`).
   */
  readonly newVaultId?: string | undefined;
  /** True if `ansible.cfg` may be a stranger's: it then names only plain files, not programs or prompts. */
  readonly distrustsConfig?: boolean;
  /** True to use only the flags, and no password from `ansible.cfg` or `ANSIBLE_*`. */
  readonly ignoresSettings?: boolean;
}

/** A label, and where its password comes from. */
export interface Identity {
  readonly label: string;
  /**
   * False if no label was specified and the default is used; a client script then gets no
   * `--vault-id`.
   */
  readonly isLabelled: boolean;
  /** The absolute path of a file or program; undefined to prompt. */
  readonly path: string | undefined;
  /** The flag, environment variable or file that names it. */
  readonly origin: string;
  /** Set for the identity from `newVaultId`. */
  readonly isNew?: true;
}

export interface Identities {
  /** In Ansible's order, without duplicates. */
  readonly candidates: readonly Identity[];
  /** The label that was chosen for encrypting, if any. */
  readonly encryptLabel: string | undefined;
}

/** What went wrong and how to fix it. Never contains a password. */
export interface VaultFault {
  readonly message: string;
  readonly help: string;
}

export function findIdentities(system: System, options: VaultOptions): Identities {
  const config = readAnsibleConfig(system);
  const fallbackLabel = config.get(settings.DEFAULT_VAULT_IDENTITY)?.value ?? defaultLabel;
  const parse = (vaultId: string, origin: string): Identity => {
    const separator = vaultId.indexOf('@');
    const source = vaultId.slice(separator + 1);
    const isPrompt = source === 'prompt' || source === 'prompt_ask_vault_pass';
    return {
      label: separator > 0 ? vaultId.slice(0, separator) : fallbackLabel,
      isLabelled: separator > 0,
      path: isPrompt ? undefined : expandPath(system, system.cwd, source),
      origin,
    };
  };
  const list = config.get(settings.DEFAULT_VAULT_IDENTITY_LIST);
  const file = config.get(settings.DEFAULT_VAULT_PASSWORD_FILE);
  const ask = config.get(settings.DEFAULT_ASK_VAULT_PASS);
  const identities = [
    ...(list?.value
      .filter((vaultId) => vaultId !== '')
      .map((vaultId) => parse(vaultId, list.origin)) ?? []),
    ...options.vaultIds.map((vaultId) => parse(vaultId, '--vault-id')),
    ...options.passwordFiles.map((path) =>
      parse(`${fallbackLabel}@${path}`, '--vault-password-file'),
    ),
    ...(file === undefined ? [] : [parse(`${fallbackLabel}@${file.value}`, file.origin)]),
    ...(options.askPassword === true ? [parse('prompt', '--ask-vault-pass')] : []),
    ...(ask?.value === true ? [parse('prompt', ask.origin)] : []),
  ];
  const isAllowed = (identity: Identity): boolean =>
    options.ignoresSettings === true
      ? isFlag(identity)
      : options.distrustsConfig !== true ||
        identity.origin !== config.file?.path ||
        isPlainFile(system, identity);
  // As in Ansible, a configured file may be absent, as it often is in CI, if a flag gives a password.
  const isAbsent = (identity: Identity): boolean =>
    !isFlag(identity) && identity.path !== undefined && system.kindOf(identity.path) === undefined;
  const distinct = new Map(
    identities
      .filter((identity) => isAllowed(identity) && !(isAbsent(identity) && identities.some(isFlag)))
      .map((identity) => [`${identity.label}@${identity.path ?? ''}`, identity]),
  );
  if (options.newVaultId !== undefined) {
    const successor: Identity = { ...parse(options.newVaultId, '--new-vault-id'), isNew: true };
    return { candidates: [successor, ...distinct.values()], encryptLabel: successor.label };
  }
  return {
    candidates: [...distinct.values()],
    encryptLabel:
      options.encryptVaultId ??
      (options.ignoresSettings === true
        ? undefined
        : config.get(settings.DEFAULT_VAULT_ENCRYPT_IDENTITY)?.value),
  };
}

function isFlag({ origin }: Identity): boolean {
  return origin.startsWith('--');
}

/** Whether the password is in a file, and does not come from a program or a prompt. */
export function isPlainFile(system: System, { path }: Identity): boolean {
  return path !== undefined && system.kindOf(path) === 'file' && !system.machine().mayExecute(path);
}

/** The identity that `ansible-vault encrypt` would use: the chosen one, or the only one. */
export function encryptingIdentity({
  candidates,
  encryptLabel,
}: Identities): Result<Identity, VaultFault> {
  const labels = candidates.map(({ label }) => `\`${label}\``).join(', ');
  if (encryptLabel === undefined && candidates.length > 1)
    return fail({
      message: `several vault IDs are available: ${labels}`,
      help: 'choose one with `--encrypt-vault-id LABEL`, or set `vault_encrypt_identity` in ansible.cfg',
    });
  const identity = candidates.find(({ label }) => label === (encryptLabel ?? label));
  if (identity === undefined)
    return fail({
      message:
        encryptLabel === undefined
          ? 'no vault password is available'
          : `no password is available for the vault ID \`${encryptLabel}\``,
      help: `pass \`--vault-id ${encryptLabel ?? 'LABEL'}@FILE\`${labels === '' ? '' : `, or encrypt with one of ${labels}`}`,
    });
  return isValidLabel(identity.label)
    ? ok(identity)
    : fail({
        message: `\`${identity.label}\` cannot be the label of a vault ID`,
        help: 'use printable ASCII characters other than `;`',
      });
}
