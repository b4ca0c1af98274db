/**
 * Decides which vault passwords the commands that read an inventory use. Flags always count. Ansible's settings
 * may be a stranger's: a typed inventory uses no program or prompt that `ansible.cfg` names, and an ordinary one
 * uses no setting at all, except with `--run-sources`.
 */
import { isAbsolute } from 'node:path';
import { passwordHelp } from '../../inventory/vars-files/read-vars-file.js';
import { once } from '../../base/data/memo.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { escapeControls } from '../../base/text/terminal.js';
import { findIdentities, isPlainFile } from '../../formats/vault/identities.js';
import { openKeyring, type Keyring } from '../../formats/vault/keyring.js';

export interface PasswordFlagValues {
  readonly 'vault-id'?: readonly string[];
  readonly 'vault-password-file'?: readonly string[];
  readonly 'ask-vault-pass'?: boolean;
  readonly 'run-sources'?: boolean;
}

/** Returns a function that opens the keyring on its first call. */
export function openPasswords(
  system: System,
  options: PasswordFlagValues,
  isOrdinary: boolean,
): () => Keyring {
  return once(() =>
    openKeyring(system, {
      vaultIds: options['vault-id'] ?? [],
      passwordFiles: options['vault-password-file'] ?? [],
      askPassword: options['ask-vault-pass'] ?? false,
      distrustsConfig: !isOrdinary,
      ignoresSettings: isOrdinary && options['run-sources'] !== true,
    }),
  );
}

/** Which passwords of the settings a command uses: those that the rule above allows, or none. */
type SettingsUse = 'allowed' | 'none';

/** Adds to each warning that asks for a password why the one in Ansible's settings has not served. */
export function mentionIgnoredSetting(
  system: System,
  warnings: readonly Diagnostic[],
  use: SettingsUse = 'allowed',
): readonly Diagnostic[] {
  const reason = warnings.some(({ help }) => help === passwordHelp)
    ? describeIgnoredSetting(system, use)
    : undefined;
  if (reason === undefined) return warnings;
  return warnings.map((warning) =>
    warning.help === passwordHelp ? { ...warning, help: `${passwordHelp}; ${reason}` } : warning,
  );
}

/** The same as a line for standard error, for a command that names its unread files in notes. It may be empty. */
export function noteIgnoredSetting(
  system: System,
  keyring: () => Keyring,
  isUnread: boolean,
): string {
  const reason =
    isUnread && !keyring().isConfigured ? describeIgnoredSetting(system, 'allowed') : undefined;
  return reason === undefined ? '' : `note: ${escapeControls(reason)}\n`;
}

/** Undefined if the settings name no password, or only files that do not exist. */
export function describeIgnoredSetting(system: System, use: SettingsUse): string | undefined {
  const identity = findIdentities(system, { vaultIds: [], passwordFiles: [] }).candidates.find(
    ({ path }) => path === undefined || system.kindOf(path) !== undefined,
  );
  if (identity === undefined) return undefined;
  const isInConfig = isAbsolute(identity.origin);
  const origin = `\`${isInConfig ? displayName(system, identity.origin) : identity.origin}\``;
  const password = `the vault password that ${origin} names is ignored`;
  if (use === 'none') return `${password} by this command`;
  return isInConfig && !isPlainFile(system, identity)
    ? `${password}, because it comes from a ${identity.path === undefined ? 'prompt' : 'program'}`
    : `${password} for an ordinary inventory, except with \`--run-sources\``;
}
